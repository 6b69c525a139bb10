package client

import (
	"context"
	"sync"
	"time"

	"github.com/google/uuid"

	wire "nervix/generated/session"
)

// Client is a session that survives its connections. Its methods may be called concurrently;
// commands run in the order in which they are sent.
type Client struct {
	config Config
	// patient tells that the Config leaves the number of attempts open.
	patient bool
	// release is that whose contract its commands keep to.
	release int

	// connecting holds a token while a caller checks or replaces the connection. It is a channel so
	// that the others can stop waiting when their contexts end.
	connecting chan struct{}
	// life ends with Close, and with it any reconnection.
	life context.Context
	end  context.CancelFunc
	// handles counts the goroutines of producers and consumers. It grows only under mu, while the client lives.
	handles sync.WaitGroup

	mu sync.Mutex
	// connection changes under both mu and the token of connecting; either is enough to read it.
	connection *connection
	// address is tried first by the next connection; nodes are those that the servers of a cluster have named.
	address string
	nodes   []string
	// avoided are the nodes that were left because they knew of no leader, the latest one last.
	avoided []string
	domain  string
	// transaction is the session's transaction, or the zero value. It is cleared only by an answer
	// that a caller receives, so that no statement runs outside of it unnoticed.
	transaction wire.TransactionStatus
}

// Command is one request to run NSPL text.
type Command struct {
	// Text is NSPL text.
	Text string
	// Reference repeats an earlier command; empty mints a new reference.
	Reference string
	// ExpectedPreview and ExpectedPosition fence a COMMIT or an append.
	ExpectedPreview  *wire.PreviewIdentity
	ExpectedPosition *uint64
	// Wait bounds the wait at the server, where the command goes on; 0 is no bound.
	Wait time.Duration
}

// Dial connects and authenticates. A refusal is a *RemoteError, an unreachable server
// failure.ConnectFailed, a disagreement about TLS failure.TLSHandshakeFailed. None is tried again.
func Dial(ctx context.Context, config Config) (*Client, error) {
	patient := config.Retry.Attempts == 0
	config.complete()
	c := &Client{config: config, patient: patient, release: commandRelease, domain: config.Domain, connecting: make(chan struct{}, 1)}
	if err := c.dial(ctx); err != nil {
		return nil, err
	}
	return c, nil
}

func (c *Client) dial(ctx context.Context) error {
	connection, err := c.connectAny(ctx, &c.config, c.release, "", "")
	if err != nil {
		return err
	}
	c.use(connection)
	c.life, c.end = context.WithCancel(context.Background())
	return nil
}

// Welcome returns what the server said of itself when the present connection was opened.
func (c *Client) Welcome() wire.Welcome {
	c.mu.Lock()
	defer c.mu.Unlock()
	return *c.connection.welcome
}

// Domain is the selected domain, or empty.
func (c *Client) Domain() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.domain
}

// Transaction is the id of the session's transaction; empty for none, or one that is known to have ended.
func (c *Client) Transaction() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !live(&c.transaction) {
		return ""
	}
	return c.transaction.ID
}

func live(t *wire.TransactionStatus) bool {
	return t.State == wire.TransactionStateOpen || t.State == wire.TransactionStateCommitting
}

// Execute runs NSPL text; see Run.
func (c *Client) Execute(ctx context.Context, text string) (*Result, error) {
	return c.Run(ctx, Command{Text: text})
}

// Run runs a command under one reference, which it repeats while the outcome is uncertain, within
// the bounds of Retry. The error tells only that there is no result: the command may then still
// apply, and its reference, in the error's fields, recovers it. How the command ended is in the
// result; see Result.Err. Every try names the domain that was selected at the call.
//
// When another session has taken the transaction over, the result reports it, nothing is appended,
// and the client leaves the transaction (CP-052). Only that one call hears of it, so await each result
// in a transaction before sending the next statement. A client that reconnects before it has heard
// attaches again, and the other session is the displaced one.
func (c *Client) Run(ctx context.Context, command Command) (*Result, error) {
	repeat := command.Reference != ""
	if !repeat {
		reference, err := uuid.NewV7()
		if err != nil {
			return nil, err
		}
		command.Reference = reference.String()
	}
	request := &wire.Execute{
		Reference: command.Reference, Text: command.Text, Domain: c.Domain(),
		ExpectedPreview: command.ExpectedPreview, ExpectedPosition: command.ExpectedPosition,
		WaitMillis: millis(command.Wait),
	}
	return c.persist(ctx, command.Reference, repeat, func(over *connection) (*Result, error) { return c.command(ctx, over, request) })
}

// command sends one command and takes over what its result says of the session.
func (c *Client) command(ctx context.Context, over *connection, action wire.Action) (*Result, error) {
	result, err := over.command(ctx, action)
	if err != nil || result.detached() {
		// A missed answer may have ended the binding.
		over.attached.Store(false)
	} else if result.Disposition != wire.DispositionRedirect {
		c.adopt(result)
	}
	return result, err
}

// millis rounds up, so that a bound never becomes none.
func millis(wait time.Duration) uint64 {
	if wait <= 0 {
		return 0
	}
	return uint64((wait + time.Millisecond - 1) / time.Millisecond)
}

// adopt takes over what the result of a command says of the session.
func (c *Client) adopt(result *Result) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if result.Selection != nil {
		c.domain = result.Selection.Domain
	}
	c.transaction = wire.TransactionStatus{}
	if result.Transaction != nil {
		c.transaction = *result.Transaction
	}
}

// Close ends the session cleanly, waits for the server's Bye as long as the context allows, and
// for every goroutine of the client. Requests in flight end as lost, and handles end. Closing again does nothing.
func (c *Client) Close(ctx context.Context) {
	c.mu.Lock()
	closed := c.life.Err() != nil
	c.end()
	c.mu.Unlock()
	if closed {
		return
	}
	c.handles.Wait()
	// A reconnection ends with c.life, so the token is free at once.
	c.connecting <- struct{}{}
	defer func() { <-c.connecting }()
	ctx, cancel := context.WithTimeout(ctx, farewell)
	defer cancel()
	if c.connection.send(&wire.Request{Action: &wire.Close{}}) == nil {
		select {
		case <-c.connection.done:
		case <-ctx.Done():
		}
	}
	c.connection.shut()
}
