package kafka

import (
	"context"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	"nervix/runtime/clock"
)

// In a cluster the members of a group are static (KIP-345). A broker lets one that joins under a known instance id take
// the place of the former at once, where it would wait for the session of a dead one to run out. It fences the former.

// fencedPause is the time between two questions of a fenced source whether it is the owner.
const fencedPause = time.Second

// instanceID returns the group.instance.id of a member; nil for a dynamic one. It depends on the topics, because a broker
// need not rebalance for a static member that returns with another subscription.
func (s *source) instanceID(instance uint64) *string {
	if s.ownership == nil {
		return nil
	}
	digest := sha256.Sum256([]byte(strings.Join(s.names, ",") + " " + s.ownership.ID()))
	return new(fmt.Sprintf("nervix-%x-%d", digest[:12], instance))
}

// awaitOwnership keeps a fenced source out of its group, where it would fence the new owner in turn. Mostly the source
// is ended meanwhile. But a former owner that joins late fences the rightful one, which must then return.
func (s *source) awaitOwnership(ctx context.Context, fenced error) bool {
	s.Report(fenced, fencedPause)
	for clock.Sleep(ctx, fencedPause) {
		if s.ownership.Confirmed(ctx) {
			return true
		}
	}
	return false
}
