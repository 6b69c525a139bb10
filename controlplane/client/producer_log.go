package client

import (
	"errors"
	"time"

	wire "nervix/generated/session"
)

// producerLog is what a producer knows of its log. The lock of the handle guards it.
type producerLog struct {
	// next is the offset of the next row.
	next uint64
	// broken is set once a batch was given up, and hole is then the first offset of those. State would ignore its rows for
	// ever if the log went on behind it.
	broken error
	hole   uint64
	// backoff is nil unless the producer waits after a failed batch.
	backoff  *time.Timer
	onRepeat func(error)
}

// Offset returns that of the first row of its log that is not Completed. A later producer of the log may begin there,
// or anywhere before. It is 0 without a log.
func (p *Producer) Offset() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lowest()
}

func (p *Producer) lowest() uint64 {
	if p.log == nil {
		return 0
	}
	lowest := p.log.next
	if len(p.queue) > 0 {
		lowest = p.queue[0].offset
	}
	if p.log.broken != nil {
		return min(lowest, p.log.hole)
	}
	return lowest
}

// extend returns the offset of further rows.
func (l *producerLog) extend(rows uint64) (uint64, error) {
	if l.broken != nil {
		return 0, l.broken
	}
	l.next += rows
	return l.next - rows, nil
}

// giveUp takes the refusal of the last try of a batch, and returns the outcome of all its tries.
func (l *producerLog) giveUp(b *Pending, refusal error) error {
	cause := errors.Unwrap(refusal)
	if l.broken == nil || b.offset < l.hole {
		l.broken, l.hole = cause, b.offset
	}
	if b.doubts > 0 {
		return unknown(cause)
	}
	return refusal
}

// repeat keeps a failed batch for another try, after the backoff of the ingestor.
func (p *Producer) repeat(b *Pending, cause error) {
	l, delay := p.log, p.terms.BackoffNanos
	for i := 0; i < b.doubts && delay < p.terms.MaxBackoffNanos; i++ {
		delay += min(delay, p.terms.MaxBackoffNanos-delay)
	}
	b.request, b.doubts, p.refused = 0, b.doubts+1, true
	if l.backoff != nil {
		return
	}
	l.backoff = time.AfterFunc(time.Duration(delay), func() {
		if l.onRepeat != nil {
			l.onRepeat(cause)
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		l.backoff = nil
		p.transmit()
	})
}

// finishLog tells that the last batches are completed too, so that state need not keep their offsets.
func (p *Producer) finishLog() {
	if p.log != nil && p.over != nil && len(p.queue) == 0 {
		end := &wire.Submit{Handle: p.terms.Handle, Arrow: p.terms.Arrow, Offset: p.lowest(), Lowest: p.lowest()}
		_ = p.over.send(&wire.Request{ID: p.over.number(), Action: end}) // without it they are kept, which does no harm
	}
}
