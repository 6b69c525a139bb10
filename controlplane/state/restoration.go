package state

import (
	"cmp"
	"errors"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Complete fails with failure.RestoreIncomplete for a domain that its RESTORE has not completed.
func (v *View) Complete(domain string) error {
	if d, exists := v.domains.Get(domain); exists && d.Record.Restoring != "" {
		return &failure.RestoreIncomplete{Domain: domain}
	}
	return nil
}

// Restored finds the domain that an execution is restoring. It fails with failure.UnknownDomain once that is dropped.
func (v *View) Restored(reference, domain string) (*Domain, error) {
	if d, exists := v.domains.Get(domain); exists && d.Record.Restoring == reference {
		return d, nil
	}
	return nil, &failure.UnknownDomain{Domain: domain}
}

// advanceRestore stores a change and the progress of its execution together, so that no step is applied twice.
func (w *work) advanceRestore(c *record.AdvanceRestore) (Answer, error) {
	e, err := w.unfinished(c.Reference)
	switch {
	case err != nil:
		return Answer{}, err
	case e.Restoration == nil || c.Step > e.Restoration.Steps:
		return Answer{}, &failure.InvalidTransition{Subject: "execution " + e.Reference, State: "before that step", Event: "a step of a restore"}
	case c.Step < e.Restoration.Steps:
		return Answer{Execution: e}, nil
	}
	err = record.VisitRestoreChange(c.Change, record.RestoreChangeVisitor[error](restoration{w, e}))
	if errors.Is(err, errStale) {
		return Answer{Stale: true}, nil // It has changed nothing before it found that out.
	}
	if err := cmp.Or(err, begin(e)); err != nil {
		return Answer{}, err
	}
	return Answer{Execution: e}, w.putExecution(e)
}

// restoration applies the changes of one RESTORE.
type restoration struct {
	*work
	e *record.Execution
}

func (r restoration) move(event machine.RestoreEvent) error {
	progress := r.e.Restoration
	current := machine.RestoreState(progress.State)
	next, allowed := current.Next(event)
	if !allowed {
		return &failure.InvalidTransition{Subject: "restore " + r.e.Reference, State: current.String(), Event: event.String()}
	}
	if progress.State = uint8(next); event != machine.RestoreEventModels && event != machine.RestoreEventState {
		progress.Steps++
	}
	return nil
}

// moveIn is move for a change of the domain that is being restored.
func (r restoration) moveIn(domain string, event machine.RestoreEvent) (*Domain, error) {
	d, err := r.Restored(r.e.Reference, domain)
	return d, cmp.Or(err, r.move(event))
}

func (r restoration) VisitUserImport(c *record.UserImport) error {
	if c.Base != r.UserRevision {
		return errStale
	}
	err, progress := r.move(machine.RestoreEventUsers), r.e.Restoration
	r.UserRevision, progress.Skipped = r.change(), c.Skipped
	for _, u := range c.Users {
		if _, exists := r.User(u.Name); exists {
			progress.Replaced++
		} else {
			progress.Created++
		}
		u.Revision = cmp.Or(u.Revision, r.Revision)
		if c.GrantsWait {
			r.holdGrants(&u)
		}
		err = errors.Join(err, r.putUser(&u))
	}
	return err
}

// holdGrants keeps the grants on domains in the execution. After a failure, a namesake would otherwise inherit them.
func (r restoration) holdGrants(u *record.User) {
	all, progress := u.Grants, r.e.Restoration
	u.Grants = nil
	for _, g := range all {
		if g.Domain == "" {
			u.Grants = append(u.Grants, g)
		} else {
			progress.Grants = append(progress.Grants, record.AwaitedGrant{User: u.Name, Revision: u.Revision, Grant: g})
		}
	}
}

// giveGrants hands out those that have waited for a domain.
func (r restoration) giveGrants(domain string) (err error) {
	progress := r.e.Restoration
	waiting := progress.Grants
	progress.Grants = nil
	for _, g := range waiting {
		if g.Grant.Domain != domain {
			progress.Grants = append(progress.Grants, g)
		} else if u, exists := r.User(g.User); exists && u.Revision == g.Revision {
			u = u.Clone()
			u.Grants = Granted(u.Grants, g.Grant)
			r.UserRevision = r.Revision
			err = errors.Join(err, r.putUser(u))
		}
	}
	return err
}

// Granted adds a grant to those of a user, unless it is among them.
func Granted(grants []statement.Grant, grant statement.Grant) []statement.Grant {
	at, granted := slices.BinarySearchFunc(grants, grant, func(a, b statement.Grant) int {
		return cmp.Or(cmp.Compare(a.Domain, b.Domain), cmp.Compare(a.Right, b.Right))
	})
	if granted {
		return grants
	}
	return slices.Insert(grants, at, grant)
}

func (r restoration) VisitDomainImport(c *record.DomainImport) error {
	d := c.Domain.Clone()
	if _, err := r.Domain(d.Name); err == nil {
		return &failure.DuplicateDomain{Domain: d.Name}
	}
	r.Revision = max(r.Revision, d.Revision)
	d.Born = r.change()
	d.Revision, d.Restoring = d.Born, r.e.Reference
	return cmp.Or(r.move(machine.RestoreEventDomain), r.putDomain(d, nil), r.giveGrants(d.Name))
}

func (r restoration) VisitVersionImport(c *record.VersionImport) error {
	d, err := r.moveIn(c.Domain, machine.RestoreEventVersions)
	for i := 0; i < len(c.Resources) && err == nil; i++ {
		err = (&effects{work: r.work}).putResourceOf(d, &c.Resources[i])
	}
	return err
}

func (r restoration) VisitModelImport(c *record.ModelImport) error {
	if _, err := r.moveIn(c.Change.Domain, machine.RestoreEventModels); err != nil {
		return err
	}
	e := &effects{work: r.work}
	d, err := e.planned(c.Change.Domain, c.Change.Base)
	if err != nil {
		return err
	}
	return e.changeModels(d, &c.Change)
}

func (r restoration) VisitStateImport(c *record.StateImport) error {
	d, err := r.moveIn(c.Domain, machine.RestoreEventState)
	if err != nil {
		return err
	}
	for _, entry := range d.stateful() {
		known, _ := r.Copies(c.Domain, entry.Key)
		next := *known
		next.Reign = r.entry.Index
		err = errors.Join(err, r.putCopies(next))
	}
	return err
}

func (r restoration) VisitDomainCompletion(c *record.DomainCompletion) error {
	d, err := r.moveIn(c.Domain, machine.RestoreEventComplete)
	if err != nil {
		return err
	}
	// After a change a node that was written to may have purged its copy.
	if d.Record.Revision != c.Base || slices.ContainsFunc(c.Copies, func(written record.Copies) bool {
		known, exists := r.Copies(c.Domain, written.Key)
		return !exists || known.Changed != written.Changed
	}) {
		return errStale
	}
	for _, written := range c.Copies {
		err = errors.Join(err, r.putCopies(written))
	}
	next := d.Record.Clone()
	if next.Restoring, next.Revision, next.Nodes = "", r.change(), c.Nodes; c.Resume {
		next.Status, next.Clock = record.DomainStatusRunning, c.Clock
	}
	next.Rewinds = c.Rewinds
	return errors.Join(err, r.putDomain(next, d.Schedule.Models))
}
