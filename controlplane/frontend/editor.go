package frontend

import (
	"context"

	"nervix/controlplane/access"
	"nervix/controlplane/apply"
	"nervix/controlplane/check"
	"nervix/controlplane/lsp"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/generated/statement"
)

// draftBytes bounds the text that a session edits or plans.
const draftBytes = 1 << 20

// Edit implements session.Conversation. It needs no right, because all that it tells comes from the sender's own text;
// only the resource versions are for readers of the domain.
func (c *conversation) Edit(ctx context.Context, message, domain string) (wire.Edited, error) {
	if err := c.valid(); err != nil {
		return wire.Edited{}, err
	}
	leave, err := c.server.checks.turn(ctx)
	if err != nil {
		return wire.Edited{}, err
	}
	defer leave()
	if c.editor == nil {
		c.editor = lsp.New(lsp.Options{Name: "nervix-server", Version: c.server.Version, OneDocument: draftBytes})
	}
	view := c.server.Commands.View()
	// A plan writes ON QUIESCE out, so the text may leave it open.
	judging := check.Options{DeriveQuiesce: true, Connectors: c.server.Checks}
	if _, err := view.Domain(domain); err == nil && c.mayRead(domain) {
		judging.Uploaded = view.Resources(domain)
		judging.Masked = !access.Holds(view, c.peer.User, statement.RightChange, domain)
	}
	c.editor.Judge(judging)
	var edited wire.Edited
	for _, answer := range c.editor.Handle([]byte(message)) {
		edited.Messages = append(edited.Messages, string(answer))
	}
	return edited, nil
}

// Plan implements session.Conversation. It compares with the domain as SHOW CREATE DOMAIN gives it to this user, so that
// no answer depends on a value that they may not see.
func (c *conversation) Plan(ctx context.Context, text, domain string) (wire.Result, error) {
	if err := c.valid(); err != nil {
		return wire.Result{}, err
	}
	if len(text) > draftBytes {
		return wire.Result{}, &failure.DraftTooLarge{Size: uint64(len(text)), Limit: draftBytes}
	}
	view, err := c.server.read(ctx)
	if err != nil {
		return wire.Result{}, err
	}
	leave, err := c.server.checks.turn(ctx)
	if err != nil {
		return wire.Result{}, err
	}
	defer leave()
	file, err := apply.Read(text, domain, nil)
	if err != nil {
		return wire.Result{}, err
	}
	if err := c.permit(file.Domain, &statement.ShowCreateDomain{Name: file.Domain}); err != nil {
		return wire.Result{}, err
	}
	present, err := c.present(view, file.Domain)
	if err != nil {
		return wire.Result{}, err
	}
	plan, err := apply.NewPlan(file, present)
	if err != nil {
		return wire.Result{}, err
	}
	var revision uint64
	var kept string
	if d, err := view.Domain(file.Domain); err == nil {
		revision, kept = d.Record.Revision, d.Record.Text
	}
	planned := plan.Document(revision)
	if access.Holds(view, c.peer.User, statement.RightChange, file.Domain) {
		plan.AddKeep(planned, kept)
	}
	encoded, err := encode(planned)
	return wire.Result{Document: encoded, Transaction: c.binding()}, err
}
