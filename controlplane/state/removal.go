package state

import (
	"slices"

	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// VisitDomainRemoval removes a domain and every record that names it in one write, so that a namesake finds nothing.
func (e *effects) VisitDomainRemoval(c *record.DomainRemoval) error {
	d, err := e.planned(c.Domain, c.Base)
	if err != nil {
		return err
	}
	if d.Running() {
		return &failure.DomainNotStopped{Domain: c.Domain}
	}
	// A GRANT on the domain that is in flight becomes stale.
	e.UserRevision = e.change()
	for _, t := range e.Transactions() {
		if t.Domain != c.Domain {
			continue
		}
		if err := e.erase(t); err != nil {
			return err
		}
	}
	for _, m := range d.Schedule.Models {
		e.remove(modelKey(c.Domain, m.ModelKey()))
	}
	for _, entry := range d.Record.Nodes {
		e.removeLineage(c.Domain, entry.Key, nil)
	}
	for name := range e.Resources(c.Domain) {
		e.removeResource(c.Domain, name)
	}
	e.domains.Delete(c.Domain)
	e.remove(key(kindDomain, c.Domain))
	return e.revoke(c.Domain)
}

// VisitResourceRemoval removes a resource with its versions.
func (e *effects) VisitResourceRemoval(c *record.ResourceRemoval) error {
	d, err := e.target(c.Domain, c.Base)
	if err != nil {
		return err
	}
	e.removeResource(c.Domain, c.Name)
	next := d.Record.Clone()
	next.Revision = e.change()
	return e.putDomain(next, d.Schedule.Models)
}

func (w *work) removeResource(domain, name string) {
	w.resources.Delete(resourceKey(domain, name))
	w.remove(key(kindResource, resourceKey(domain, name)))
}

// revoke takes the grants on a domain from all users.
func (w *work) revoke(domain string) error {
	on := func(g statement.Grant) bool { return g.Domain == domain }
	for _, u := range w.Users() {
		if !slices.ContainsFunc(u.Grants, on) {
			continue
		}
		u = u.Clone()
		u.Grants = slices.DeleteFunc(u.Grants, on)
		if err := w.putUser(u); err != nil {
			return err
		}
	}
	return nil
}

// erase removes a transaction that is OPEN or finished, and leaves no tombstone.
func (w *work) erase(t *record.Transaction) error {
	if !machine.TransactionState(t.State).Terminal() {
		t = t.Clone()
		if err := w.endTransaction(t, machine.TransactionEventClose); err != nil {
			return err
		}
	}
	return w.retire(t)
}

// Roots returns the roots of the content that versions and unfinished uploads name.
func (v *View) Roots() (roots [][]byte) {
	for _, r := range v.Declared() {
		for i := range r.Versions {
			roots = append(roots, r.Versions[i].Root)
		}
	}
	for _, e := range v.Unfinished() {
		if e.Upload != nil {
			roots = append(roots, e.Upload.Root)
		}
	}
	return roots
}
