package server

import (
	"crypto/rand"
	"net"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/cluster/rafttransport"
	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func requireInvalid(t *testing.T, err error, flag string) {
	t.Helper()
	var refusal *failure.InvalidSetting
	require.ErrorAs(t, err, &refusal, flag)
	require.Equal(t, flag, refusal.Flag)
}

func TestSettingsThatMakeNoMemberAreRefused(t *testing.T) {
	for _, c := range []struct {
		flag   string // empty for settings that are taken
		change func(*setting.Server)
	}{
		{"", func(*setting.Server) {}},
		{"", func(s *setting.Server) { s.InterconnectListen = "" }},
		{"--interconnect-listen", func(s *setting.Server) { s.InterconnectListen, s.Seeds = "", "a:1" }},
		{"--interconnect-listen", func(s *setting.Server) { s.InterconnectListen, s.FoundCluster = "", true }},
		{"--found-alone-until", func(s *setting.Server) { s.FoundAloneUntil = "tomorrow" }},
		{"--interconnect-listen", func(s *setting.Server) { s.InterconnectListen, s.InterconnectEndpoint = "", "a:1" }},
		{"", func(s *setting.Server) { s.NodeUnavailabilityInterval = 3 * time.Second }},
		{"--node-unavailability-interval", func(s *setting.Server) { s.NodeUnavailabilityInterval = 3*time.Second - 1 }},
		{"--interconnect-certificate", func(s *setting.Server) { s.InterconnectCertificate = "" }},
		{"--interconnect-key", func(s *setting.Server) { s.InterconnectKey = "" }},
		{"--interconnect-ca", func(s *setting.Server) { s.InterconnectCa = "" }},
		{"--interconnect-endpoint", func(s *setting.Server) { s.InterconnectListen = ":1" }},
		{"--interconnect-endpoint", func(s *setting.Server) { s.InterconnectListen = "[::]:1" }},
		{"--interconnect-endpoint", func(s *setting.Server) { s.InterconnectEndpoint = "0.0.0.0:1" }},
		{"", func(s *setting.Server) { s.InterconnectListen, s.InterconnectEndpoint = "0.0.0.0:1", "a:1" }},
		{"", func(s *setting.Server) { s.ProposalSizeLimit = rafttransport.MaxEntryBytes }},
		{"--proposal-size-limit", func(s *setting.Server) { s.ProposalSizeLimit = rafttransport.MaxEntryBytes + 1 }},
		{"", func(s *setting.Server) { s.InterconnectListen, s.ProposalSizeLimit = "", rafttransport.MaxEntryBytes+1 }},
	} {
		s := setting.NewServer()
		s.InterconnectListen, s.InterconnectCertificate, s.InterconnectKey, s.InterconnectCa = "127.0.0.1:1", "crt", "key", "ca"
		c.change(s)
		if c.flag == "" {
			require.NoError(t, checkMembership(s))
		} else {
			requireInvalid(t, checkMembership(s), c.flag)
		}
	}
}

// Alone, such a node would wait for a leader for ever, or be a second one.
func TestStoreOfSeveralNodesNeedsTheInterconnect(t *testing.T) {
	settings := local(t)
	t.Run("a second member is added", func(t *testing.T) {
		_, err := start(t, settings).consensus.ChangeMembership(t.Context(), consensus.MembershipChange{
			Kind: consensus.ChangeAddLearner, Member: consensus.Member{ID: 2, Node: "other"},
		})
		require.NoError(t, err)
	})
	_, err := open(t, settings)
	requireInvalid(t, err, "--interconnect-listen")
}

func TestAdvertisedAddresses(t *testing.T) {
	bound, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer bound.Close()
	_, port, err := net.SplitHostPort(address(bound))
	require.NoError(t, err)
	require.Equal(t, "given:1", advertised("given:1", "own:0", bound, "node:2"))
	require.Equal(t, "own:"+port, advertised("", "own:0", bound, "node:2"))
	require.Equal(t, "[::1]:"+port, advertised("", "0.0.0.0:0", bound, "[::1]:2"))
	require.Empty(t, advertised("given:1", "", nil, "node:2"))
}

func TestStoreOfAnotherNodeIsRefused(t *testing.T) {
	settings := local(t)
	t.Run("alone", func(t *testing.T) { start(t, settings) })
	former := settings.NodeID
	settings.NodeID, settings.InterconnectListen = "other", "127.0.0.1:0"
	authority := simnet.NewAuthority(t, rand.Reader)
	certificate, key := authority.Issue(interconnect.Identity{Cluster: settings.ClusterID, Node: settings.NodeID}.URI(), "127.0.0.1")
	file := func(content []byte) string {
		path := filepath.Join(t.TempDir(), "pem")
		require.NoError(t, os.WriteFile(path, content, 0o600))
		return path
	}
	settings.InterconnectCertificate, settings.InterconnectKey, settings.InterconnectCa = file(certificate), file(key), file(authority.PEM)
	_, err := open(t, settings)
	require.ErrorIs(t, err, failure.CodeConsensusMismatch)
	require.ErrorContains(t, err, "belongs to node '"+former+"'")
}

func TestARedirectNamesOnlyAnAddressThatTheLeaderHasTold(t *testing.T) {
	require.Equal(t, &failure.NotLeader{Leader: "b", Address: "b:1"}, redirect("a", "b", cluster.Addresses{Session: "b:1"}))
	var nowhere *failure.NoLeaderAddress
	require.ErrorAs(t, redirect("a", "b", cluster.Addresses{Console: "b:2", HTTP: "b:3"}), &nowhere)
	require.Equal(t, "b", nowhere.Leader)
	require.NotContains(t, nowhere.Error(), "b:")
}

// Settings are checked before the store is opened, so the members that it knows make no difference.
func TestASeedWithoutAPortIsRefused(t *testing.T) {
	s := setting.NewServer()
	s.Seeds = "a:1, b:1"
	require.NoError(t, s.Validate())
	s.Seeds = "a:1, b"
	require.ErrorContains(t, s.Validate(), "seeds")
}
