package replica

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/store/nodestate"
)

// lines is a log that keeps the attributes of each line as they were given.
type lines struct {
	slog.Handler
	mu  sync.Mutex
	all []map[string]any
}

// listen must come before the process has anything to log.
func (p *process) listen() *lines {
	l := &lines{Handler: slog.DiscardHandler}
	p.config.Logger = slog.New(l)
	return l
}

func (*lines) Enabled(context.Context, slog.Level) bool { return true }

func (l *lines) Handle(_ context.Context, r slog.Record) error {
	line := map[string]any{}
	r.Attrs(func(a slog.Attr) bool {
		line[a.Key] = a.Value.Any()
		return true
	})
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = append(l.all, line)
	return nil
}

func (l *lines) take() (all []map[string]any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	all, l.all = l.all, nil
	return all
}

// requireCause requires one line, which tells why the place waits for node b. It returns the error of that.
func (l *lines) requireCause(w *world, code failure.Code) error {
	w.Helper()
	all := l.take()
	require.Len(w, all, 1)
	require.Equal(w, []any{place.String(), "b", string(code)}, []any{all[0]["state"], all[0]["node"], all[0]["code"]})
	cause := all[0]["error"].(error)
	require.ErrorIs(w, cause, code)
	return cause
}

func TestTheLogTellsWhyAWriteWaits(t *testing.T) {
	calm(t, func(w *world, a, _, _ *process) {
		log := a.listen()
		w.create("a", "b")
		r := a.succeed()
		w.Cut("a", "b")
		w.tasks.Go(func() { _ = r.Write(a.life, writeOf(true, 1)) })
		time.Sleep(15 * time.Second)
		require.NotErrorIs(w, log.requireCause(w, failure.CodeExchangeTimeout), failure.CodePeerUnreachable)

		for _, cause := range []failure.Failure{&failure.InterconnectFull{Node: "b"}, &failure.ExchangeMalformed{}} {
			r.explain(w.Context(), "b", cause)
			r.explain(w.Context(), "b", cause)
			require.Equal(w, cause, log.requireCause(w, cause.Code()))
		}
	})
}

func TestTheLogTellsWhyASuccessionWaits(t *testing.T) {
	calm(t, func(w *world, _, b, c *process) {
		log := c.listen()
		w.create("b")
		b.succeed()
		w.kill("b")
		<-b.ended
		w.schedule("c")
		c.begin()
		time.Sleep(time.Minute)
		require.ErrorIs(w, log.requireCause(w, failure.CodeExchangeTimeout), failure.CodePeerUnreachable)
	})
}

func TestTheLogHasTheLengthOfAPieceAndNothingOfItsContent(t *testing.T) {
	calm(t, func(w *world, a, b, _ *process) {
		log := b.listen()
		w.create("a", "b")
		r := a.succeed()
		log.take()
		require.NoError(w, r.Write(w.soon(), nodestate.Write{Whole: true, Sections: []message.Chunk{sectionOf([]byte("secret"))}}))
		at, _ := b.at()
		require.Equal(w, fmt.Sprintf("[map[bytes:14 reign:%d state:%s write:%d]]", at.Reign, place, at.Write), fmt.Sprint(log.take()))
	})
}

// The owner has not heard that its replica was replaced.
func TestARejectedWriteGoesToTheNodeThatTheLogNamesNext(t *testing.T) {
	calm(t, func(w *world, a, b, c *process) {
		log := a.listen()
		w.create("a", "b")
		r := a.succeed()
		w.deafen("a")
		w.commit(func(c *Copies) bool {
			c.Replicas, c.Holders = []string{"c"}, []string{"a"}
			return true
		})
		require.NoError(w, b.log.Admit(b.life))
		written := make(chan error)
		go func() { written <- r.Write(w.soon(), writeOf(true, 1)) }()
		time.Sleep(patience)
		require.ErrorContains(w, log.requireCause(w, failure.CodeRemoteRejected), place.String())
		w.heal("a")
		require.NoError(w, <-written)
		require.Equal(w, []uint64{1}, c.rows())
	})
}
