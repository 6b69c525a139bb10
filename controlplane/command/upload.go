package command

import (
	"context"
	"fmt"

	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Uploadable reports whether the content of an UPLOAD RESOURCE is wanted: it returns the result of one
// that was admitted under its reference before, and nil for a new one that may go on. It
// returns nil for an unfinished one too, which Execute then joins. Only the root of the request's content
// counts. It fails with failure.UnknownResource, failure.NotQueueable beside a transaction, or like Execute.
func (s *Service) Uploadable(ctx context.Context, r Request) (*Result, error) {
	if r.Domain == "" {
		return nil, &failure.NoSelectedDomain{}
	}
	if err := s.Leading(); err != nil {
		return nil, err
	}
	result, err := s.uploadable(ctx, r)
	return result, s.confirmed(ctx, err)
}

func (s *Service) uploadable(ctx context.Context, r Request) (*Result, error) {
	e, err := s.execution(ctx, &r)
	if err != nil {
		return nil, err
	}
	if s.unfinished(e.Reference) != nil {
		// A former leader may have died with the only copy of the content.
		_, err := s.View().Known(e)
		return nil, err
	}
	if repeated, err := s.repeated(ctx, &r, e); repeated != nil || err != nil {
		return repeated, err
	}
	if err := s.permitted(s.View(), e); err != nil {
		s.audit(e, false, err)
		return nil, err
	}
	if err := s.Guard(r.Session, r.Statement); err != nil {
		return nil, err
	}
	if err := s.config.Writable(); err != nil {
		return nil, err
	}
	view := s.View()
	if err := view.Admissible(e.Reference, s.now()); err != nil {
		return nil, err
	}
	if _, err := view.Domain(r.Domain); err != nil {
		return nil, err
	}
	upload, ok := r.Statement.(*statement.UploadResource)
	if !ok {
		return nil, &failure.NotExecutable{Form: r.Statement.Form()}
	}
	_, err = view.Resource(r.Domain, upload.Name)
	return nil, err
}

// importVersion makes the content of an upload the next version of its resource, once all nodes have it.
func (s *Service) importVersion(ctx context.Context, e *record.Execution) (record.Effect, record.Outcome, error) {
	if err := s.distribute(ctx, e); err != nil {
		return nil, record.Outcome{}, err
	}
	found, err := s.View().Resource(e.Domain, e.Statement.(*statement.UploadResource).Name)
	if err != nil {
		return nil, record.Outcome{}, err
	}
	number := uint64(len(found.Versions)) + 1
	return &record.ResourceImport{Domain: e.Domain, Name: found.Name, Number: number, Version: *e.Upload},
		record.Outcome{Lines: []string{fmt.Sprintf("uploaded resource version %d", number)}}, nil
}

// distribute waits for the other nodes. The domain may give way to a namesake meanwhile, so the right is checked again.
func (s *Service) distribute(ctx context.Context, e *record.Execution) error {
	if err := s.config.Cluster.Distribute(ctx, e.Upload); err != nil {
		return err
	}
	return s.permitted(s.View(), e)
}
