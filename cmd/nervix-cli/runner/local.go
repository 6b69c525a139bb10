package runner

import (
	"context"

	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/generated/statement"
)

// local executes one of the statements that the server leaves to its clients.
type local struct {
	ctx context.Context
	*Runner
}

type outcome struct {
	result *client.Result
	err    error
}

func outcomeOf(result *client.Result, err error) outcome { return outcome{result, err} }

func noArchive(s statement.Statement) outcome {
	return outcome{err: &failure.MachineryMissing{Form: s.Form(), Machinery: "the archive of backups"}}
}

func (l local) VisitUseDomain(s *statement.UseDomain) outcome {
	return outcomeOf(l.client.SelectDomain(l.ctx, s.Name))
}

func (l local) VisitListDomains(*statement.ListDomains) outcome { return outcomeOf(l.domains(l.ctx)) }

func (l local) VisitUploadResource(s *statement.UploadResource) outcome {
	return outcomeOf(l.client.Upload(l.ctx, s.Name, s.Directory))
}

func (local) VisitBackup(s *statement.Backup) outcome { return noArchive(s) }

func (local) VisitRestore(s *statement.Restore) outcome { return noArchive(s) }

func (local) VisitDescribeBackup(s *statement.DescribeBackup) outcome { return noArchive(s) }
