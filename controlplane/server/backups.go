package server

import (
	"path/filepath"

	"nervix/controlplane/backup"
	"nervix/runtime/replica"
)

// openBackups makes this node's part in backups and restores, once the host exists.
func (s *Server) openBackups(replicas *replica.Node) (*backup.Service, error) {
	c := &s.config
	return backup.Open(backup.Config{
		Self: s.settings.NodeID, Cluster: c.cluster, Superuser: c.commands.Superuser,
		State: s.state, Host: s.domains.Host, Store: s.nodes, Replicas: replicas, Resources: s.resources,
		Staging: filepath.Join(c.store.root, "staging"), Directories: &s.directories, Folders: c.folders, Secrets: c.host.Secrets,
		Timeout: c.host.DrainTimeout, ProposalBytes: c.consensus.Limits.ProposalBytes, Metrics: s.metrics, Logger: s.log, Reached: s.program.Reached,
	})
}
