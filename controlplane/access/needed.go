package access

import (
	"cmp"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Check decides whether a statement may run. The domain is the selected one, or that of the transaction that the
// statement acts on. It fails with failure.PermissionDenied.
func Check(v *state.View, who Credentials, domain string, s statement.Statement) error {
	scope := Scope(domain, s)
	switch err := Require(v, who.User, s.Form(), s.NeedsRight(), scope); {
	case err == nil:
	case !concernsOwnCredentials(who.User, s):
		return err
	case who.Token != "":
		// A token must not make credentials that outlive it.
		return Require(v, who.User, s.Form()+" with a token instead of the password", s.NeedsRight(), scope)
	}
	if err := checkHosts(v, who.User, scope, s); err != nil {
		return err
	}
	if revealsSensitive(v, scope, s) {
		return Require(v, who.User, s.Form()+" by a sensitive value", statement.RightChange, scope)
	}
	return nil
}

// Scope returns the domain in which a statement needs its right, or Cluster.
func Scope(domain string, s statement.Statement) string {
	switch s := s.(type) {
	case *statement.GrantRight:
		return s.Grant.Domain
	case *statement.RevokeRight:
		return s.Grant.Domain
	case *statement.UseDomain:
		return s.Name
	case *statement.ShowCreateDomain:
		return cmp.Or(s.Name, domain)
	case *statement.DescribeRebalance:
		return s.Domain
	case *statement.Relocate: // nodes belong to the cluster
		return Cluster
	}
	if s.NeedsDomain() || s.Class() == statement.ClassTx {
		return domain
	}
	return Cluster
}

func concernsOwnCredentials(user string, s statement.Statement) bool {
	switch s := s.(type) {
	case *statement.AlterUser:
		return s.Name == user
	case *statement.CreateToken:
		return cmp.Or(s.User, user) == user
	case *statement.DropToken:
		return cmp.Or(s.User, user) == user
	}
	return false
}

// revealsSensitive reports whether a read lets its sender test guesses of a sensitive value.
func revealsSensitive(v *state.View, domain string, s statement.Statement) (reveals bool) {
	switch s := s.(type) {
	case *statement.CreateSubscription:
		model.WalkExpression("", s.Where, func(_ string, e model.Expression) bool {
			call, is := e.(*model.Call)
			reveals = reveals || is && strings.EqualFold(call.Function, "leak_sensitive")
			return true
		})
		return reveals
	case *statement.Lookup:
		table := find[model.HashMap](v, domain, model.KindHashMap, s.HashMap)
		schema := find[model.Schema](v, domain, model.KindSchema, find[model.Codec](v, domain, model.KindCodec, table.Codec).Schema)
		return slices.ContainsFunc(schema.Fields, func(f model.SchemaField) bool { return f.Sensitive && f.Name == table.KeyField })
	case *statement.DescribeModel:
		if len(s.Bindings) == 0 {
			return false
		}
		branch := find[model.Branch](v, domain, model.KindBranch, find[model.Relay](v, domain, s.Key.Kind, s.Key.Name).Branching.Branch)
		return slices.ContainsFunc(find[model.Schema](v, domain, model.KindSchema, branch.Schema).Fields, func(f model.SchemaField) bool { return f.Sensitive })
	}
	return false
}

// find returns a model of a domain, or an empty one. The statement itself reports what is missing.
func find[M any](v *state.View, domain string, kind model.Kind, name string) *M {
	if d, err := v.Domain(domain); err == nil {
		if graph, err := d.Graph(); err == nil {
			found, _ := graph.Find(model.Key{Kind: kind, Name: name})
			if m, is := any(found).(*M); is {
				return m
			}
		}
	}
	return new(M)
}

// Visible returns a model as a user may see it. The CONFIG values of a client need CHANGE.
func Visible(v *state.View, user, domain string, m model.Model) model.Model {
	client, is := m.(*model.Client)
	if !is || Holds(v, user, statement.RightChange, domain) {
		return m
	}
	masked := client.Clone()
	for i := range masked.Config {
		masked.Config[i].Value = registry.Mask
	}
	return masked
}
