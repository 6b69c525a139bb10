package frontend

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"nervix/controlplane/command"
	"nervix/controlplane/inspect"
	"nervix/controlplane/lsp"
	"nervix/controlplane/registry/bounds"
	"nervix/controlplane/session"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/model"
	"nervix/generated/record"
	wire "nervix/generated/session"
	"nervix/generated/statement"
	"nervix/grammar"
)

// conversation serves one session.
type conversation struct {
	server *Server
	peer   session.Peer
	sink   *session.Sink

	mu            sync.Mutex
	subscriptions map[string]*subscription
	handles       map[*guard]struct{}
	// domain is the one that the client selected or named last.
	domain string

	// upload is the one that was begun and not ended; only commands touch it.
	upload *upload
	// restore and download are likewise.
	restore  *restore
	download *download
	// editor is nil until the first Edit; only inspections touch it.
	editor *lsp.Server
}

// closing bounds the revert of a transaction whose session closed cleanly.
const closing = 10 * time.Second

// Execute implements session.Conversation.
func (c *conversation) Execute(ctx context.Context, request session.Request, yield func()) (wire.Result, error) {
	if err := c.valid(); err != nil {
		return wire.Result{Transaction: c.binding()}, err
	}
	c.enter(request.Domain)
	parsed, err := c.server.parsers.parse(ctx, request.Text)
	if err == nil {
		err = withinBounds(ctx, parsed.Statements)
	}
	if err != nil {
		return wire.Result{Transaction: c.binding()}, err
	}
	switch {
	case len(parsed.Statements) == 0:
		return wire.Result{Transaction: c.binding()}, nil
	case ordered(parsed.Statements):
		return c.command(ctx, request, parsed.Statements, yield)
	case len(parsed.Statements) > 1:
		return wire.Result{Transaction: c.binding()}, c.mixed(parsed.Statements)
	}
	only := parsed.Statements[0]
	result, err := c.single(ctx, request, only)
	result.Transaction = c.binding()
	only.Spans.Resolve(err)
	return result, err
}

// Inspects implements session.Conversation. A text that would need a turn to be read is taken for a command.
func (*conversation) Inspects(text string) bool {
	if len(text) >= longText {
		return false
	}
	parsed, err := grammar.ParseBounded(text)
	if err != nil || len(parsed.Statements) != 1 {
		return false
	}
	_, describes := parsed.Statements[0].Statement.(*statement.DescribeTransaction)
	return describes
}

// withinBounds refuses a request with a number beyond its bound as one that does not parse: nothing of it runs.
func withinBounds(ctx context.Context, statements []grammar.Parsed) error {
	for _, parsed := range statements {
		if err := cmp.Or(ctx.Err(), bounds.Check(parsed.Statement)); err != nil {
			parsed.Spans.Resolve(err)
			return err
		}
	}
	return nil
}

// ordered reports whether all statements are ordered commands.
func ordered(statements []grammar.Parsed) bool {
	for _, parsed := range statements {
		if _, attaches := parsed.Statement.(*statement.AttachTransaction); attaches || !parsed.Statement.Class().IsOrdered() {
			return false
		}
	}
	return true
}

// mixed refuses a request that pairs an immediate statement with others.
func (c *conversation) mixed(statements []grammar.Parsed) error {
	list := make([]statement.Statement, len(statements))
	for i := range statements {
		list[i] = statements[i].Statement
	}
	if err := c.server.Commands.Guard(c.peer.Session, list...); err != nil {
		return err
	}
	for _, parsed := range statements {
		if !ordered([]grammar.Parsed{parsed}) {
			return &failure.NotAlone{Form: parsed.Statement.Form(), Place: failure.AtSpan(parsed.Start, parsed.End)}
		}
	}
	return &failure.ImplicitBatch{}
}

func (c *conversation) caller() command.Caller {
	return command.Caller{Session: c.peer.Session, User: c.peer.User, Credentials: c.peer.Revision, Address: c.peer.Address, Token: c.peer.Token}
}

