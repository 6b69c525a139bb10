package gossip

import (
	"cmp"
	"slices"
	"time"

	"nervix/generated/message"
)

// tombstoneLife is how long a deletion is passed on.
const tombstoneLife = time.Hour

// replica is what is known of one process. Version and floor are those of message.GossipSummary.
type replica struct {
	identity message.Process
	detector
	version, floor uint64
	entries        map[string]entry
}

type entry struct {
	message.GossipEntry
	learned time.Time
}

func newReplica(of message.Process, heartbeat uint64, now time.Time) *replica {
	return &replica{identity: of, detector: detector{heartbeat: heartbeat, last: now}, entries: map[string]entry{}}
}

func (r *replica) summary() message.GossipSummary {
	return message.GossipSummary{Of: r.identity, Heartbeat: r.heartbeat, Version: r.version, Floor: r.floor}
}

// missedDeletions reports whether a copy may hold keys whose tombstones another copy has dropped.
func missedDeletions(of, other message.GossipSummary) bool {
	return max(of.Version, of.Floor) < other.Floor
}

// delta returns what a peer lacks, as far as it fits into room, and its size. The size is 0 when nothing is sent.
func (r *replica) delta(peer message.GossipSummary, room int) (d message.GossipDelta, size int) {
	d = message.GossipDelta{Known: r.summary(), After: peer.Version, Through: r.version}
	if missedDeletions(peer, d.Known) {
		d.After = 0
	}
	if size = deltaBytes + len(r.identity.Node); d.After >= d.Through || missedDeletions(d.Known, peer) || room < size+entryBytes+maxEntry {
		return d, 0
	}
	for _, e := range r.entries {
		if e.Version > d.After {
			d.Entries = append(d.Entries, e.GossipEntry)
		}
	}
	slices.SortFunc(d.Entries, func(a, b message.GossipEntry) int { return cmp.Compare(a.Version, b.Version) })
	for i, e := range d.Entries {
		next := size + entryBytes + len(e.Key) + len(e.Value)
		if next > room {
			d.Entries, d.Through = d.Entries[:i], e.Version-1
			break
		}
		size = next
	}
	return d, size
}

// apply takes a delta, which may have been made for an earlier state of the replica.
func (r *replica) apply(d *message.GossipDelta, now time.Time) {
	if missedDeletions(r.summary(), d.Known) {
		if d.After > 0 {
			return
		}
		r.version, r.floor, r.entries = 0, d.Known.Floor, map[string]entry{}
	}
	// A replica that is half filled again must not be completed from a stale one: deleted keys would come back for good.
	if d.After > r.version || missedDeletions(d.Known, r.summary()) {
		return
	}
	for _, e := range d.Entries {
		if e.Version > r.version {
			r.entries[e.Key] = entry{e, now}
		}
	}
	r.version = max(r.version, d.Through)
}

// collect drops the old tombstones.
func (r *replica) collect(now time.Time) {
	for key, e := range r.entries {
		if e.Deleted && now.Sub(e.learned) >= tombstoneLife {
			delete(r.entries, key)
			r.floor = max(r.floor, e.Version)
		}
	}
}
