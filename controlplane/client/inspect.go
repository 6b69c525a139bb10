package client

import (
	"context"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// SelectDomain selects a domain for the requests that follow: the USE statement. The selection
// changes only when the result is completed.
func (c *Client) SelectDomain(ctx context.Context, domain string) (*Result, error) {
	report, err := c.inspect(ctx, &wire.SelectDomain{Domain: domain})
	if err != nil {
		return nil, c.report(err)
	}
	result, ok := report.(*wire.Result)
	if !ok {
		return nil, &failure.UnexpectedFrame{Frame: "answer of SelectDomain"}
	}
	if result.Selection != nil {
		domain = result.Selection.Domain
	}
	if result.Disposition == wire.DispositionCompleted {
		c.mu.Lock()
		c.domain = domain
		c.mu.Unlock()
	}
	return &Result{Result: *result}, nil
}

// ListDomains lists the domains: the LIST DOMAINS statement. A failed request is a *RemoteError.
func (c *Client) ListDomains(ctx context.Context) ([]wire.Domain, error) {
	report, err := c.inspect(ctx, &wire.ListDomains{})
	if err != nil {
		return nil, c.report(err)
	}
	if domains, ok := report.(*wire.Domains); ok {
		return domains.Domains, nil
	}
	return nil, c.report(refusal(report, "answer of ListDomains"))
}

// Complete asks what may follow at a byte offset of NSPL text. A failed request is a
// *RemoteError.
func (c *Client) Complete(ctx context.Context, text string, cursor int) (*wire.Completions, error) {
	report, err := c.inspect(ctx, &wire.Complete{Text: text, Cursor: uint32(max(0, cursor)), Domain: c.Domain()})
	if err != nil {
		return nil, err
	}
	if completions, ok := report.(*wire.Completions); ok {
		return completions, nil
	}
	return nil, refusal(report, "answer of Complete")
}

// Edit gives the language server of the session one message, and returns those that answer it. A new connection has
// a new server, which must be initialized. A failed request is a *RemoteError.
func (c *Client) Edit(ctx context.Context, message string) ([]string, error) {
	report, err := c.inspect(ctx, &wire.Edit{Message: message, Domain: c.Domain()})
	if err != nil {
		return nil, c.report(err)
	}
	if edited, ok := report.(*wire.Edited); ok {
		return edited.Messages, nil
	}
	return nil, c.report(refusal(report, "answer of Edit"))
}

// Plan asks what applying the text of a domain would do. The Document of a completed result is a document.Plan.
func (c *Client) Plan(ctx context.Context, text string) (*Result, error) {
	report, err := c.inspect(ctx, &wire.Plan{Text: text, Domain: c.Domain()})
	if err != nil {
		return nil, c.report(err)
	}
	if result, ok := report.(*wire.Result); ok {
		return &Result{Result: *result}, nil
	}
	return nil, &failure.UnexpectedFrame{Frame: "answer of Plan"}
}

// refusal explains an answer that does not hold what was asked for.
func refusal(report wire.Report, frame string) error {
	if result, ok := report.(*wire.Result); ok {
		if err := (&Result{Result: *result}).Err(); err != nil {
			return err
		}
	}
	return &failure.UnexpectedFrame{Frame: frame}
}

// inspect asks without effect, so that a lost connection or a node without a leader is simply tried again.
func (c *Client) inspect(ctx context.Context, action wire.Action) (wire.Report, error) {
	for tries := (tries{client: c}); ; {
		report, redirected, err := tries.inspect(ctx, action)
		if !redirected && !passing(err) || ctx.Err() != nil || tries.last() {
			return report, err
		}
		if err := tries.pause(ctx); err != nil {
			return nil, err
		}
	}
}

func (t *tries) inspect(ctx context.Context, action wire.Action) (_ wire.Report, redirected bool, _ error) {
	connection, err := t.connected(ctx)
	if err != nil {
		return nil, false, err
	}
	report, _, err := connection.ask(ctx, connection.inspections, action)
	if result, is := report.(*wire.Result); is && result.Disposition == wire.DispositionRedirect {
		t.follow(connection, &Result{Result: *result})
		return report, true, nil
	}
	return report, false, err
}
