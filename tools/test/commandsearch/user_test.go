package commandsearch

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"nervix/controlplane/client"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// user works in one domain, one request at a time.
type user struct {
	*run
	number        int
	domain        string
	dice, network *dice
	client        *client.Client
	marks         int
	// in is the transaction that the user believes to be in. It follows what the user asked and was told, and not
	// what the client or the server remembers.
	in string
	// steady is when the last statement succeeded. It is nil once the client has had a reason to attach again.
	steady atomic.Pointer[time.Time]
}

func (r *run) newUser(number int, domain string) *user {
	u := &user{run: r, number: number, domain: domain, dice: r.dice.fork(), network: r.dice.fork()}
	u.client = must(client.Dial(r.t.Context(), client.Config{
		Address: r.machine.Settings.GRPCListen, Dial: u.dial, User: superuser, Domain: domain,
		Retry: client.Retry{Attempts: pick(u.dice, 2, 8), Initial: pick(u.dice, time.Millisecond, 20*time.Millisecond)},
	}))
	return u
}

func (u *user) say(format string, args ...any) {
	u.run.say("user %d %s", u.number, fmt.Sprintf(format, args...))
}

func (u *user) work() {
	for i := 0; i < requestsPerUser && !u.t.Failed(); i++ {
		time.Sleep(u.dice.upTo(pick(u.dice, 0, 10*time.Millisecond, 200*time.Millisecond)))
		if i > requestsPerUser/2 && u.dice.oneIn(25) {
			time.Sleep(pick(u.dice, idleTimeout, 2*idleTimeout, retention+2*idleTimeout, 3*retention))
		}
		u.act()
	}
	u.within(u.dice.upTo(50*time.Millisecond), u.client.Close)
}

func (u *user) act() {
	end := pick(u.dice, commit, commit, commit, revert)
	switch throw := u.dice.below(20); {
	case throw < 3:
		u.repeat()
	case throw == 3:
		pick(u.dice, u.conflict, u.mistype, u.complete)()
	case throw == 4:
		// Whether these are allowed depends on the session.
		u.send(pick(u.dice, []statement{begin}, []statement{end}, []statement{u.newDomain()},
			[]statement{u.change(), u.change()}, []statement{end, u.change()}, []statement{end, begin, u.change()})...)
	case throw < 12:
		u.send(u.change())
	case u.in != "":
		u.send(pick(u.dice, []statement{end}, []statement{u.change(), end}, []statement{u.change(), u.change()})...)
	case throw < 14:
		u.attach()
	default:
		u.send([]statement{begin, u.change(), u.change(), end}[:pick(u.dice, 1, 2, 4)]...)
	}
}

// send asks something new and enters its outcome into the ledger.
func (u *user) send(statements ...statement) {
	q := &request{statements: statements}
	if u.dice.oneIn(3) {
		q.reference = referenceAhead(pick(u.dice, 0, 4*time.Minute))
	}
	u.settle(q)
	u.checkTakeover(q)
	for i, s := range q.succeeded() {
		u.accept(q, i, s)
	}
	if q.err != nil {
		u.refused(q)
	} else if u.in == "" && q.result.Quiesce >= wire.QuiesceDynamic {
		u.reach(q.result.Quiesce.String())
	}
	// A refusal before admission is not retained, so its repeat is a new command.
	if _, retained := u.node.Load().state.View().Execution(q.reference); q.err == nil || retained {
		u.ledger.remember(u.domain, q)
	}
}

// checkTakeover fails when a statement got into a transaction that another user had attached since the last one.
func (u *user) checkTakeover(q *request) {
	since := u.steady.Swap(nil)
	if q.err != nil {
		return
	}
	if first := q.statements[0]; since != nil && u.in != "" && first != begin && !first.immediate && u.ledger.takenBetween(u.in, *since, q.sent) {
		u.fail("takeover: user %d was not told that it lost %s", u.number, u.in)
	}
	u.steady.Store(new(time.Now()))
}

// accept notes a statement that was answered OK.
func (u *user) accept(q *request, i int, s statement) {
	if s == begin {
		u.in = state.Derive(q.part(i), "transaction")
		u.say("is in %s", u.in)
		u.ledger.begin(u.domain, u.in)
	}
	q.transactions = append(q.transactions, u.in)
	switch {
	case s == begin:
	case u.in == "" && (s == commit || s == revert || len(q.statements) > 1):
		u.fail("transaction: %s succeeded outside of any", s.text)
	case s == commit || s == revert:
		u.ledger.end(u.in, ends[s])
		u.in = ""
	case u.in == "" || s.immediate:
		u.ledger.apply(s)
	default:
		u.ledger.queue(u.in, q.part(i), s)
	}
	if i > 0 {
		u.reach("several statements")
	}
}

