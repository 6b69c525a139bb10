package grammar

import (
	"cmp"

	"nervix/generated/statement"
)

// RenderScope returns what follows ON in a GRANT; no domain stands for the cluster.
func RenderScope(domain string) string { return cmp.Or(prefixed("DOMAIN ", domain), "CLUSTER") }

// RenderGrant returns a right with its scope, such as READ ON DOMAIN shop.
func RenderGrant(g statement.Grant) string { return g.Right.String() + " ON " + RenderScope(g.Domain) }

func (renderer) VisitAlterUser(s *statement.AlterUser) string {
	return "ALTER USER " + s.Name + " SET PASSWORD " + hiddenPassword
}

func (renderer) VisitDropUser(s *statement.DropUser) string {
	return dropping("USER", s.IfExists) + s.Name
}

func (renderer) VisitGrantRight(s *statement.GrantRight) string {
	return "GRANT " + RenderGrant(s.Grant) + " TO " + s.User
}

func (renderer) VisitRevokeRight(s *statement.RevokeRight) string {
	return "REVOKE " + RenderGrant(s.Grant) + " FROM " + s.User
}

func (renderer) VisitCreateToken(s *statement.CreateToken) string {
	return "CREATE TOKEN " + s.Name + prefixed(" FOR ", s.User) + " EXPIRES IN " + s.Lifetime.Text
}

func (renderer) VisitDropToken(s *statement.DropToken) string {
	return dropping("TOKEN", s.IfExists) + s.Name + prefixed(" FOR ", s.User)
}

func (renderer) VisitShowGrants(s *statement.ShowGrants) string {
	return s.Form() + prefixed(" FOR ", s.User)
}

func (renderer) VisitShowUsers(s *statement.ShowUsers) string   { return s.Form() }
func (renderer) VisitShowTokens(s *statement.ShowTokens) string { return s.Form() }
