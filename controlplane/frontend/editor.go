package frontend

import (
	"context"

	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/generated/statement"
)

// Edit implements session.Conversation.
func (c *conversation) Edit(context.Context, string, string) (wire.Edited, error) {
	return wire.Edited{}, &failure.NotExecutable{Form: "Edit"}
}

// Plan implements session.Conversation.
func (c *conversation) Plan(context.Context, string, string) (wire.Result, error) {
	return wire.Result{}, &failure.NotExecutable{Form: "Plan"}
}

func (immediate) VisitShowGraph(s *statement.ShowGraph) answer     { return misrouted(s) }
func (immediate) VisitShowTraffic(s *statement.ShowTraffic) answer { return misrouted(s) }
func (immediate) VisitShowErrors(s *statement.ShowErrors) answer   { return misrouted(s) }
