package execution

import (
	"context"
	"maps"
	"slices"
	"time"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/connector"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
)

// Company is the cluster nodes that make one change at the same time. Each runs the code of a single node, and meets
// the others between its steps. A node that has finished or is lost is not waited for.
type Company interface {
	// Meet waits for the others, and reports whether any of all is busy. It returns busy when the context ends.
	Meet(ctx context.Context, busy bool) bool
	// Parted reports whether no meeting takes place any more. The others may still be at work.
	Parted() bool
	// CountsOn reports whether the domain goes on running, and with a part on a node.
	CountsOn(node string) bool
}

type companyKey struct{}

// InCompany returns a context under which Engage and Prepare drain together with other nodes; nil stands for none.
func InCompany(ctx context.Context, company Company) context.Context {
	return context.WithValue(ctx, companyKey{}, company)
}

func accompanied(ctx context.Context) bool { return ctx.Value(companyKey{}) != nil }

func parted(ctx context.Context) bool {
	company, has := ctx.Value(companyKey{}).(Company)
	return has && company.Parted()
}

// together is Company.Meet, also for a node that is alone.
func together(ctx context.Context, busy bool) bool {
	if company, has := ctx.Value(companyKey{}).(Company); has {
		return company.Meet(ctx, busy)
	}
	return busy
}

// roundPause lies between two rounds of a drain in which nothing has moved.
const roundPause = time.Millisecond

// emptyTogether is empty for the graph of all nodes. It ends with a round in which every node is idle and has moved
// nothing since the round before. A batch between two nodes keeps its outlet busy until it counts at the inlet.
//
// A node whose company has parted looks at the others itself. It would otherwise end before their rows have come.
func (d *Domain) emptyTogether(ctx context.Context) {
	for last, first := uint64(0), true; ctx.Err() == nil; first = false {
		now, busy := d.flushOnce(ctx)
		if !together(ctx, first || busy || now != last) {
			break
		}
		if now == last && busy {
			connector.Pause(ctx, roundPause)
		}
		last = now
	}
	if parted(ctx) {
		d.leave(ctx)
	}
}

// flushOnce flushes every task, and returns the count of their moves and whether any is busy.
func (d *Domain) flushOnce(ctx context.Context) (count uint64, busy bool) {
	tasks := d.all()
	for _, task := range tasks {
		_ = task.Flush(ctx) // that of a subscription may have ended
	}
	for _, task := range tasks {
		busy = busy || !task.Idle()
	}
	return moves(tasks), busy
}

// leave brings what this node has admitted through the other nodes, which go on. Their own records may keep the graph
// busy for ever, so the rounds are bounded: each takes the rows over one channel at least, and their outcomes back.
func (d *Domain) leave(ctx context.Context) {
	s, port := d.snapshot.Load(), d.config.Peers.port
	var last uint64
	others := s.layout.others()
	for rounds := 2*len(s.layout.edges()) + 4; rounds > 0 && ctx.Err() == nil; rounds-- {
		now, busy := d.flushOnce(ctx)
		// A node that has stopped too is not asked again. The others may still hold rows for this one.
		others = slices.DeleteFunc(others, func(other string) bool {
			if port.Node(other).Silent {
				return true
			}
			moved, err := interconnect.Call(ctx, port.Hub(), other, operation.DomainFlush, &message.Subject{Domain: s.Revision.Domain})
			if err == nil {
				now += moved.Count
			}
			return err != nil
		})
		if now == last && !busy {
			return
		}
		last = now
	}
}

// depart ends the channels of a node that stops while the others go on. What they send afterwards waits for its return.
//
// The inlets finish in the order of the flow. Rows may leave this node and come back, and those that it has admitted
// need the room that they make. The context has a deadline.
func (d *Domain) depart(ctx context.Context) {
	deadline, _ := ctx.Deadline()
	limit, cancel := context.WithTimeout(ctx, time.Until(deadline)/2) // behind a slow sink, leave would use up all
	defer cancel()
	d.leave(limit)
	s := d.snapshot.Load()
	_ = flush(ctx, s.tasks(func(f flow) bool { return len(f.from) == 0 }))
	for _, name := range s.inFlowOrder(slices.Collect(maps.Keys(s.Relays))) {
		for _, role := range []message.Role{message.RoleProduced, message.RoleRouted} {
			of := func(c forward.Channel) bool { return c.Relay == name && c.Role == role }
			for c, inlet := range s.carriers.inlets {
				if of(c) {
					inlet.Receiver.Finish(ctx)
				}
			}
			_ = flush(ctx, s.carriers.tasks(of))
		}
		_ = flush(ctx, s.consumersOf(name))
	}
}

// closeAcross empties and shuts the channels of a relay whose gate is closed. A batch takes two at most: the producers
// of all nodes finish first, and then the owner.
func closeAcross(ctx context.Context, s *Snapshot, name string) error {
	of := func(role message.Role) func(forward.Channel) bool {
		return func(c forward.Channel) bool { return c.Relay == name && c.Role == role }
	}
	outlets, inlets := carriers{outlets: s.carriers.outlets}, carriers{inlets: s.carriers.inlets}
	for _, role := range []message.Role{message.RoleProduced, message.RoleRouted} {
		if err := flush(ctx, outlets.tasks(of(role))); err != nil {
			return err
		}
		together(ctx, false)
		for c, inlet := range s.carriers.inlets {
			if !of(role)(c) {
				continue
			}
			if err := inlet.Receiver.Shut(ctx); err != nil {
				return err
			}
		}
		if err := flush(ctx, inlets.tasks(of(role))); err != nil {
			return err
		}
	}
	return nil
}

// open ends the pause of a relay.
func (s *Snapshot) open(name string) {
	s.Relays[name].Gate().Open()
	for c, inlet := range s.carriers.inlets {
		if c.Relay == name {
			inlet.Receiver.Open()
		}
	}
}
