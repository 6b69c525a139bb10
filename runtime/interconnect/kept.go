package interconnect

import (
	"time"

	"nervix/generated/operation"
)

// KeptStream carries the deliveries of one sender to one node while they follow each other within operation.KeptIdle.
// The receiver keeps room for a body of operation.KeptBody, so such a body needs neither a new stream nor a grant.
//
// The price is doubt: a body that has left without a grant may have arrived, even if the node was gone by then. So the
// idle time is short. A sender with longer pauses would save little, and asks first.
//
// The zero value is ready, and one goroutine uses it. An idle stream closes by itself.
type KeptStream struct {
	x        *exchange // nil while none is kept
	idle     *time.Timer
	answered time.Time
}

// Close lets the next delivery ask before it sends its body.
func (k *KeptStream) Close() {
	if x := k.take(); x != nil {
		x.close()
	}
}

func (k *KeptStream) busy() bool { return k != nil && time.Since(k.answered) < operation.KeptIdle }

// take hands the stream to the caller; nil if there is none that can be used.
func (k *KeptStream) take() *exchange {
	if k == nil || k.x == nil {
		return nil
	}
	x := k.x
	if k.x = nil; k.idle.Stop() && k.busy() && x.ctx.Err() == nil && x.link.grants() {
		return x
	}
	x.close()
	return nil
}

// put takes a stream after an answer, and closes it unless the receiver has agreed to keep it.
func (k *KeptStream) put(x *exchange, agreed bool) {
	if k != nil {
		k.answered = time.Now()
	}
	if k == nil || !agreed || !x.keepable() {
		x.close()
		return
	}
	x.deadline.Stop()
	k.x, k.idle = x, time.AfterFunc(operation.KeptIdle, x.close)
}

// keepable reports whether a sender that never pauses would hold nobody up. Half of the streams and admissions stay for others,
// and a connection from before the raise must become idle to be replaced.
func (x *exchange) keepable() bool {
	quota := x.op.Quota
	return x.link.wide && x.pool.target.streams[quota].halfFree() && x.way.admitted[quota].halfFree()
}
