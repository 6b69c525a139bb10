package replica

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/runtime/clock"
	"nervix/runtime/store/nodestate"
	"nervix/tools/harness/effort"
)

var (
	firstSeed = flag.Uint64("first", 1, "the first seed of the faults")
	seedCount = flag.Uint64("seeds", effort.Times[uint64](1, 2), "how many seeds of faults run; make simulation runs more")
)

// points are those that every seed visits.
var points = []point{
	ownerOnly, replicaOnly, betweenPieces, unanswered, untold, holdersUncommitted, holdersUnanswered, holdersStale, unpurged,
	begun, fenced, fetching, chosen, loaded, rewritten, afterFence, restarted,
}

type fault string

const (
	killed   fault = "killed"
	cutOff   fault = "cut off"
	deafened fault = "cut off from the log"
	wiped    fault = "wiped"
	damaged  fault = "left with a damaged journal"
	dropped  fault = "dropped"
)

var faults = []fault{killed, cutOff, deafened, wiped, damaged, dropped}

// cluster is a world whose owners write rows, and whose leader replaces the nodes that are lost.
type cluster struct {
	*world
	// leading is held to change the schedule.
	leading sync.Mutex
	lastRow atomic.Uint64
	// long makes the next write one of several pieces, and idle ends the writes.
	long, idle atomic.Bool
	// harmed names the node whose disk may lack confirmed writes.
	harmed atomic.Value
	// beforeWrite is the disk of the owner before its last write, while that is asked for.
	beforeWrite atomic.Pointer[vfs.MemFS]
	visits      map[point]int

	judging sync.Mutex
	// told is the longest state that has left an owner, and acknowledged the last row whose source was told.
	told         []uint64
	acknowledged uint64
}

// A seed lets a fault strike at every point, one after the other, while each node applies the log at a pace of its own.
// Even seeds begin at release 2, and every other pair has two replicas. Goroutines of one instant run in any order, so a
// seed that has failed may need several runs to fail again.
func TestCopiesSurviveFaults(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			simulate(t, seed, []string{"a", "b", "c", "d"}[:3+seed/2%2], func(w *world) {
				c := &cluster{world: w, visits: map[point]int{}}
				w.erratic, w.started = true, c.own
				c.harmed.Store("")
				c.begin(seed%2 == 0)
				leader, resign := context.WithCancel(w.Context())
				defer resign()
				w.tasks.Go(func() { c.lead(leader) })
				for _, i := range rand.New(rand.NewPCG(seed, 1)).Perm(len(points)) {
					// Any six seeds in a row bring every fault to every point.
					for attempt := 0; attempt < 10 && c.visits[points[i]] == 0; attempt++ {
						c.recover()
						c.round(points[i], faults[(int(seed)+i)%len(faults)])
					}
				}
				c.recover()
				c.finish()
				for _, at := range points {
					assert.Equal(w, 1, c.visits[at], "visits of the point where %s", at)
				}
			})
		})
	}
}

func (c *cluster) begin(atRelease2 bool) {
	replicas := c.names[1 : len(c.names)-1]
	if !atRelease2 {
		c.create("a", replicas...)
	}
	for _, name := range c.names {
		c.start(name, vfs.NewCrashableMem())
	}
	if !atRelease2 {
		return
	}
	c.eventually("release 2 has written", func() bool { return c.lastRow.Load() > 3 })
	for range c.lastRow.Load() {
		require.NoError(c, c.node("b").config.Store.Write(place, 0, writeOf(true, 1<<40))) // stranded, at the position of the owner
	}
	p, release := c.catch(holdersUncommitted, func() { c.raise(replicas...) })
	require.NotNil(c, p, raised)
	c.strike(raised, c.names[c.draw(2)], faults[c.draw(3)], release)
}

// own does what a domain does with a place, and is as slow in noticing that it has lost it.
func (c *cluster) own(p *process) {
	if p.log.Admit(p.life) != nil {
		return
	}
	for clock.Sleep(p.life, c.delay()+20*time.Millisecond) {
		if p.log.view.Load().Primary == p.name {
			r := p.Open(place, nil, func() {})
			r.Start()
			c.work(p, r)
			r.Close()
			assert.NoError(c, p.Purge(place))
		}
	}
}

