package application

import (
	"fmt"
	"maps"
	"time"

	"github.com/zeebo/xxh3"

	"nervix/generated/failure"
	"nervix/generated/protocol"
	wire "nervix/generated/session"
	"nervix/runtime/ack"
	"nervix/runtime/handle"
)

const (
	// lastOffset leaves room for the rows of a batch in the offsets of ack.
	lastOffset = 1 << 62
	// logMemory is how long a log without a producer keeps its place. State remembers a finished one as long.
	logMemory = 24 * time.Hour
)

// log is a sequence of rows that producers can submit again. The lock of its entrance guards it.
type log struct {
	// A producer that begins at an earlier offset means the same rows, so this is never rewound.
	ack.Log
	// epoch is that of the latest producer. holder is nil once that has ended, which was at left.
	epoch  uint64
	holder *producer
	left   time.Time
}

// logFor returns the log of a claim, and the epoch that its producer gets. Neither counts before hold.
func (e *entrance) logFor(claim handle.Claim) (*log, uint64, error) {
	id := xxh3.HashString(fmt.Sprintf("client %s %s %s %s", e.domain, e.name, claim.User, claim.Log))
	l := e.logs[id]
	if l == nil {
		maps.DeleteFunc(e.logs, func(_ uint64, l *log) bool { return l.holder == nil && time.Since(l.left) >= logMemory })
		if len(e.logs) >= protocol.IngestorLogs {
			return nil, 0, &failure.TooManyLogs{Ingestor: e.name, Limit: protocol.IngestorLogs}
		}
		l = &log{Log: ack.Log{ID: id}}
		l.Opened.Store(ack.NeverRewound)
	}
	switch {
	case claim.Epoch == 0:
		// The time lets a node that knows neither of two producers tell which is the later one.
		// Opens from another node overlap, so the last epoch that was offered counts too.
		e.offered = max(uint64(time.Now().UnixNano()), l.epoch+1, e.offered+1)
		return l, e.offered, nil
	case claim.Epoch < l.epoch:
		return nil, 0, &failure.HandleEnded{Reason: wire.HandleEndReplaced.String()}
	}
	return l, claim.Epoch, nil
}

// hold gives a producer its log, and ends the one that had it.
func (p *producer) hold(epoch uint64) {
	l := p.log
	switch {
	case l.holder == nil:
	case l.epoch == epoch:
		// Both are openings of one producer. This may be the one that it has given up, and then it must open again.
		l.holder.cut(wire.HandleEndOwnerLost, nil)
	default:
		l.holder.cut(wire.HandleEndReplaced, nil)
	}
	l.epoch, l.holder, p.at.logs[l.ID] = epoch, p, l
}

// follow checks where a batch lies in the log of its producer, and commits what is completed.
func (p *producer) follow(batch handle.Batch) error {
	lowest := max(p.lowest, batch.Lowest)
	if batch.Offset < lowest || batch.Offset > lastOffset {
		return &failure.InvalidOffset{Offset: batch.Offset, Lowest: lowest}
	}
	p.lowest = lowest
	p.log.Committed.Store(max(p.log.Committed.Load(), int64(lowest)))
	return nil
}
