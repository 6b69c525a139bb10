package laketest

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector/servertest"
)

// The login of every server here. The secret is also valid Base64.
const AccessKey, SecretKey = "test", "testtesttest"

//go:embed foreign.py
var foreign string

// Seaweed is a SeaweedFS with the bucket "objects", and the bucket "lake" of its catalogue, whose prefix is that name.
type Seaweed struct {
	*servertest.Server
	// S3 and Catalog are URLs.
	S3, Catalog string

	home string
}

// Need skips a test if the servers and readers cannot be had.
func Need(t testing.TB) (home string) {
	if home = os.Getenv("LAKE"); home == "" {
		t.Skip("make lake installs SeaweedFS and PyIceberg, and tests against them")
	}
	return home
}

// NewSeaweed starts one, until the test ends.
func NewSeaweed(t testing.TB) *Seaweed {
	s, directory, ports := &Seaweed{home: Need(t)}, t.TempDir(), map[string]string{}
	command := []string{
		s.home + "/bin/weed", "server", "-s3", "-dir=" + directory, "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false",
		"-master.volumeSizeLimitMB=64", "-volume.max=100",
	}
	for name := range strings.FieldsSeq("master.port master.port.grpc volume.port volume.port.grpc filer.port filer.port.grpc s3.port s3.port.grpc s3.port.iceberg") {
		_, ports[name] = servertest.Address(t)
		command = append(command, "-"+name+"="+ports[name])
	}
	environment := []string{"HOME=" + directory, "AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey, "AWS_EC2_METADATA_DISABLED=true"}
	s.S3, s.Catalog = "http://127.0.0.1:"+ports["s3.port"], "http://127.0.0.1:"+ports["s3.port.iceberg"]
	s.Server = servertest.New(t, "", command...)
	s.Prepare = func(command *exec.Cmd) { command.Env, command.Dir = environment, directory }
	s.Ready = func() bool { return answers(s.S3+"/status") && answers(s.Catalog+"/v1/config") }
	t.Cleanup(func() {
		if log := s.Log(); t.Failed() {
			t.Log(log[max(0, len(log)-8<<10):])
		}
	})
	s.Start()
	both := func(part string) string {
		return "-" + part + "=127.0.0.1:" + ports[part+".port"] + "." + ports[part+".port.grpc"]
	}
	shell := exec.Command(command[0], "shell", both("master"), both("filer"))
	shell.Env, shell.Stdin = environment, strings.NewReader("s3tables.bucket -create -name lake -account 000000000000\ns3.bucket.create -name objects\n")
	output, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", output)
	return s
}

func answers(address string) bool {
	answer, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}}).Get(address)
	return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK
}

// Foreign runs a command of foreign.py, and returns its lines.
func (s *Seaweed) Foreign(t testing.TB, arguments ...string) []string {
	t.Helper()
	var complaints strings.Builder
	command := exec.CommandContext(t.Context(), s.home+"/bin/python", append([]string{"-B", "-c", foreign}, arguments...)...)
	command.Stderr, command.Env = &complaints, []string{
		"HOME=" + t.TempDir(), "S3=" + s.S3, "CATALOG=" + s.Catalog,
		"AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey, "AWS_REGION=us-east-1", "AWS_EC2_METADATA_DISABLED=true",
	}
	output, err := command.Output()
	require.NoError(t, err, complaints.String())
	return strings.FieldsFunc(string(output), func(r rune) bool { return r == '\n' })
}

// Create has PyIceberg make tables, and returns their locations.
func (s *Seaweed) Create(t testing.TB, tables ...Table) []string {
	arguments := []string{"create"}
	for _, table := range tables {
		text, err := json.Marshal(object{"name": table.Name, "schema": table.schema(), "spec": table.spec(), "properties": table.Properties, "version": strconv.Itoa(cmp.Or(table.Version, 2))})
		require.NoError(t, err)
		arguments = append(arguments, string(text))
	}
	return s.Foreign(t, arguments...)
}