// command runs ordered statements.
func (c *conversation) command(ctx context.Context, request session.Request, statements []grammar.Parsed, yield func()) (wire.Result, error) {
	items := make([]command.Item, len(statements))
	for i, parsed := range statements {
		items[i] = command.Item{Statement: parsed.Statement, Source: parsed.Source}
	}
	results, err := c.server.Commands.Batch(ctx, command.Request{
		Caller: c.caller(), Domain: request.Domain, Reference: request.Reference,
		ExpectedPosition: request.ExpectedPosition, ExpectedPreview: previewIn(request.ExpectedPreview), Yield: yield,
	}, items)
	result := joined(results)
	result.Quiesce = level(items, results)
	result.Transaction = c.binding()
	if err != nil && len(results) > 0 {
		statements[len(results)-1].Spans.Resolve(err)
	}
	return result, err
}

// joined puts the results of one request's statements together.
func joined(results []*command.Result) wire.Result {
	var whole wire.Result
	for _, one := range results {
		if one == nil {
			continue
		}
		whole.Lines = append(whole.Lines, one.Lines...)
		whole.Document = one.Document
		whole.AlreadyExisted = whole.AlreadyExisted || one.AlreadyExisted
		whole.ExpectedPreview, whole.CurrentPreview = previewOut(one.Expected), previewOut(one.Current)
	}
	return whole
}

// level returns the highest quiesce level of a request. What a COMMIT has executed takes the place of what
// its statements would have needed when they were queued (CP-418).
func level(items []command.Item, results []*command.Result) wire.Quiesce {
	var committed, others wire.Quiesce
	for i, one := range results {
		if one == nil || one.Level == nil {
			continue
		}
		if _, commits := items[i].Statement.(*statement.Commit); commits {
			committed, others = max(committed, levels[*one.Level]), wire.QuiesceNone
		} else {
			others = max(others, levels[*one.Level])
		}
	}
	return max(committed, others)
}

var levels = map[model.Level]wire.Quiesce{
	model.LevelDynamic: wire.QuiesceDynamic, model.LevelEntityPause: wire.QuiesceEntityPause, model.LevelDomainPause: wire.QuiesceDomainPause,
}

func previewIn(p *wire.PreviewIdentity) *record.Preview {
	if p == nil {
		return nil
	}
	return &record.Preview{Transaction: p.Transaction, Position: p.Position, Basis: p.Basis}
}

func previewOut(p *record.Preview) *wire.PreviewIdentity {
	if p == nil {
		return nil
	}
	return &wire.PreviewIdentity{Transaction: p.Transaction, Position: p.Position, Basis: p.Basis}
}

// states maps the states of transactions onto the wire.
var states = map[machine.TransactionState]wire.TransactionState{
	machine.TransactionStateOpen: wire.TransactionStateOpen, machine.TransactionStateCommitting: wire.TransactionStateCommitting,
	machine.TransactionStateCommitted: wire.TransactionStateCommitted, machine.TransactionStateFailed: wire.TransactionStateFailed,
	machine.TransactionStateReverted: wire.TransactionStateReverted, machine.TransactionStateExpired: wire.TransactionStateExpired,
}

// binding returns the transaction that the session works in.
func (c *conversation) binding() *wire.TransactionStatus {
	b := c.server.Commands.Attachment(c.peer.Session)
	if b == nil {
		return nil
	}
	return &wire.TransactionStatus{ID: b.ID, Domain: b.Domain, State: states[b.State], Pending: b.Pending, Preview: previewOut(b.Preview)}
}

// working returns the session's transaction unless it has ended or was taken over.
func (c *conversation) working() *command.Attachment {
	if a := c.server.Commands.Attachment(c.peer.Session); a != nil && !a.State.Terminal() && !a.Displaced {
		return a
	}
	return nil
}

