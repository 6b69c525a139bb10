package cluster

import (
	"crypto/tls"
	"crypto/x509"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/runtime/interconnect"
)

// realHosts are never dialled. Two nodes share a machine, and one has a port that sessions would take.
var realHosts = []Member{{"a", "db1.example.com:7000"}, {"b", "DB1.example.com:47391"}, {"c", "[2001:db8::1]:7000"}}

func made(t *testing.T, members ...Member) (string, []Certified) {
	directory := filepath.Join(t.TempDir(), "my cluster")
	nodes, err := Init(directory, Plan{Cluster: "prod", Members: members, Days: 30})
	require.NoError(t, err)
	return directory, nodes
}

// contents returns every file below a directory.
func contents(t *testing.T, directory string) map[string]string {
	files := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(directory), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(directory, path))
		files[path] = string(text)
		return err
	}))
	return files
}

// credentialsFit judges the files of a node as its server does.
func credentialsFit(t *testing.T, n Node, endpoint string) error {
	files := contents(t, n.Folder)
	_, err := interconnect.NewCredentials(interconnect.Identity{Cluster: "prod", Node: n.Name, Endpoint: endpoint},
		interconnect.Bundle{CA: []byte(files[AuthorityFile]), Certificate: []byte(files[CertificateFile]), Key: []byte(files[KeyFile])}, nil)
	return err
}

// usable returns the settings of a node, which must pass every check of the server.
func usable(t *testing.T, n Node) *setting.Server {
	for name := range n.Settings {
		require.True(t, slices.ContainsFunc(setting.ServerSettings(), func(d setting.Description) bool { return d.Environment == name }), name)
	}
	s := setting.NewServer()
	require.NoError(t, s.Load(func(name string) (string, bool) { return n.Settings[name], true }))
	require.NoError(t, s.Validate())
	require.NoError(t, s.ValidatePlaintext())
	require.NoError(t, s.ValidateWithoutStoredPassword())
	require.NoError(t, credentialsFit(t, n, n.Endpoint()))
	for name := range contents(t, n.Folder) {
		info, err := os.Stat(filepath.Join(n.Folder, name))
		require.NoError(t, err)
		if name == KeyFile || name == PasswordFile {
			require.Equal(t, private, info.Mode(), name)
		}
	}
	return s
}

func addressesOf(s *setting.Server) []string {
	return []string{s.GRPCListen, s.HTTPListen, s.HTTPSListen, s.ObservabilityListen}
}

func TestInitMakesThreeLocalNodes(t *testing.T) {
	directory, nodes := made(t)
	require.Len(t, nodes, 3)
	require.Equal(t, addressesOf(setting.NewServer()), addressesOf(usable(t, nodes[0].Node)))
	require.Equal(t, []string{"127.0.0.1:47411", "127.0.0.1:8082", "127.0.0.1:8445", "127.0.0.1:47412"}, addressesOf(usable(t, nodes[2].Node)))
	for i, n := range nodes {
		require.Equal(t, "127.0.0.1:47393,127.0.0.1:47403,127.0.0.1:47413", n.Settings.Get("seeds"))
		require.Equal(t, i == 0, n.Settings.Get("found-cluster") == "true")
		require.False(t, n.Protected())
		require.WithinDuration(t, time.Now().AddDate(0, 0, 30), n.Expires, time.Hour)
	}
	alone, err := time.Parse(time.RFC3339, usable(t, nodes[0].Node).FoundAloneUntil)
	require.NoError(t, err)
	require.WithinDuration(t, time.Now().Add(24*time.Hour), alone, time.Hour)
	info, err := os.Stat(filepath.Join(directory, authorityKeyFile))
	require.NoError(t, err)
	require.Equal(t, private, info.Mode())
}

