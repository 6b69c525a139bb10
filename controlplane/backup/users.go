package backup

import (
	"slices"

	"nervix/controlplane/access"
	"nervix/controlplane/archive"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

func archivedUsers(users []*record.User) []archive.User {
	archived := make([]archive.User, len(users))
	for i, u := range users {
		a := &archived[i]
		a.Name, a.Limited = u.Name, u.Limited
		if s := u.Secret; s != nil {
			a.Password = &archive.Password{Salt: s.Salt, Hash: s.Hash, Time: s.Time, Memory: s.Memory, Threads: s.Threads}
		}
		for _, g := range u.Grants {
			a.Grants = append(a.Grants, archive.Grant{Right: g.Right.String(), Domain: g.Domain})
		}
		for _, t := range u.Tokens {
			a.Tokens = append(a.Tokens, archive.Token{Name: t.Name, SHA256: t.Hash, Expires: t.Expires})
		}
	}
	return archived
}

// restoredUser keeps only the grants on domains that come with it. A namesake of another would inherit them.
func restoredUser(a *archive.User, domains []archive.Cut) record.User {
	u := record.User{Name: a.Name, Limited: a.Limited}
	if p := a.Password; p != nil {
		u.Secret = &record.Secret{Salt: p.Salt, Hash: p.Hash, Time: p.Time, Memory: p.Memory, Threads: p.Threads}
	}
	for _, g := range a.Grants {
		if right, _ := statement.ParseRight(g.Right); g.Domain == "" || slices.ContainsFunc(domains, func(c archive.Cut) bool { return c.Domain == g.Domain }) {
			u.Grants = append(u.Grants, statement.Grant{Right: right, Domain: g.Domain})
		}
	}
	for _, t := range a.Tokens {
		u.Tokens = append(u.Tokens, record.Token{Name: t.Name, Hash: t.SHA256, Expires: t.Expires})
	}
	return u
}

// users decides what becomes of those of the archive. The session of the sender outlives a change of its own password. It
// fails with failure.ArchiveUnfit.
func (p *Plan) users(view *state.View, sender *record.Execution) (*record.UserImport, error) {
	change := &record.UserImport{Base: view.UserRevision, GrantsWait: true}
	for i := range p.archive.Users {
		u := restoredUser(&p.archive.Users[i], p.archive.Manifest.Domains)
		before, exists := view.User(u.Name)
		switch {
		case !exists:
		case p.statement.ExistingUser == statement.ExistingUserFail:
			return nil, &failure.ArchiveUnfit{Reason: "user '" + u.Name + "' exists", Advice: "add ON EXISTING USER SKIP to keep such users, or REPLACE to take the archived ones"}
		case p.statement.ExistingUser == statement.ExistingUserSkip:
			change.Skipped++
			continue
		case u.Name == p.config.Superuser && u.Secret == nil:
			// An archive of a server on loopback must not open one that others can reach.
			u.Secret = before.Secret
			fallthrough
		case u.Secret.Equal(before.Secret):
			u.Revision, u.SetBy = before.Revision, before.SetBy
		case u.Name == sender.Owner:
			u.SetBy = sender.Client.Session
		}
		if u.Name == p.config.Superuser {
			u.Limited, u.Grants = false, nil
		}
		change.Users = append(change.Users, u)
	}
	return change, nil
}

// ungranted warns of the users that SKIP keeps without a right which the archive gives them on one of its domains.
func (p *Plan) ungranted(view *state.View) []string {
	if !p.statement.Cluster || p.statement.ExistingUser != statement.ExistingUserSkip {
		return nil
	}
	var names []string
	for i := range p.archive.Users {
		u := restoredUser(&p.archive.Users[i], p.archive.Manifest.Domains)
		if _, exists := view.User(u.Name); exists && slices.ContainsFunc(u.Grants, func(g statement.Grant) bool {
			return g.Domain != "" && !access.Holds(view, u.Name, g.Right, g.Domain)
		}) {
			names = append(names, u.Name)
		}
	}
	if names == nil {
		return nil
	}
	return []string{"skipped users lack their archived grants on the restored domains: " + listed(names)}
}
