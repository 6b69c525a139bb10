package replica

import (
	"context"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/nodestate"
)

// Install brings a node a piece of a restored state, under a reign that the leader has begun at an index. That node may be
// this one. It fails like Reign.Write, or like the call.
func (n *Node) Install(ctx context.Context, node string, place nodestate.Place, base uint64, piece *nodestate.Piece) error {
	if node == n.config.Self {
		return n.put(place, piece)
	}
	answer, err := interconnect.Call(ctx, n.config.Hub, node, operation.StateWrite, &message.StateWrite{Place: message.StatePlace(place), Base: base, Piece: *piece})
	switch {
	case err != nil:
		return err
	case answer.Verdict == message.StateVerdictDeposed:
		return deposed(place)
	case answer.Verdict == message.StateVerdictGap: // it has restarted between two pieces
		return &failure.StateUnavailable{State: place.String(), Nodes: "node '" + node + "'"}
	}
	return nil
}