// single runs a statement that stands alone in its request.
func (c *conversation) single(ctx context.Context, request session.Request, parsed grammar.Parsed) (wire.Result, error) {
	if attach, attaches := parsed.Statement.(*statement.AttachTransaction); attaches {
		return c.attach(ctx, attach)
	}
	if err := c.server.Commands.Guard(c.peer.Session, parsed.Statement); err != nil {
		return wire.Result{}, err
	}
	show, shows := parsed.Statement.(*statement.ShowCreateDomain)
	if (parsed.Statement.NeedsDomain() || shows && show.Name == "") && request.Domain == "" {
		return wire.Result{}, &failure.NoSelectedDomain{}
	}
	c.server.catchUp(ctx)
	if err := c.permit(request.Domain, parsed.Statement); err != nil {
		return wire.Result{}, err
	}
	a := statement.VisitClass(parsed.Statement, immediate{ctx, c, request.Domain})
	if parsed.Statement.Class() == statement.ClassRead {
		// On a node that was behind, catching up for the read may have brought the loss of the right.
		if err := c.permit(request.Domain, parsed.Statement); err != nil {
			return wire.Result{}, err
		}
	}
	return a.result, a.err
}

// attach binds a transaction; the session adopts its domain (CP-053).
func (c *conversation) attach(ctx context.Context, attach *statement.AttachTransaction) (wire.Result, error) {
	attached, err := c.server.Commands.Attach(ctx, c.caller(), attach.Transaction)
	if err != nil {
		return wire.Result{}, err
	}
	result := joined([]*command.Result{attached})
	if attached.Level != nil {
		result.Quiesce = levels[*attached.Level]
	}
	if attached.Transaction != nil {
		c.enter(attached.Transaction.Domain)
		result.Selection = &wire.DomainSelection{Domain: attached.Transaction.Domain}
	}
	return result, nil
}

// SelectDomain implements session.Conversation.
func (c *conversation) SelectDomain(ctx context.Context, domain string) (wire.Result, error) {
	result := wire.Result{Transaction: c.binding()}
	if b := c.working(); b != nil && b.Domain != domain {
		return result, &failure.TransactionWrongDomain{Domain: b.Domain}
	}
	view, err := c.server.read(ctx)
	if err != nil {
		return result, err
	}
	if _, err := view.Domain(domain); err != nil {
		return result, err
	}
	if err := c.permit(domain, &statement.UseDomain{Name: domain}); err != nil {
		return result, err
	}
	c.enter(domain)
	result.Lines = []string{"using domain '" + domain + "'"}
	result.Selection = &wire.DomainSelection{Domain: domain}
	return result, nil
}

// ListDomains implements session.Conversation.
func (c *conversation) ListDomains(ctx context.Context) ([]wire.Domain, error) {
	if err := cmp.Or(c.valid(), c.server.Commands.Guard(c.peer.Session, &statement.ListDomains{})); err != nil {
		return nil, err
	}
	view, err := c.server.read(ctx)
	if err := cmp.Or(err, c.valid()); err != nil {
		return nil, err
	}
	var list []wire.Domain
	for _, d := range view.Domains() {
		list = append(list, wire.Domain{Name: d.Record.Name, Status: inspect.DomainStatus(view, d.Record), Pace: inspect.Pace(d.Record)})
	}
	return list, nil
}

// Closed implements session.Conversation.
func (c *conversation) Closed(clean bool) {
	c.server.Notices.remove(c)
	c.giveUp()
	c.mu.Lock()
	open := c.subscriptions
	c.subscriptions = nil
	c.mu.Unlock()
	for _, s := range open {
		s.end()
	}
	ctx, cancel := context.WithTimeout(context.Background(), closing)
	defer cancel()
	if err := c.server.Commands.Closed(ctx, c.peer.Session, clean); err != nil && !errors.Is(err, context.Canceled) {
		c.server.Notices.log.Warn("the open transaction of a closed session stays", "user", c.peer.User, "error", err)
	}
}
