package replica

import (
	"context"
	"sync"
	"time"

	"github.com/stretchr/testify/assert"

	"nervix/generated/message"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// point is a moment at which a fault may strike.
type point string

const (
	nowhere point = ""

	ownerOnly     point = "a write is on the disk of the owner only"
	replicaOnly   point = "a write is on the disk of a replica only"
	betweenPieces point = "a write is between two pieces"
	unanswered    point = "a write is stored and unanswered"
	untold        point = "a write is confirmed and its source is not told"

	holdersUncommitted point = "the new replica has the chain and is no holder"
	holdersUnanswered  point = "the holders are committed and unanswered"
	holdersStale       point = "the holders arrive after the replica has changed back"
	unpurged           point = "a former holder has not purged"

	begun      point = "a reign has begun"
	fenced     point = "a holder is fenced"
	fetching   point = "a fetch is between two pieces"
	chosen     point = "a copy is chosen and not confirmed"
	loaded     point = "a copy is loaded"
	rewritten  point = "a loaded state is written whole"
	afterFence point = "a write of the former reign arrives after the fence"
	restarted  point = "an owner has restarted with an unconfirmed write"
	raised     point = "the release is raised and the owner is the only holder"
)

// trap stops the first goroutine that comes to a point.
type trap struct {
	point   point
	caught  chan *process
	release chan struct{}
}

func (w *world) visit(at point, p *process) {
	if t := w.trap.Load(); t != nil && t.point == at && w.trap.CompareAndSwap(t, nil) {
		t.caught <- p
		<-t.release
	}
}

// catch returns the process that comes to a point after a cause, and the function that lets it go on; nil if none comes.
func (w *world) catch(at point, cause func()) (_ *process, release func()) {
	t := &trap{at, make(chan *process, 1), make(chan struct{})}
	release = sync.OnceFunc(func() { close(t.release) })
	w.trap.Store(t)
	cause()
	select {
	case p := <-t.caught:
		return p, release
	case <-time.After(5 * patience):
		w.trap.Store(nil)
		release()
		return nil, release
	}
}

func (p *process) onWrite(ctx context.Context, from interconnect.Peer, write *message.StateWrite) (*message.StateAnswer, error) {
	w, piece, ready := p.world, &write.Piece, false
	for _, r := range w.node(from.Node).open() {
		ready = r.Standing().Ready
	}
	before, _ := p.at()
	fresh := ready && len(piece.Sections) > 0 && nodestate.Compare(before, piece.At) < 0
	switch {
	case p.log.Copies(place).Reign > piece.At.Reign:
		w.visit(afterFence, p)
	case piece.Offset > 0:
		w.visit(betweenPieces, p)
	case !ready:
		w.visit(chosen, p)
	case fresh:
		w.visit(ownerOnly, p)
	}
	if err := p.life.Err(); err != nil {
		return nil, err
	}
	reign := p.log.Copies(place).Reign
	answer, err := p.store(ctx, from, write)
	if err == nil && answer.Verdict == message.StateVerdictDone {
		assert.GreaterOrEqual(w, piece.At.Reign, reign, "invariant 4: node %s has stored a write of an earlier reign", p.name)
		if fresh && !piece.More {
			w.visit(replicaOnly, p)
			w.visit(unanswered, p)
		}
	}
	return answered(p, answer, err)
}

func (p *process) onPosition(ctx context.Context, from interconnect.Peer, q *message.StateQuestion) (*message.StateAnswer, error) {
	answer, err := p.position(ctx, from, q)
	if err == nil && answer.Verdict == message.StateVerdictDone {
		p.world.visit(fenced, p)
	}
	return answered(p, answer, err)
}

func (p *process) onFetch(ctx context.Context, from interconnect.Peer, q *message.StateQuestion) (*nodestate.Piece, error) {
	if q.Offset > 0 {
		p.world.visit(fetching, p)
	}
	piece, err := p.read(ctx, from, q)
	return answered(p, piece, err)
}

// answered takes the answer from a process that was killed.
func answered[T any](p *process, answer *T, err error) (*T, error) {
	if p.life.Err() != nil {
		return nil, p.life.Err()
	}
	return answer, err
}
