package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/rollout"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// headStart is how long a domain comes up alone. Loading one after the other keeps the peak of memory low.
const headStart = time.Second

// installation returns the name under which attempts to install a domain are counted. Each START begins a new
// count, also on the nodes that did not lead then, and so does a namesake of a dropped domain.
func (s *Service) installation(domain string) string {
	d, err := s.View().Domain(domain)
	if err != nil {
		return "dropped domain " + domain
	}
	name := "domain " + domain
	if d.Record.StartVersion != 1 {
		name += fmt.Sprintf(", start %d", d.Record.StartVersion)
	}
	if d.Record.Born != 0 {
		name += fmt.Sprintf(", born %d", d.Record.Born)
	}
	return name
}

// performance returns the name under which attempts to perform a command are counted.
func performance(reference string) string { return "command " + reference }

// bringUp publishes a tenure and installs its domains in the background, until it or the context ends. Those that
// were coming up at the last death go first and alone, so that the records of another cannot cause their second one.
func (s *Service) bringUp(ctx context.Context, t *tenure, domains []string) {
	ctx, cancel := context.WithCancel(ctx)
	context.AfterFunc(t.ctx, cancel)
	startups := make([]*rollout.Startup, len(domains))
	for i, domain := range domains {
		startups[i] = rollout.NewStartup()
		t.startups.Store(domain, startups[i])
	}
	s.tenure.Store(t) // No reader may take a domain for up before its startup is known.
	var suspects, others []func()
	for i, domain := range domains {
		startup, turn := startups[i], make(chan struct{})
		t.group.Go(func() { s.runStartup(ctx, startup, domain, turn) })
		queue, alone := &others, headStart
		if s.config.Attempts.Suspect(s.installation(domain)) {
			queue, alone = &suspects, crashloop.SuspectWait
		}
		*queue = append(*queue, func() {
			close(turn)
			within(ctx, alone, startup)
		})
	}
	t.group.Go(func() {
		for _, giveTurn := range append(suspects, others...) {
			giveTurn()
		}
	})
}

// runStartup installs a domain in its turn, or as soon as a change makes it begin again.
func (s *Service) runStartup(ctx context.Context, startup *rollout.Startup, domain string, turn <-chan struct{}) {
	installer := s.tenure.Load().installer
	defer installer.Review()
	var queued sync.Once
	startup.Run(ctx, func(try context.Context) error {
		queued.Do(func() {
			select {
			case <-turn:
			case <-try.Done():
			}
		})
		err := installer.Outside(domain, func() error { return s.installFirst(try, domain) })
		if err != nil && ctx.Err() != nil {
			return interrupted{err} // The next process completes a change that waits for this result.
		}
		return err
	})
}

func (s *Service) installFirst(ctx context.Context, domain string) error {
	err := cmp.Or(ctx.Err(), s.Down(domain))
	if err == nil {
		err = s.installNow(ctx, domain).Err
	}
	if err != nil && ctx.Err() == nil {
		s.config.Logger.Error("a domain could not be brought up", "domain", domain, "error", err)
	}
	return err
}

// startup returns the startup of a domain that is still coming up; nil for any other.
func (s *Service) startup(domain string) *rollout.Startup {
	found, known := s.tenure.Load().startups.Load(domain)
	if !known {
		return nil
	}
	startup := found.(*rollout.Startup)
	select {
	case <-startup.Done():
		return nil
	default:
		return startup
	}
}

// within reports whether a startup ends in time.
func within(ctx context.Context, limit time.Duration, startup *rollout.Startup) bool {
	select {
	case <-startup.Done():
		return true
	case <-time.After(limit):
	case <-ctx.Done():
	}
	return false
}

// comesUp reports whether a startup ends within Config.Patience. The wait for a silent cluster node does not count: it
// ends by itself, and no repair of the domain would shorten it.
func (s *Service) comesUp(ctx context.Context, startup *rollout.Startup) bool {
	for {
		silent := s.config.Silent()
		if within(ctx, s.config.Patience, startup) {
			return true
		}
		if ctx.Err() != nil || !silent && !s.config.Silent() {
			return false
		}
	}
}

