package client

import (
	"context"
	"errors"
	"strings"

	"github.com/google/uuid"

	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// connected returns a live connection to which the session's transaction is attached, so that no
// command runs outside of it by accident.
func (t *tries) connected(ctx context.Context) (*connection, error) {
	c := t.client
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.life, cancel)()
	restored, err := c.restore(ctx, t)
	if c.life.Err() != nil {
		return nil, &failure.SessionClosed{}
	}
	return restored, err
}

// restore opens a connection and attaches the transaction, as far as that is needed.
func (c *Client) restore(ctx context.Context, t *tries) (*connection, error) {
	select {
	case c.connecting <- struct{}{}:
		defer func() { <-c.connecting }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if err := c.life.Err(); err != nil {
		return nil, err
	}
	select {
	case <-c.connection.done:
		if err := c.reconnect(ctx); err != nil {
			return nil, err
		}
	default:
	}
	if !c.connection.attached.Swap(true) {
		if err := c.attach(ctx, c.connection, t); err != nil {
			c.connection.attached.Store(false)
			return nil, err
		}
	}
	return c.connection, nil
}

// reconnect replaces a connection that has ended. The caller holds the token of c.connecting.
func (c *Client) reconnect(ctx context.Context) error {
	c.connection.shut()
	fresh, err := c.connectAny(ctx, &c.config, c.release, "", c.connection.welcome.Session)
	if err != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.address = "" // A redirect target that does not answer is forgotten.
		return err
	}
	c.use(fresh)
	return nil
}

// attach binds the session's transaction to a connection. One that has ended is bound too: the next
// command then gets its retained result, or hears of the end.
func (c *Client) attach(ctx context.Context, over *connection, t *tries) error {
	c.mu.Lock()
	id := c.transaction.ID
	c.mu.Unlock()
	if id == "" {
		return nil
	}
	reference, err := uuid.NewV7()
	if err != nil {
		return err
	}
	text := "ATTACH TRANSACTION '" + strings.ReplaceAll(id, "'", "") + "';"
	result, err := over.command(ctx, &wire.Execute{Reference: reference.String(), Text: text, Domain: c.Domain()})
	if err != nil {
		return err
	}
	if result.Transaction == nil || result.Transaction.ID != id {
		ended := errors.Is(result.Err(), failure.CodeTransactionTerminal) || errors.Is(result.Err(), failure.CodeStepFailed)
		if ended && result.Transaction != nil {
			return nil // An abandoned request has ended it and begun the next one; its repeat says so.
		}
		t.follow(over, result)
		return result.Err()
	}
	if !live(result.Transaction) {
		// The caller may have selected another domain since the end.
		result.Selection = nil
	}
	c.adopt(result)
	return nil
}

// follow makes the next connection go to the leader, when a result names its address.
func (c *Client) follow(from *connection, result *Result) {
	if result.Redirect == nil || result.Redirect.Endpoint == "" {
		return
	}
	c.mu.Lock()
	c.address = result.Redirect.Endpoint
	c.learn(c.address)
	c.mu.Unlock()
	from.shut()
}

// report returns an error that is on its way to the caller. The client leaves its transaction when
// the error tells that the session has lost it.
func (c *Client) report(err error) error {
	for _, lost := range []failure.Code{
		failure.CodeUnknownTransaction, failure.CodeTransactionNotOwner, failure.CodeTransactionTerminal, failure.CodeTransactionTakenOver,
	} {
		if errors.Is(err, lost) {
			c.adopt(&Result{})
		}
	}
	return err
}
