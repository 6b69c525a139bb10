package runner

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Runner runs requests one after the other; one goroutine may use it at a time.
type Runner struct {
	client  *client.Client
	printer *output.Printer
	// wait bounds the wait for one result; 0 is no bound.
	wait time.Duration

	// rows are the goroutines that show subscriptions; end stops them.
	rows    sync.WaitGroup
	reading context.Context
	end     context.CancelFunc
}

// New makes a runner over a client, which the caller closes afterwards.
func New(c *client.Client, printer *output.Printer, wait time.Duration) *Runner {
	reading, end := context.WithCancel(context.Background())
	return &Runner{client: c, printer: printer, wait: wait, reading: reading, end: end}
}

// Close ends the subscriptions' goroutines and waits for them.
func (c *Runner) Close() {
	c.end()
	c.rows.Wait()
}

// Request runs a text as one request, whatever it holds. The error is an *output.Problem, or that
// of the output.
func (c *Runner) Request(ctx context.Context, text string) error {
	return c.Statement(ctx, script.Statement{Text: text, Whole: text})
}

// Statement runs one statement of a longer text.
func (c *Runner) Statement(ctx context.Context, statement script.Statement) error {
	alone := sole(statement.Text)
	result, err := c.answer(ctx, statement.Text, alone)
	if err != nil {
		return output.Because(statement.Whole, err)
	}
	for _, subscription := range result.Subscriptions {
		c.rows.Go(func() { c.show(subscription) })
	}
	if result.Disposition != wire.DispositionCompleted {
		return output.Refused(statement.Whole, statement.Offset, result)
	}
	if describes(alone) {
		return c.printer.Description(result)
	}
	return c.printer.Result(result)
}

// sole returns the statement of a text; nil when the text has mistakes or another number of statements.
func sole(text string) statement.Statement {
	request, err := grammar.Parse(text)
	if err != nil || len(request.Statements) != 1 {
		return nil
	}
	return request.Statements[0].Statement
}

// describes reports whether a statement is answered with lines of properties.
func describes(s statement.Statement) bool {
	switch s := s.(type) {
	case *statement.DescribeDomain, *statement.DescribeResource:
		return true
	case *statement.DescribeModel:
		return s.Format != statement.FormatJson
	case *statement.DescribeTransaction:
		return s.Format != statement.FormatJson
	}
	return false
}

// answer asks the server. What only clients execute has requests of its
// own, or needs none; a text with mistakes is left to the server, which reports them all.
func (c *Runner) answer(ctx context.Context, text string, alone statement.Statement) (*client.Result, error) {
	if own, is := alone.(statement.ClientStatement); is {
		a := statement.VisitClientStatement(own, local{ctx, c})
		return a.result, a.err
	}
	result, err := c.client.Run(ctx, client.Command{Text: text, Wait: c.wait})
	if err == nil && errors.Is(result.Err(), failure.CodeSyntax) {
		// Only an older server rejects what this build parses. A session stays with such a leader after its first redirect.
		if _, mistake := grammar.Parse(text); mistake == nil {
			return nil, &failure.ReleasePending{Feature: "syntax that is newer than the server"}
		}
	}
	return result, err
}

// domains shows the domains as a result.
func (c *Runner) domains(ctx context.Context) (*client.Result, error) {
	domains, err := c.client.ListDomains(ctx)
	if err != nil {
		return nil, err
	}
	columns := []wire.Column{{Name: "domain", Type: "STRING"}, {Name: "status", Type: "STRING"}, {Name: "pace", Type: "STRING"}}
	result := &client.Result{}
	for _, domain := range domains {
		result.Lines = append(result.Lines, fmt.Sprintf("%s status=%s pace=%s", domain.Name, domain.Status, domain.Pace))
		for i, cell := range []string{domain.Name, domain.Status, domain.Pace} {
			columns[i].Cells = append(columns[i].Cells, cell)
		}
	}
	result.Table = &wire.Table{Rows: uint32(len(domains)), Columns: columns}
	return result, nil
}

// Subscribe opens a subscription that the caller reads. Its statement produces no output.
func (c *Runner) Subscribe(ctx context.Context, text string) (*client.Subscription, error) {
	result, err := c.client.Run(ctx, client.Command{Text: text, Wait: c.wait})
	switch {
	case err != nil:
		return nil, output.Because(text, err)
	case result.Disposition != wire.DispositionCompleted:
		return nil, output.Refused(text, 0, result)
	case len(result.Subscriptions) != 1:
		return nil, output.Because(text, errors.New("the server opened no subscription"))
	}
	return result.Subscriptions[0], nil
}

// show prints the rows of a subscription until it or the runner ends.
func (c *Runner) show(subscription *client.Subscription) {
	for rows, err := range c.client.Watch(c.reading, subscription, c.printer.Notice) {
		if err == nil {
			err = c.printer.Rows(subscription, rows, -1)
		}
		if err != nil && c.reading.Err() == nil {
			c.printer.Notice(wire.Notice{
				Severity: wire.SeverityInfo, UnixNanos: time.Now().UnixNano(),
				Code: "subscription_ended", Text: err.Error(), Domain: subscription.Domain,
			})
		}
		if err != nil {
			return
		}
	}
}