// refused judges the failure of a new request.
func (u *user) refused(q *request) {
	q.transactions = append(q.transactions, u.in)
	switch {
	case q.failedWith(failure.ClassReferenceConflict, failure.ClassReferenceExpired, failure.ClassInternal, failure.ClassSyntax):
		u.fail("outcome: %s does not deserve: %v", q.text(), q.err)
	case q.failedWith(failure.CodeNoTransaction) && u.in != "":
		u.fail("transaction: user %d left %s without being told", u.number, u.in)
	case q.failedWith(failure.CodeStepFailed):
		u.ledger.end(u.in, failed)
		u.in = ""
	case q.failedWith(failure.ClassTimeout):
		u.reach("pause timed out")
	case q.failedWith(failure.CodeTransactionTakenOver):
		if u.reach("taken over"); !u.ledger.shared(u.in) {
			u.fail("takeover: nobody but user %d has asked for %s", u.number, u.in)
		}
		u.in = ""
	case q.failedWith(failure.CodeTransactionTerminal, failure.CodeTransactionCommitting):
		u.follow(q)
	}
	u.forgotten(q)
}

// forgotten reports whether the user was told that the server no longer knows its transaction.
func (u *user) forgotten(q *request) bool {
	if !q.failedWith(failure.CodeUnknownTransaction) {
		return false
	}
	u.reach("transaction forgotten")
	u.follow(q)
	return true
}

// follow takes the transaction that a result names.
func (u *user) follow(q *request) {
	if u.in = ""; q.result.Transaction != nil {
		u.in = q.result.Transaction.ID
	}
}

// attach takes a recent transaction, which may have ended or be in use.
func (u *user) attach() {
	if id := u.ledger.recent(u.dice, u.domain); id != "" {
		u.ledger.share(id)
		q := &request{statements: []statement{{text: "ATTACH TRANSACTION '" + id + "';"}}}
		u.steady.Store(nil)
		if u.settle(q); q.err == nil {
			u.ledger.take(id, q.sent)
		}
		if u.follow(q); q.err == nil && u.in != id {
			u.fail("transaction: attaching %s led to %q", id, u.in)
		}
	}
}

// repeat sends an earlier request of any user again. A repeated BEGIN attaches, so it is sent outside of transactions.
func (u *user) repeat() {
	first := u.ledger.earlier(u.dice, u.domain)
	if first == nil {
		return
	}
	begins := slices.Contains(first.statements, begin)
	if begins && u.in != "" {
		return
	}
	if begins {
		u.steady.Store(nil)
		u.ledger.share(first.transactions...)
	}
	again := &request{statements: first.statements, reference: first.reference}
	switch u.settle(again); {
	case u.forgotten(again), u.expired(first, again):
	case !slices.Equal(first.result.Lines, again.result.Lines) || fmt.Sprint(first.err) != fmt.Sprint(again.err):
		u.fail("repeat: %s was answered %q, %v", first.text(), first.result.Lines, first.err)
	case first.err != nil:
		u.reach("repeat of a failure")
	case u.in != "":
		u.reach("repeat beside a transaction")
	default:
		u.reach("repeat")
	}
	ended := slices.Contains(first.statements, commit) || slices.Contains(first.statements, revert)
	if begins || ended && slices.Contains(first.transactions, u.in) {
		u.follow(again)
	}
}

// expired reports whether a reference was refused as too old, and may be.
func (u *user) expired(first, again *request) bool {
	expired := again.failedWith(failure.ClassReferenceExpired) && time.Since(first.sent) >= retention
	if expired {
		u.reach("reference expired")
	}
	return expired
}

// conflict sends a new statement under a used reference.
func (u *user) conflict() {
	first := u.ledger.earlier(u.dice, u.domain)
	if first == nil {
		return
	}
	other := &request{reference: first.reference}
	for range first.statements {
		other.statements = append(other.statements, u.newSchema())
	}
	switch u.settle(other); {
	case u.forgotten(other), u.expired(first, other):
	case other.failedWith(failure.ClassReferenceConflict):
		u.reach("conflict")
	default:
		u.fail("repeat: %s is no conflict with %s", other.text(), first.text())
	}
}

// mistype sends a request that must leave the session as it is.
func (u *user) mistype() {
	q := &request{statements: []statement{{text: "CREATE;"}}}
	u.settle(q)
	u.forgotten(q)
}

// complete asks as an editor does, which shows no errors.
func (u *user) complete() {
	u.say("completes")
	u.within(50*time.Millisecond, func(ctx context.Context) { _, _ = u.client.Complete(ctx, "DROP ", 5) })
}
