package commandsearch

import (
	"context"
	"encoding/binary"
	"errors"
	"os"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"nervix/controlplane/client"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

// request is what a user asked, with its outcome.
type request struct {
	statements []statement
	// reference is empty until the client has minted it.
	reference string
	sent      time.Time
	// transactions holds, for each statement that ran, the transaction that it belongs to.
	transactions []string

	result wire.Result
	err    error
}

func (q *request) text() string {
	var texts []string
	for _, s := range q.statements {
		texts = append(texts, s.text)
	}
	return strings.Join(texts, " ")
}

// part returns the reference of one statement.
func (q *request) part(i int) string {
	if len(q.statements) == 1 {
		return q.reference
	}
	return state.Derive(q.reference, strconv.Itoa(i))
}

// succeeded returns the statements that were answered OK. Each has one line, apart from the level of a COMMIT.
func (q *request) succeeded() []statement {
	if q.err == nil {
		return q.statements
	}
	lines := slices.DeleteFunc(slices.Clone(q.result.Lines), func(line string) bool { return strings.HasPrefix(line, "quiesce level") })
	return q.statements[:len(lines)]
}

func (q *request) failedWith(targets ...error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(q.err, target) })
}

// referenceAhead mints a reference as a client whose clock is ahead would.
func referenceAhead(by time.Duration) string {
	id := must(uuid.NewV7())
	copy(id[:6], binary.BigEndian.AppendUint64(nil, uint64(time.Now().Add(by).UnixMilli()))[2:])
	return id.String()
}

// settle repeats a request under its reference until it has an outcome.
func (u *user) settle(q *request) {
	u.say("asks %s %s", q.text(), q.reference)
	for q.sent = time.Now(); ; time.Sleep(u.dice.upTo(pick(u.dice, 0, 200*time.Millisecond))) {
		u.call(q)
		u.say("hears %q, error: %v [%s]", q.result.Lines, q.err, q.reference)
		// The loss of its transaction is the end of a request: a repeat would run outside of it.
		if !q.failedWith(failure.ClassOutcomeUnknown) || q.failedWith(failure.CodeUnknownTransaction) {
			return
		}
		if q.failedWith(failure.CodeTransactionTerminal) {
			u.fail("outcome: the end of the transaction hides that of %s", q.text())
		}
		u.steady.Store(nil)
		if u.reach("caller repeats"); time.Since(q.sent) > patience {
			u.fail("outcome: none for %s", q.text())
			return
		}
	}
}

// call runs a request once, sometimes with too little time.
func (u *user) call(q *request) {
	command, limit := client.Command{Text: q.text(), Reference: q.reference}, patience
	switch u.dice.below(12) {
	case 0:
		command.Wait = u.dice.upTo(20 * time.Millisecond)
	case 1:
		limit = u.dice.upTo(20 * time.Millisecond)
	case 2, 3:
		if u.in == "" && len(q.statements) == 1 && q.statements[0].adds != 0 {
			defer u.lookElsewhere()()
		}
	}
	u.within(limit, func(ctx context.Context) {
		result, err := u.client.Run(ctx, command)
		var lost *failure.TransportLost
		var applying *failure.StillApplying
		switch q.result, q.err = (wire.Result{}), err; {
		case err == nil:
			q.reference, q.result, q.err = result.Reference, result.Result, result.Err()
		case errors.As(err, &lost):
			q.reference = lost.Reference
		case errors.As(err, &applying):
			q.reference = applying.Reference
		}
	})
}

// within checks that a call keeps its deadline.
func (u *user) within(limit time.Duration, call func(context.Context)) {
	ctx, cancel := context.WithTimeout(u.t.Context(), limit)
	defer cancel()
	// A call that hangs seldom does so twice, so its goroutines are shown at once.
	defer time.AfterFunc(patience-time.Second, func() { _ = pprof.Lookup("goroutine").WriteTo(os.Stdout, 1) }).Stop()
	began := time.Now()
	if call(ctx); time.Since(began) > limit {
		u.fail("deadline: a call with %v took %v", limit, time.Since(began))
	}
}

// lookElsewhere selects the other domain while a request is on its way. The returned function undoes that.
func (u *user) lookElsewhere() (back func()) {
	choose := func(domain string) {
		// Client.Domain tells whether it worked.
		u.within(50*time.Millisecond, func(ctx context.Context) { _, _ = u.client.SelectDomain(ctx, domain) })
	}
	var looking sync.WaitGroup
	looking.Go(func() {
		time.Sleep(time.Millisecond)
		choose(domains[1-slices.Index(domains, u.domain)])
	})
	return func() {
		for looking.Wait(); u.client.Domain() != u.domain; time.Sleep(10 * time.Millisecond) {
			choose(u.domain)
		}
	}
}
