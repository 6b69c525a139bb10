package inspect

import (
	"fmt"
	"slices"
)

// Viewer is a subscription of a session.
type Viewer struct {
	Name, Relay   string
	User, Address string
	// Lost is the number of rows that it did not get.
	Lost uint64
}

// slowViewers names the subscriptions that have held a relay too long.
func (d *description) slowViewers(relay string) {
	var named []string
	viewers := slices.Clone(d.subject.SlowViewers)
	for _, reading := range d.subject.Elsewhere {
		for _, v := range reading.Viewers {
			viewers = append(viewers, Viewer(v))
		}
	}
	for _, v := range viewers {
		if v.Relay == relay {
			named = append(named, fmt.Sprintf("name=%s user=%s address=%s lost_rows=%d", v.Name, v.User, v.Address, v.Lost))
		}
	}
	slices.Sort(named)
	for i, text := range named {
		d.line(fmt.Sprintf("slow subscription %d", i), text)
	}
}
