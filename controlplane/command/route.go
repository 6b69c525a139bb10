package command

import (
	"context"

	"nervix/controlplane/access"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// route says how a statement is executed. Exactly one field is set.
type route struct {
	origin   origin
	decision decision
	// moves carries a list of moves to its result.
	moves func(context.Context, *record.Execution) error
	// archives tells that Config.Archives has the statement.
	archives bool
	refusal  error
}

func (s *Service) route(e *record.Execution) route {
	return statement.VisitClass(e.Statement, router{s, e})
}

// router implements the visitors of statements, so that a new command does not compile without a route.
type router struct {
	s *Service
	e *record.Execution
}

func (r router) noCommand() route {
	return route{refusal: &failure.NotExecutable{Form: r.e.Statement.Form()}}
}

func (r router) VisitModel(statement.ModelStatement) route { return route{origin: ordinary{r.s}} }

func (r router) VisitEffect(statement.EffectStatement) route   { return route{origin: ordinary{r.s}} }
func (r router) VisitRead(statement.ReadStatement) route       { return r.noCommand() }
func (r router) VisitReadTx(statement.ReadTxStatement) route   { return r.noCommand() }
func (r router) VisitSession(statement.SessionStatement) route { return r.noCommand() }

func (r router) VisitAdmin(m statement.AdminStatement) route {
	return statement.VisitAdminStatement(m, r)
}

func (r router) VisitTx(m statement.TxStatement) route { return statement.VisitTxStatement(m, r) }

func (r router) VisitClient(m statement.ClientStatement) route {
	switch _, backup := m.(*statement.Backup); {
	case r.e.Upload != nil:
		return route{decision: r.s.importVersion}
	case !backup && r.e.Restoration == nil || r.s.config.Archives == nil:
		return r.noCommand()
	case !r.s.View().Replicates():
		return route{refusal: r.s.View().Require(m.Form())}
	}
	return route{archives: true}
}

func (r router) VisitBegin(*statement.Begin) route { return route{decision: begin} }

func (r router) VisitCommit(*statement.Commit) route { return route{origin: commit{r.s}} }

func (r router) VisitRevert(*statement.Revert) route                       { return route{decision: r.s.revert} }
func (r router) VisitAttachTransaction(*statement.AttachTransaction) route { return r.noCommand() }

func (r router) VisitCreateDomain(*statement.CreateDomain) route { return route{origin: ordinary{r.s}} }

func (r router) VisitDropDomain(*statement.DropDomain) route { return route{origin: ordinary{r.s}} }

func (r router) VisitCreateUser(m *statement.CreateUser) route {
	return administer(r.s, m, (*access.Administration).CreateUser)
}

func (r router) VisitAlterUser(m *statement.AlterUser) route {
	return administer(r.s, m, (*access.Administration).AlterUser)
}

func (r router) VisitDropUser(m *statement.DropUser) route {
	return administer(r.s, m, (*access.Administration).DropUser)
}

func (r router) VisitGrantRight(m *statement.GrantRight) route {
	return administer(r.s, m, (*access.Administration).Grant)
}

func (r router) VisitRevokeRight(m *statement.RevokeRight) route {
	return administer(r.s, m, (*access.Administration).Revoke)
}

func (r router) VisitCreateToken(m *statement.CreateToken) route {
	return administer(r.s, m, (*access.Administration).CreateToken)
}

func (r router) VisitDropToken(m *statement.DropToken) route {
	return administer(r.s, m, (*access.Administration).DropToken)
}

func (r router) VisitCordonNode(m *statement.CordonNode) route {
	return r.s.cordon(m.Node, true)
}

func (r router) VisitUncordonNode(m *statement.UncordonNode) route {
	return r.s.cordon(m.Node, false)
}

func (r router) VisitDrainNode(m *statement.DrainNode) route {
	return r.s.drainNode(m)
}

func (r router) VisitRebalance(m *statement.Rebalance) route { return r.s.rebalance(m) }

func (r router) VisitDropNode(m *statement.DropNode) route {
	return r.s.dropNode(r.e, m)
}

func (r router) VisitRelocate(m *statement.Relocate) route {
	if err := r.s.View().RequireReplication(m.Form()); err != nil {
		return route{refusal: err}
	}
	return route{origin: relocation{ordinary{r.s}}}
}
