package scenario

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"nervix/tools/harness/localcluster"
)

// whole waits until all nodes agree and every state has its replica, and returns the owners of the steps.
func (c *running) whole() (owners map[string]string) {
	leader := c.startAll()
	c.must(c.Until(c.ctx, func() error {
		status, err := leader.Status(c.ctx)
		owners = status.Owners(c.domain)
		for _, line := range status.Sections["schedule"] {
			if _, holders, replicated := strings.Cut(line, " holders="); replicated && !strings.Contains(strings.Fields(holders)[0], ",") {
				err = errors.Join(err, errors.New("a replica is missing: "+line))
			}
		}
		return err
	}))
	return owners
}

// strike kills, freezes or wipes the owner of one of some steps, in turn. It calls struck at that moment, and returns when the node runs again.
func (c *running) strike(round int, random *rand.Rand, steps []string, struck func()) {
	step := steps[random.IntN(len(steps))]
	victim := c.Node(c.whole()[step])
	if victim == nil {
		c.t.Fatalf("nobody owns %s", step)
	}
	<-time.After(time.Duration(random.IntN(300)) * time.Millisecond)
	switch round % 4 {
	case 1:
		c.must(victim.Freeze())
		struck()
		witness := c.Running(victim)[0]
		c.shows(witness, "a new owner of "+step, func(s localcluster.Status) bool {
			return !slices.Contains([]string{"", victim.Name}, s.Owners(c.domain)[step])
		})
		<-time.After(time.Duration(random.IntN(1500)) * time.Millisecond)
		c.must(victim.Thaw())
	case 2:
		c.must(victim.Wipe())
		struck()
		c.must(victim.Start())
	default:
		c.must(victim.Kill())
		struck()
		c.must(victim.Start())
	}
}
