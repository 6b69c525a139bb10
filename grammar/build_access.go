package grammar

import (
	"strings"

	"nervix/generated/model"
	"nervix/generated/nspl"
	"nervix/generated/statement"
	"nervix/grammar/quantity"
)

func (b alterations) VisitAlterUser(tree nspl.IAlterUserContext) statement.Statement {
	return &statement.AlterUser{Name: b.build.folded("name", tree.UserRef()), Password: b.build.unquoted(tree.QUOTED().GetSymbol())}
}

func (b drops) VisitDropUser(drop nspl.IDropStatementContext) statement.Statement {
	tree := drop.DropUser()
	return &statement.DropUser{Name: b.build.folded("name", tree.UserRef()), IfExists: b.ifExists(tree.IfExists())}
}

func (b statements) VisitGrant(tree nspl.IGrantContext) statement.Statement {
	return &statement.GrantRight{Grant: b.build.scopedRight(tree.ScopedRight()), User: b.build.folded("user", tree.UserRef())}
}

func (b statements) VisitRevoke(tree nspl.IRevokeContext) statement.Statement {
	return &statement.RevokeRight{Grant: b.build.scopedRight(tree.ScopedRight()), User: b.build.folded("user", tree.UserRef())}
}

func (b *builder) scopedRight(tree nspl.IScopedRightContext) (grant statement.Grant) {
	b.mark("grant", tree)
	grant.Right, _ = statement.ParseRight(strings.ToUpper(tree.GetStart().GetText()))
	if domain := tree.DomainRef(); domain != nil {
		grant.Domain = b.folded("grant.domain", domain)
	}
	return grant
}

func (b creations) VisitCreateToken(tree nspl.ICreateTokenContext) statement.Statement {
	made := &statement.CreateToken{
		Name: b.build.folded("name", tree.FreshName()), User: b.build.forUser(tree.ForUser()), Lifetime: b.build.duration("lifetime", tree.Duration()),
	}
	if made.Lifetime.Text != "" && made.Lifetime.Nanoseconds == 0 {
		b.build.invalid("duration", tree.Duration(), quantity.ErrZero)
	}
	return made
}

func (b drops) VisitDropToken(drop nspl.IDropStatementContext) statement.Statement {
	tree := drop.DropToken()
	return &statement.DropToken{Name: b.build.folded("name", tree.TokenRef()), User: b.build.forUser(tree.ForUser()), IfExists: b.ifExists(tree.IfExists())}
}

func (b *builder) forUser(tree nspl.IForUserContext) string {
	if tree == nil {
		return ""
	}
	return b.folded("user", tree.UserRef())
}

func (shows) VisitUsers(nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowUsers{}
}

func (shows) VisitTokens(nspl.IShowStatementContext) statement.Statement {
	return &statement.ShowTokens{}
}

func (b shows) VisitShowGrants(tree nspl.IShowGrantsContext) statement.Statement {
	return &statement.ShowGrants{User: b.build.forUser(tree.ForUser())}
}

// requirement returns what an endpoint asks of its senders.
func (b *builder) requirement(path string, tree nspl.IRequirementContext, endpoint *model.Endpoint) {
	b.mark(join(path, "requires"), tree)
	switch signature := tree.Signature(); {
	case signature != nil:
		at := join(path, "signature")
		b.mark(at, signature)
		b.markToken(join(at, "header"), signature.QUOTED())
		endpoint.Requires, endpoint.Signature = model.CredentialSignature, &model.EndpointSignature{
			Header: b.unquoted(signature.QUOTED().GetSymbol()), Secret: b.external(join(at, "secret"), signature.ExternalName()),
		}
	case tree.TOKEN() == nil:
		endpoint.Requires = model.CredentialCertificate
	default:
		endpoint.Requires = model.CredentialToken
		endpoint.Users = b.users(path, tree.AllUserRef())
	}
}

// requiredUsers returns those of a client step; none without the clause.
func (b *builder) requiredUsers(path string, tree nspl.IRequiredUsersContext) []string {
	if tree == nil {
		return nil
	}
	return b.users(path, tree.AllUserRef())
}

func (b *builder) users(path string, trees []nspl.IUserRefContext) (names []string) {
	for i, user := range trees {
		names = append(names, b.folded(list(path, "users", i), user))
	}
	return names
}
