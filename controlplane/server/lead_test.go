package server

import (
	"context"
	"crypto/tls"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/runtime/net/certificate/certificatetest"
)

const securedGraph = `BEGIN;
CREATE SCHEMA row (id I64);
CREATE WIRE JSON SCHEMA wire MODE STRICT (id INTEGER);
CREATE CODEC json FROM WIRE JSON SCHEMA wire TO SCHEMA row;
CREATE VHOST site localhost WITH TLS certs VERSION 1;
CREATE ENDPOINT rows ON site PATH '/rows' TYPE HTTP;
CREATE RELAY rows SCHEMA row UNBRANCHED;
CREATE INGESTOR rows FROM ENDPOINT rows MODE ACK PARALLEL MAX 100 ACK TIMEOUT 10s ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json
    TO rows INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;
START;
COMMIT;`

func TestNothingOfADomainOutlivesItsEnd(t *testing.T) {
	n := start(t, local(t))
	c, err := client.Dial(t.Context(), client.Config{Address: address(n.listeners.session), User: n.settings.SuperuserName, Domain: "d"})
	require.NoError(t, err)
	defer c.Close(context.Background())
	must := func(result *client.Result, err error) {
		t.Helper()
		require.NoError(t, err)
		require.NoError(t, result.Err())
	}
	authority, err := certificatetest.NewAuthority()
	require.NoError(t, err)
	bundle, err := authority.IssueFor(time.Hour, "localhost")
	require.NoError(t, err)
	directory := t.TempDir()
	require.NoError(t, bundle.Write(directory))
	must(c.Execute(t.Context(), "CREATE DOMAIN d;"))
	must(c.Execute(t.Context(), "CREATE RESOURCE certs;"))
	must(c.Upload(t.Context(), "certs", directory))
	must(c.Execute(t.Context(), securedGraph))
	shown := func() (all []string) {
		// Only the presence of a certificate counts here.
		if conn, err := tls.Dial("tcp", address(n.listeners.secure), &tls.Config{ServerName: "localhost", InsecureSkipVerify: true}); err == nil {
			all = append(all, "certificate")
			require.NoError(t, conn.Close())
		}
		for line := range strings.Lines(get(t, n, "/metrics")) {
			if strings.Contains(line, `domain="d"`) {
				all = append(all, strings.TrimSpace(line))
			}
		}
		return all
	}
	require.Subset(t, shown(), []string{"certificate", `nervix_domain_running{domain="d"} 1`})
	must(c.Execute(t.Context(), "STOP;"))
	must(c.Execute(t.Context(), "DROP DOMAIN d;"))
	require.Empty(t, shown())
}

// Its commands then fail with the reason, and are not sent to a leader that cannot exist.
func TestSingleServerKeepsItsTenureWhenConsensusEnds(t *testing.T) {
	var n *Server
	t.Run("until the stop", func(t *testing.T) {
		n = start(t, local(t))
		require.NoError(t, n.consensus.Close())
		get(t, n, "/livez")
	})
	require.NoError(t, n.commands.Leading())
}