func TestInitProtectsRealHosts(t *testing.T) {
	directory, nodes := made(t, realHosts...)
	files := contents(t, directory)
	require.Len(t, files["a/"+PasswordFile], 27)
	for i, sessions := range []string{"db1.example.com:47401", "DB1.example.com:47411", "[2001:db8::1]:47391"} {
		s := usable(t, nodes[i].Node)
		require.Equal(t, sessions, nodes[i].Sessions())
		require.Equal(t, CertificateFile, s.GRPCTLSCertFile)
		require.Equal(t, loopback, hostOf(s.ObservabilityListen))
		require.Equal(t, files["a/"+PasswordFile], files[nodes[i].Name+"/"+s.SuperuserPasswordFile])
	}
	served, err := tls.X509KeyPair([]byte(files["a/"+CertificateFile]), []byte(files["a/"+KeyFile]))
	require.NoError(t, err)
	require.Equal(t, x509.ECDSA, served.Leaf.PublicKeyAlgorithm, "browsers must take it")
	require.Equal(t, x509.ECDSAWithSHA256, served.Leaf.SignatureAlgorithm)
}

func TestAShellReadsTheSameSettings(t *testing.T) {
	_, nodes := made(t, realHosts...)
	shell := exec.Command("sh", "-ec", "set -a; . ./server.env; env | grep ^NERVIX_")
	shell.Dir, shell.Env = nodes[2].Folder, []string{"PATH=" + os.Getenv("PATH")}
	output, err := shell.CombinedOutput()
	require.NoError(t, err, string(output))
	require.ElementsMatch(t, nodes[2].Settings.Environment(), strings.Fields(string(output)))
}

func TestInitOverwritesNothingAndLeavesNothingHalfDone(t *testing.T) {
	for _, inTheWay := range []string{"ca.key", "ca.crt", "node-3/notes.txt", "other/server.env"} {
		directory := t.TempDir()
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(directory, inTheWay)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(directory, inTheWay), []byte("mine"), 0o600))
		_, err := Init(directory, Plan{Cluster: "prod", Days: 1})
		require.ErrorIs(t, err, failure.CodeClusterFolderTaken, inTheWay)
		require.Equal(t, map[string]string{inTheWay: "mine"}, contents(t, directory))
		require.NoDirExists(t, filepath.Join(directory, "node-1"))
	}
}

func TestInitRefusesPlansThatCannotRun(t *testing.T) {
	refuses := func(plan Plan, want string) {
		directory := filepath.Join(t.TempDir(), "new")
		_, err := Init(directory, plan)
		require.ErrorIs(t, err, failure.CodeUsageError, plan)
		require.ErrorContains(t, err, want)
		require.NoDirExists(t, directory)
	}
	refuses(Plan{Cluster: "a/b", Days: 1}, "no name for a cluster")
	refuses(Plan{Cluster: "prod"}, "--days")
	for second, want := range map[Member]string{
		{"../b", "b:1"}: "no name for a node", {"", "b:1"}: "no name for a node", {"ca.key", "b:1"}: "no name for a node",
		{"a", "b:1"}: "two nodes are called a", {"b", "A.:1"}: "another node uses", {"b", "localhost:2"}: "all have loopback hosts or none",
		{"b", "b"}: "not host:port", {"b", "b:0"}: "not host:port", {"b", "b:65536"}: "not host:port", {"b", "http://b:1"}: "not host:port",
		{"b", ":1"}: "no host", {"b", "0.0.0.0:1"}: "no host", {"b", "$(b):1"}: "no host", {"b", "10.0.0.256:1"}: "no host",
	} {
		refuses(Plan{Cluster: "prod", Days: 1, Members: []Member{{"a", "a:1"}, second}}, want)
	}
}

