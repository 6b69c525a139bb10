package storage

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/connector/servertest"
)

func emulator(t *testing.T, variable string) string {
	if os.Getenv(variable) == "" {
		t.Skip("make lake-emulators installs the emulators of Azure and GCS, and tests against them")
	}
	return os.Getenv(variable)
}

func TestEmulatorOfAzure(t *testing.T) {
	address, port := servertest.Address(t)
	server := servertest.New(t, address, emulator(t, "AZURITE"), "--blobHost", "127.0.0.1", "--blobPort", port, "--inMemoryPersistence", "--disableTelemetry")
	server.Prepare = func(command *exec.Cmd) {
		command.Dir, command.Env = t.TempDir(), []string{"PATH=" + os.Getenv("PATH"), "AZURITE_ACCOUNTS=account:" + laketest.SecretKey}
	}
	server.Start()
	key, err := base64.StdEncoding.DecodeString(laketest.SecretKey)
	require.NoError(t, err)
	mac := hmac.New(sha256.New, key)
	mac.Write([]byte(strings.Join([]string{"account", "rwlc", "b", "co", "", "2099-01-01T00:00:00Z", "", "", "2019-02-02", ""}, "\n")))
	signature := "sv=2019-02-02&sp=rwlc&ss=b&srt=co&se=2099-01-01T00:00:00Z&sig=" + url.QueryEscape(base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	store := func(setting, value string) Remote {
		return opened(t, &revision.Client{Name: "c", System: "AZURE_BLOB", Settings: []revision.Setting{
			{Key: "endpoint", Value: "http://" + address + "/account"}, {Key: "account_name", Value: "account"}, {Key: setting, Value: value},
		}})
	}
	container, err := http.NewRequestWithContext(t.Context(), http.MethodPut, "http://"+address+"/account/lake?restype=container&"+signature, nil)
	require.NoError(t, err)
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(container)
	require.NoError(t, err)
	require.NoError(t, answer.Body.Close())
	require.Equal(t, http.StatusCreated, answer.StatusCode)

	require.True(t, Refused(store("account_key", "YQ==").Put(t.Context(), place, []byte("a")), http.StatusForbidden))
	keepsTheFirst(t, store("account_key", laketest.SecretKey), place)
	keepsTheFirst(t, store("sas_token", signature), place.Below("signed"))
}

func TestEmulatorOfGCS(t *testing.T) {
	address, port := servertest.Address(t)
	data := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(data, "lake"), 0o700))
	servertest.New(t, address, emulator(t, "FAKE_GCS"), "-scheme", "http", "-host", "127.0.0.1", "-port", port, "-backend", "memory", "-data", data).Start()
	keepsTheFirst(t, opened(t, &revision.Client{Name: "c", System: "GCS", Settings: []revision.Setting{
		{Key: "service_path", Value: "http://" + address}, {Key: "no_auth", Value: "true"},
	}}), place)
}
