package access

import (
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Cluster stands in the place of a domain for the whole cluster.
const Cluster = ""

var everything = []statement.Grant{{Right: statement.RightAdmin, Domain: Cluster}}

func grantsOf(u *record.User) []statement.Grant {
	if u.Limited {
		return u.Grants
	}
	return everything
}

func holds(u *record.User, wanted statement.Grant) bool {
	for _, g := range grantsOf(u) {
		if g.Right >= wanted.Right && (g.Domain == Cluster || g.Domain == wanted.Domain) {
			return true
		}
	}
	return wanted.Right == statement.RightNone
}

// Holds reports whether a user has a right in a domain, or in the Cluster.
func Holds(v *state.View, user string, right statement.Right, domain string) bool {
	u, exists := v.User(user)
	return exists && holds(u, statement.Grant{Right: right, Domain: domain})
}

// Require is Holds for an action. It fails with failure.PermissionDenied.
func Require(v *state.View, user, action string, right statement.Right, domain string) error {
	if Holds(v, user, right, domain) {
		return nil
	}
	return &failure.PermissionDenied{Action: action, Right: right.String(), Scope: grammar.RenderScope(domain), User: user}
}
