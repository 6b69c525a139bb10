package replica

import (
	"context"
	"errors"
	"time"

	"nervix/runtime/report"
	"nervix/runtime/store/nodestate"
)

// explain logs why a request to a node has failed, if the reign has waited for that node for half its patience: the
// leader may replace it after the whole. Attempts are repeated quickly, so only another kind of cause gets another line.
func (r *Reign) explain(ctx context.Context, node string, cause error) {
	if cause == nil || ctx.Err() != nil || errors.Is(cause, errMoved) {
		return
	}
	code := report.CodeOf(cause)
	r.mu.Lock()
	w, waits := r.waiting[node]
	due := waits && w.told != code && time.Since(w.since) >= r.node.config.Patience()/2
	if due {
		w.told = code
		r.waiting[node] = w
	}
	r.mu.Unlock()
	if due {
		r.node.config.Logger.Warn("a state waits for another node", "state", r.place.String(), "node", node, "code", code, "error", cause)
	}
}

// trace logs which piece of another node has come, and nothing of what it holds.
func (n *Node) trace(place nodestate.Place, piece *nodestate.Piece) {
	length := 0
	for _, section := range piece.Sections {
		length += len(section.Bytes)
	}
	n.config.Logger.Debug("a piece of a state has come", "state", place.String(), "reign", piece.At.Reign, "write", piece.At.Write, "bytes", length)
}