func (c *cluster) work(p *process, r *Reign) {
	for !r.Standing().Ready {
		if r.Standing().Deposed || !clock.Sleep(p.life, 20*time.Millisecond) {
			return
		}
	}
	rows, standing := p.rows(), r.Standing()
	if standing.Deposed {
		return
	}
	assert.False(c, standing.Emptied || standing.WentBack, "invariant 7: %+v", standing)
	c.tell(p, r, rows, 0)
	c.visit(loaded, p)
	for first, whole := true, true; clock.Sleep(p.life, c.upTo(150*time.Millisecond)); {
		if r.Standing().Deposed || r.Outdated() || p.log.view.Load().Primary != p.name && c.chance(4) {
			return
		}
		if c.idle.Load() && !whole {
			continue
		}
		row := c.lastRow.Add(1)
		rows = append(rows, row)
		write := writeOf(false, row)
		if whole {
			write = writeOf(true, rows...)
		}
		if c.long.CompareAndSwap(true, false) {
			write.Sections = append(write.Sections, filling, filling)
		}
		t := c.trap.Load()
		if c.beforeWrite.Store(nil); t != nil && t.point == replicaOnly {
			c.beforeWrite.Store(p.disk.CrashClone(vfs.CrashCloneCfg{}))
		}
		if whole = r.Write(p.life, write) != nil; whole {
			continue
		}
		if c.visit(untold, p); first {
			c.visit(rewritten, p)
		}
		c.tell(p, r, rows, row)
		first, whole = false, t == nil && !c.idle.Load() && c.chance(8)
	}
}

// tell is the judge. A state leaves its owner, as a result or by the acknowledgement of its last row. All such states
// must be beginnings of one history: then no row is lost or there twice, and results that come twice are equal.
func (c *cluster) tell(p *process, r *Reign, rows []uint64, acknowledged uint64) {
	c.judging.Lock()
	defer c.judging.Unlock()
	if p.life.Err() != nil || c.Failed() {
		return
	}
	shared := min(len(rows), len(c.told))
	assert.True(c, slices.Equal(c.told[:shared], rows[:shared]), "the judge: node %s tells %v after %v", p.name, rows[max(0, shared-8):], c.told[max(0, shared-8):])
	if len(rows) > len(c.told) {
		c.told = slices.Clone(rows)
	}
	c.acknowledged = max(c.acknowledged, acknowledged)
	if !p.log.Copies(place).Exists {
		return
	}
	r.mu.Lock()
	confirmed := r.confirmed
	r.mu.Unlock()
	for _, holder := range c.head().Holders {
		at, runs := c.node(holder).at()
		if runs && holder != c.harmed.Load() && slices.Contains(c.head().Holders, holder) {
			assert.GreaterOrEqual(c, nodestate.Compare(at, confirmed), 0, "invariant 1: holder %s is at %v, and %v is confirmed", holder, at, confirmed)
		}
	}
}

// lead replaces an owner that is lost, and a replica that is lost or stuck.
func (c *cluster) lead(ctx context.Context) {
	for clock.Sleep(ctx, 100*time.Millisecond) {
		c.reschedule(func(primary *string, replicas []string, spare *string) {
			if c.away(*primary) > patience {
				heir := &replicas[0]
				if c.chance(3) {
					heir = spare
				}
				if c.away(*heir) == 0 {
					*primary, *heir = *heir, *primary
				}
			}
			for i, replica := range replicas {
				stuck := c.away(*primary) == 0 && slices.Contains(c.node(*primary).Stuck(), replica)
				if c.away(*spare) == 0 && (stuck || c.away(replica) > patience) {
					replicas[i], *spare = *spare, replica
					return
				}
			}
		})
	}
}

// reschedule lets the nodes change their roles. One of them has none.
func (c *cluster) reschedule(change func(primary *string, replicas []string, spare *string)) {
	c.leading.Lock()
	defer c.leading.Unlock()
	head := c.head()
	primary, replicas := head.Primary, slices.Clone(head.Replicas)
	if change(&primary, replicas, &without(c.names, head.wanted()...)[0]); primary != head.Primary || !slices.Equal(replicas, head.Replicas) {
		c.schedule(primary, replicas...)
	}
}

func (c *cluster) swapReplica() {
	c.reschedule(func(_ *string, replicas []string, spare *string) { replicas[0] = *spare })
}

func (c *cluster) moveToSpare() {
	c.reschedule(func(primary *string, _ []string, spare *string) { *primary = *spare })
}

// changeOwner begins a succession: by a restart, by a handoff, or by the failover of an owner that runs on.
func (c *cluster) changeOwner() {
	switch owner := c.head().Primary; c.draw(4) {
	case 0:
		c.start(owner, c.kill(owner))
	case 1:
		c.reschedule(func(primary *string, replicas []string, _ *string) { *primary, replicas[0] = replicas[0], *primary })
	case 2:
		c.moveToSpare()
	default:
		c.deafen(owner)
	}
}

// recover waits until a new row is acknowledged by the owner and the replicas that the log names.
func (c *cluster) recover() {
	for _, name := range c.names {
		c.heal(name)
	}
	var seen, row uint64
	c.eventually("rows are acknowledged again", func() bool {
		head := c.head()
		if seen != head.Changed || !slices.Equal(head.Holders, head.wanted()) || c.node(head.Primary).log.view.Load().Changed != head.Changed {
			seen, row = head.Changed, c.lastRow.Load()
		}
		c.judging.Lock()
		defer c.judging.Unlock()
		return c.acknowledged > row || c.Failed()
	})
	if c.harmed.Store(""); c.Failed() {
		c.FailNow()
	}
}

