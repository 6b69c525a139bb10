package rollout

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/cluster"
	"nervix/controlplane/consensus"
	"nervix/runtime/interconnect"
)

const quickInterval = 3 * time.Second

// callers is what node a knows of b and c. Its probes have noticed nothing unless a test says so.
type callers struct {
	*Liveness
	peers map[string]*cluster.Peer
}

func newCallers() *callers {
	c := &callers{peers: map[string]*cluster.Peer{}}
	membership := consensus.Membership{Voters: []consensus.MemberID{1, 2, 3}}
	for i, name := range []string{"a", "b", "c"} {
		membership.Members = append(membership.Members, consensus.Member{ID: consensus.MemberID(i + 1), Node: name})
		c.peers[name] = &cluster.Peer{Target: interconnect.Target{Node: name}, Available: true}
	}
	c.Liveness = NewLiveness("a", func() time.Duration { return quickInterval }, func() consensus.Membership { return membership },
		func() []cluster.Peer { return []cluster.Peer{*c.peers["b"], *c.peers["c"]} })
	return c
}

// settled returns callers whose grace is over, and whom both have just answered.
func settled() *callers {
	c := newCallers()
	time.Sleep(grace)
	c.answered("b", time.Now(), true)
	c.answered("c", time.Now(), true)
	return c
}

// fails lets a heartbeat to b fail after its deadline, while c answers or not.
func (c *callers) fails(othersAnswer bool) {
	sent := time.Now()
	time.Sleep(time.Second)
	c.answered("c", sent, othersAnswer)
	c.answered("b", sent, false)
}

func TestANodeIsLostOneIntervalAfterItsLastAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := settled()
		c.fails(true)
		c.fails(true)
		time.Sleep(time.Second - time.Millisecond)
		require.Empty(t, c.Members().Away)
		time.Sleep(time.Millisecond)
		require.Equal(t, []string{"b"}, c.Members().Away)
		require.True(t, c.Others()[0].Lost)

		c.peers["b"].Health = cluster.Health{Outcome: cluster.Healthy, At: time.Now()}
		require.Empty(t, c.Members().Away)
	})
}

func TestALeaderThatWasFrozenOrCutOffLosesNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		frozen := settled()
		time.Sleep(time.Minute)
		frozen.fails(true)
		require.Empty(t, frozen.Members().Away)

		cutOff := settled()
		for range 5 {
			cutOff.fails(false)
		}
		require.Empty(t, cutOff.Members().Away)
	})
}

func TestANewLeaderCountsFromTheLastHeartbeatOfTheFormer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCallers()
		time.Sleep(grace)
		c.Called("b")
		time.Sleep(2 * time.Second)
		require.Empty(t, c.Members().Away)
		c.fails(true)
		require.Equal(t, []string{"b"}, c.Members().Away)
	})
}

func TestAVoterThatWasNeverSeenHasTheGrace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		unseen, seen := newCallers(), newCallers()
		unseen.peers["b"].Available = false
		time.Sleep(time.Millisecond)
		unseen.Members()
		seen.Members()
		seen.peers["b"].Available = false
		seen.Members()

		time.Sleep(quickInterval)
		require.Equal(t, []string{"b"}, seen.Members().Away)
		time.Sleep(grace - quickInterval - 2*time.Millisecond)
		require.Empty(t, unseen.Members().Away)
		time.Sleep(time.Millisecond)
		require.Equal(t, []string{"b"}, unseen.Members().Away)
	})
}