func TestCertifyAddsANodeLikeTheOthers(t *testing.T) {
	directory, _ := made(t)
	n, err := Certify(directory, Member{Name: "node-4"}, 1)
	require.NoError(t, err)
	require.False(t, n.Renewed)
	require.Equal(t, []string{"127.0.0.1:47421", "127.0.0.1:8083", "127.0.0.1:8446", "127.0.0.1:47422"}, addressesOf(usable(t, n.Node)))
	require.Equal(t, "127.0.0.1:47393,127.0.0.1:47403,127.0.0.1:47413,127.0.0.1:47423", n.Settings.Get("seeds"))
	require.Equal(t, "false", n.Settings.Get("found-cluster"))

	directory, _ = made(t, realHosts...)
	_, err = Certify(directory, Member{Name: "d"}, 1)
	require.ErrorContains(t, err, "needs --endpoint")
	_, err = Certify(directory, Member{"d", "db1.example.com:7000"}, 1)
	require.ErrorContains(t, err, "another node uses")
	n, err = Certify(directory, Member{"d", "192.0.2.4:7000"}, 1)
	require.NoError(t, err)
	require.Equal(t, ":47391", usable(t, n.Node).GRPCListen)
	files := contents(t, directory)
	require.Equal(t, files["a/"+PasswordFile], files["d/"+PasswordFile])
}

func TestCertifyRenewsOnlyKeyAndCertificate(t *testing.T) {
	directory, nodes := made(t, realHosts...)
	require.NoError(t, os.CopyFS(filepath.Join(directory, "a", "nervix-data"), os.DirFS(nodes[1].Folder)))
	require.NoError(t, os.WriteFile(filepath.Join(directory, "c", SettingsFile), []byte("another node's mistake"), 0o600))
	before := contents(t, directory)
	require.Error(t, credentialsFit(t, nodes[0].Node, "moved.example.com:1"))

	n, err := Certify(directory, Member{"a/", "moved.example.com:1"}, 1)
	require.NoError(t, err)
	require.True(t, n.Renewed)
	usable(t, n.Node)
	require.NoError(t, credentialsFit(t, n.Node, "moved.example.com:1"))
	after := contents(t, directory)
	for _, renewed := range []string{"a/" + KeyFile, "a/" + CertificateFile} {
		require.NotEqual(t, before[renewed], after[renewed])
		before[renewed] = after[renewed]
	}
	require.Equal(t, before, after)
}

func TestCertifyNeedsAClusterAndItsAuthority(t *testing.T) {
	_, err := Certify(filepath.Join(t.TempDir(), "absent"), Member{Name: "a"}, 1)
	require.ErrorIs(t, err, failure.CodeNoClusterFolder)

	directory, nodes := made(t)
	key := filepath.Join(directory, authorityKeyFile)
	for _, damage := range []func() error{
		func() error { return os.Rename(filepath.Join(nodes[1].Folder, KeyFile), key) },
		func() error {
			return os.Rename(filepath.Join(nodes[1].Folder, CertificateFile), filepath.Join(directory, AuthorityFile))
		},
		func() error { return os.Remove(key) },
	} {
		require.NoError(t, damage())
		before := contents(t, directory)
		_, err = Certify(directory, Member{Name: "node-1"}, 1)
		require.ErrorIs(t, err, failure.CodeAuthorityUnusable)
		require.Equal(t, before, contents(t, directory))
	}
}

func TestServerIsFoundBesideTheClientFirst(t *testing.T) {
	beside, onPath, linked := t.TempDir(), t.TempDir(), filepath.Join(t.TempDir(), "link")
	t.Setenv("PATH", onPath)
	require.NoError(t, os.WriteFile(filepath.Join(beside, "nervix-cli"), nil, 0o700))
	require.NoError(t, os.Symlink(filepath.Join(beside, "nervix-cli"), linked))
	_, err := FindServer(linked)
	require.ErrorIs(t, err, failure.CodeServerNotStarted)
	for _, folder := range []string{onPath, beside} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, serverProgram), []byte(folder), 0o700))
		found, err := FindServer(linked)
		require.NoError(t, err)
		text, err := os.ReadFile(found)
		require.NoError(t, err)
		require.Equal(t, folder, string(text))
	}
}
