package server

import (
	"bytes"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/runtime/net/certificate/certificatetest"
)

func TestPlaintextOffLoopback(t *testing.T) {
	settings := local(t)
	// judge decides about an open address without binding it.
	judge := func(allow bool, want error) string {
		var log bytes.Buffer
		public := *settings
		public.GRPCListen, public.GRPCAllowPlaintext = "0.0.0.0:0", allow
		n := &Server{settings: &public, config: configure(&public), log: slog.New(slog.NewTextHandler(&log, nil))}
		require.ErrorIs(t, n.secureSessions(), want)
		return log.String()
	}
	judge(false, failure.CodeInvalidSetting)
	require.Empty(t, judge(true, nil))
	t.Run("first start", func(t *testing.T) { start(t, settings) })
	judge(false, failure.CodeInvalidSetting)

	require.NoError(t, os.Remove(filepath.Join(settings.DBPath, strictName)))
	t.Run("start of an earlier store", func(t *testing.T) { start(t, settings) })
	require.Contains(t, judge(false, nil), "in plain text")
	require.Empty(t, judge(true, nil))
}

func TestTwoSettingsTurnTLSOn(t *testing.T) {
	authority, err := certificatetest.NewAuthority()
	require.NoError(t, err)
	bundle, err := authority.Issue("127.0.0.1")
	require.NoError(t, err)
	settings, files := local(t), t.TempDir()
	require.NoError(t, bundle.Write(files))
	settings.GRPCTLSCertFile = filepath.Join(files, "tls.crt")
	for _, settings.GRPCTLSKeyFile = range []string{"", filepath.Join(files, "missing"), settings.GRPCTLSCertFile} {
		_, err = open(t, settings)
		require.ErrorIs(t, err, failure.CodeTLSFilesUnusable)
	}
	settings.GRPCTLSKeyFile = filepath.Join(files, "tls.key")
	config := client.Config{Address: address(start(t, settings).listeners.session), User: "admin"}
	config.TLS, err = client.TLSFiles{CA: filepath.Join(files, "ca.crt")}.Load()
	require.NoError(t, err)
	c, err := client.Dial(t.Context(), config)
	require.NoError(t, err)
	c.Close(t.Context())
}

func TestConnectionsFitTheDescriptors(t *testing.T) {
	for descriptors, want := range map[int][]int{1024: {153, 154, 154, 153}, 8192: {1024, 1024, 1920, 256}, 16384: {1024, 1024, 4096, 256}} {
		c := configure(setting.NewServer())
		require.Equal(t, descriptors < 16384, c.fitConnections(descriptors))
		require.Equal(t, want, []int{c.sessions.Sessions, c.sessions.Unauthenticated, c.intake.Connections, c.observers})
	}
}
