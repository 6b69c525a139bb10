package runner

import (
	"context"

	"nervix/controlplane/client"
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

func (l local) VisitUseDomain(s *statement.UseDomain) outcome {
	return outcomeOf(l.client.SelectDomain(l.ctx, s.Name))
}

func (l local) VisitListDomains(*statement.ListDomains) outcome { return outcomeOf(l.domains(l.ctx)) }

func (l local) VisitUploadResource(s *statement.UploadResource) outcome {
	return outcomeOf(l.client.Upload(l.ctx, s.Name, s.Directory))
}

func (l local) VisitBackup(s *statement.Backup) outcome { return outcomeOf(Backup(l.ctx, l.client, s)) }

func (l local) VisitRestore(s *statement.Restore) outcome {
	result, err := Restore(l.ctx, l.client, s)
	if err == nil && result.Err() != nil {
		for _, step := range result.Lines {
			l.printer.Remark(step)
		}
	}
	return outcomeOf(result, err)
}

func (local) VisitDescribeBackup(s *statement.DescribeBackup) outcome {
	return outcomeOf(DescribeBackup(s))
}