// round leads the cluster to a point, and lets a fault strike there.
func (c *cluster) round(at point, f fault) {
	trapped, cause, owner := at, c.changeOwner, c.head().Primary
	switch at {
	case ownerOnly, replicaOnly, unanswered, untold:
		cause = func() {}
	case betweenPieces:
		cause = func() { c.long.Store(true) }
	case holdersUncommitted, holdersUnanswered, unpurged:
		cause = c.swapReplica
	case holdersStale:
		_, release := c.catch(holdersUncommitted, c.swapReplica)
		c.swapReplica()
		time.Sleep(patience)
		cause = release
	case fetching:
		cause = func() {
			c.long.Store(true)
			c.recover()
			c.moveToSpare()
		}
	case afterFence:
		cause = func() {
			c.deafen(owner)
			c.moveToSpare()
		}
	case restarted:
		_, release := c.catch(ownerOnly, func() {})
		defer release()
		trapped, cause = chosen, func() { c.start(owner, c.kill(owner)) }
	}
	p, release := c.catch(trapped, cause)
	defer release()
	if p == nil {
		return
	}
	victim := []string{p.name, c.head().Primary, c.names[c.draw(len(c.names))]}[c.draw(5)/2]
	switch at {
	case restarted:
		victim = owner
	case replicaOnly:
		// A commit that waits would stop the time of the bubble. So the owner dies, and its disk is as if that had not ended.
		disk := c.beforeWrite.Load()
		if disk == nil {
			return
		}
		c.kill(owner)
		c.start(owner, disk)
	}
	c.strike(at, victim, f, release)
}

// strike takes a node away, until before or after the leader has replaced it. What waits at the point goes on meanwhile.
func (c *cluster) strike(at point, victim string, f fault, release func()) {
	outage := []time.Duration{0, 2 * patience}[c.draw(2)] + c.upTo(patience/2)
	c.Logf("%s: node %s is %s for %v; the log says %+v", at, victim, f, outage, c.head())
	c.visits[at]++
	var disk *vfs.MemFS
	switch f {
	case cutOff:
		c.cut(victim)
	case deafened:
		c.deafen(victim)
	case killed:
		disk = c.kill(victim)
	case wiped:
		c.kill(victim)
		c.harmed.Store(victim)
		disk = vfs.NewCrashableMem()
	case damaged:
		c.kill(victim)
		c.harmed.Store(victim)
		disk = c.damage(c.node(victim).disk)
	case dropped: // it joins again, with the copy that it had
		disk = c.kill(victim)
		c.dropNode(victim)
	}
	held := c.upTo(outage + 1)
	time.Sleep(held)
	release()
	if time.Sleep(outage - held); disk != nil {
		c.start(victim, disk)
	}
}

// damage returns a disk whose newest journal has lost some synced writes, if it has enough of them.
func (c *cluster) damage(disk *vfs.MemFS) *vfs.MemFS {
	disk = disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 100, RNG: rand.New(rand.NewPCG(1, 1))})
	names, err := disk.List("nodes")
	require.NoError(c, err)
	newest := slices.Max(slices.DeleteFunc(names, func(name string) bool { return !strings.HasSuffix(name, ".log") }))
	journal, err := disk.OpenReadWrite("nodes/"+newest, vfs.WriteCategoryUnspecified)
	require.NoError(c, err)
	defer journal.Close()
	info, err := journal.Stat()
	require.NoError(c, err)
	if size := info.Size(); size > 1000 {
		_, err = journal.WriteAt([]byte("damage"), size-100-int64(c.draw(600)))
		require.NoError(c, err)
		require.NoError(c, journal.Sync())
	}
	return disk
}

// finish wipes a replica of the idle place. Then every holder must have all that was told, and no other node anything.
func (c *cluster) finish() {
	c.idle.Store(true)
	time.Sleep(3 * patience)
	replica := c.head().Replicas[0]
	c.kill(replica)
	c.harmed.Store(replica)
	c.start(replica, vfs.NewCrashableMem())
	c.eventually("the holders alone have the state", func() bool {
		head := c.head()
		c.judging.Lock()
		defer c.judging.Unlock()
		return slices.Equal(head.Holders, head.wanted()) && !slices.ContainsFunc(c.processes(), func(p *process) bool {
			if slices.Contains(head.Holders, p.name) {
				return !slices.Equal(c.told, p.rows()) || len(p.Stuck()) > 0
			}
			places, err := p.config.Store.All()
			return err != nil || len(places) > 0
		})
	})
}