// Down returns failure.DomainDown for a domain that is not installed again before its next START.
func (s *Service) Down(domain string) error {
	if s.config.Attempts.Exhausted(s.installation(domain)) {
		return &failure.DomainDown{Domain: domain}
	}
	return nil
}

// Attempt runs a part of the installation of a domain on this node of several. It fails with failure.DomainDown
// when the process has died of that too often.
func (s *Service) Attempt(ctx context.Context, domain string, install func() error) error {
	if err := s.Down(domain); err != nil {
		return err
	}
	return s.config.Attempts.Run(ctx, s.installation(domain), install)
}

// AwaitDomains waits until every domain that Recover found is up or has failed. It returns their failures, which
// are logged already, or the error of the context.
func (s *Service) AwaitDomains(ctx context.Context) error {
	var failed []error
	for _, found := range s.tenure.Load().startups.Range {
		startup := found.(*rollout.Startup)
		select {
		case <-startup.Done():
			failed = append(failed, startup.Err())
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return errors.Join(failed...)
}

// AwaitDomain returns nil when the runtime can answer for a domain. It fails like Leading, with
// failure.DomainDown, and with failure.DomainComingUp after Config.Patience.
func (s *Service) AwaitDomain(ctx context.Context, domain string) error {
	if err := s.Leading(); err != nil {
		return err
	}
	if startup := s.startup(domain); startup != nil && !within(ctx, s.config.Patience, startup) {
		return &failure.DomainComingUp{Domain: domain}
	}
	return cmp.Or(s.Leading(), s.Down(domain))
}

// Failure returns why the last installation of a domain failed on this node, while it leads.
func (s *Service) Failure(domain string) error {
	if s.Leading() != nil {
		return nil
	}
	return s.tenure.Load().installer.Failure(domain)
}

// lockBehind takes the lock of a domain that is coming up. Work from before the restart keeps its place ahead of
// new commands. What may be a repair waits for Config.Patience only, and then ends the wait of that work too.
func (s *Service) lockBehind(ctx context.Context, startup *rollout.Startup, e *record.Execution, domain string, resumed bool) (*Lock, error) {
	switch {
	case resumed:
	case onlyAdds(e.Statement):
		select {
		case <-startup.Done():
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	case !s.comesUp(ctx, startup):
		startup.Hurry()
	}
	lock, err := s.locks.Wait(ctx, domain)
	if err != nil {
		return nil, err
	}
	select {
	case <-startup.Done():
	case <-startup.Hurried():
	case <-ctx.Done():
		lock.Release()
		return nil, ctx.Err()
	}
	return lock, nil
}

// onlyAdds reports whether a statement cannot be a repair.
func onlyAdds(s statement.Statement) bool {
	switch s := s.(type) {
	case *statement.CreateModel:
		return !s.OrReplace
	case *statement.CreateResource, *statement.StartDomain:
		return true
	}
	return false
}

// install waits until the recorded effect of the step is installed. A domain that is down on any node only stores it,
// because a repair may take several statements.
func (r *stepRun) install(ctx context.Context) (widened bool, err error) {
	if widened, err = r.awaitInstallation(ctx); errors.Is(err, failure.CodeDomainDown) {
		r.notes = append(r.notes, (&failure.DomainDown{Domain: r.domain}).Error())
		return false, nil
	}
	return widened, err
}

// awaitInstallation lets a domain that is coming up begin again, and does not keep the lock from the next repair.
func (r *stepRun) awaitInstallation(ctx context.Context) (widened bool, err error) {
	s := r.service
	if err := s.Down(r.domain); err != nil {
		return false, err
	}
	startup := s.startup(r.domain)
	if startup == nil || !startup.Restart() {
		return s.installed(ctx, r.domain)
	}
	if s.comesUp(ctx, startup) {
		return false, startup.Err()
	}
	return false, new(failure.ActivationFailed{Domain: r.domain}).WithCause(&failure.DomainComingUp{Domain: r.domain})
}
