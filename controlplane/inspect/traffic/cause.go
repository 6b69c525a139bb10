package traffic

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"nervix/controlplane/inspect/diagram"
	"nervix/generated/document"
	"nervix/generated/metric"
	"nervix/generated/model"
)

const (
	// mostly is the share of its time from which a step counts as waiting, or as busy.
	mostly = 0.5
	// wholly is the share from which a step is named although no other waits for it. A source that awaits acknowledgements
	// stops before any relay is full, and a sink that keeps up may well take half of the time.
	wholly = 0.9
)

// causes follows each step that waits at a relay to the part that waits for no other, and adds those that stand by themselves.
func (all parts) causes(graph *document.Graph) (list []document.Cause) {
	add := func(cause document.Cause) *document.Cause {
		at := slices.IndexFunc(list, func(known document.Cause) bool { return known.Part == cause.Part && known.Reason == cause.Reason })
		if at < 0 {
			at, list = len(list), append(list, cause)
		}
		return &list[at]
	}
	for i := range graph.Parts {
		p := all[graph.Parts[i].Key]
		if p.waitsAt() != "" {
			if cause := add(all.follow(p)); cause.Part != p.Key {
				cause.Slows = append(cause.Slows, p.Key)
			}
		}
		for _, name := range p.shown.PausedBy {
			if join := all[diagram.Key(model.Key{Kind: model.KindJoin, Name: name})]; join != nil {
				cause := add(join.cause(join.busiest, document.ReasonJoin, "its buffer is full, so it pauses the sources that are ahead"))
				cause.Slows = append(cause.Slows, p.Key)
			}
		}
		if cause, is := p.obstacle(); is {
			add(cause)
		} else if r := p.shown.Recent; r != nil && (max(r.Sink, r.State) >= wholly || r.Gate > mostly || r.Working >= wholly && fill(p.shown.Queue) > 0) {
			add(p.occupation())
		}
	}
	for i := range list {
		cause := &list[i]
		if slowed := len(cause.Slows); slowed > 0 {
			cause.Text = fmt.Sprintf("%s slows %d part%s: %s", cause.Part.Name, slowed, plural(slowed), cause.Text)
		} else {
			cause.Text = cause.Part.Name + " holds rows up: " + cause.Text
		}
	}
	slices.SortStableFunc(list, func(a, b document.Cause) int { return cmp.Compare(len(b.Slows), len(a.Slows)) })
	return list
}

func plural(count int) string {
	if count == 1 {
		return ""
	}
	return "s"
}

// waitsAt returns the relay at which a step has waited longest, if it mostly waits at relays.
func (p *part) waitsAt() string {
	r := p.shown.Recent
	if r == nil || r.Relay <= mostly || len(r.Relays) == 0 {
		return ""
	}
	return slices.MaxFunc(r.Relays, func(a, b document.RelayTime) int { return cmp.Compare(a.Time, b.Time) }).Relay
}

// follow goes from a waiting step through full relays and their consumers.
func (all parts) follow(p *part) document.Cause {
	for seen := map[*part]bool{}; p.waitsAt() != ""; {
		relay := all[diagram.Relay(p.waitsAt())]
		if relay == nil || seen[p] {
			return p.cause(p.busiest, document.ReasonUnknown, "it waits at relay '%s', whose consumers wait for it or have changed", p.waitsAt())
		}
		seen[p] = true
		next, cause := relay.holder(p.busiest)
		if next == nil {
			return cause
		}
		p = next
	}
	if cause, is := p.obstacle(); is {
		return cause
	}
	return p.occupation()
}

// holder returns the consumer that keeps a relay full for a publisher on a node, or else what does.
func (p *part) holder(publisher string) (*part, document.Cause) {
	var busy, fullest *part
	remote := !slices.Contains(p.Owners, publisher)
	for _, c := range p.consumers {
		if fullest == nil || c.pressure(p) > fullest.pressure(p) {
			fullest = c
		}
		if c.occupied() && (busy == nil || c.pressure(p) > busy.pressure(p)) {
			busy = c
		}
		remote = remote || c.busiest != publisher
	}
	if busy != nil && busy.pressure(p) >= mostly {
		return busy, document.Cause{}
	}
	if batches, node := p.subscribed(); float64(batches) >= mostly*float64(p.Capacity) {
		return nil, p.cause(node, document.ReasonSubscriber, "a BLOCKING subscription reads too slowly")
	}
	for _, other := range append(slices.Clone(p.consumers), p) {
		if len(other.shown.Silent) > 0 {
			return nil, other.cause(other.shown.Silent[0], document.ReasonUnknown, "its node '%s' does not answer", other.shown.Silent[0])
		}
	}
	for _, c := range p.consumers {
		if c.older {
			return nil, c.cause(c.Owners[0], document.ReasonUnknown, "its node '%s' runs a release that does not tell why", c.Owners[0])
		}
	}
	switch {
	case busy != nil:
		return busy, document.Cause{}
	case remote:
		return nil, p.cause(publisher, document.ReasonNetwork, "its batches wait on their way between nodes")
	case fullest != nil:
		return fullest, document.Cause{}
	}
	return nil, p.cause(publisher, document.ReasonUnknown, "it was full a moment ago")
}

// pressure is how full the queue of a step on a relay is. Batches that wait for state have left the queue, and keep their room.
func (p *part) pressure(relay *part) float64 {
	for _, a := range p.activities {
		if len(a.Lacks) > 0 {
			return max(1, fill(p.queued(relay)))
		}
	}
	return fill(p.queued(relay))
}

func (p *part) occupied() bool {
	_, obstructed := p.obstacle()
	return obstructed || p.shown.Recent != nil && p.shown.Recent.Idle < mostly
}

// obstacle returns what stops a step, whatever its times say.
func (p *part) obstacle() (document.Cause, bool) {
	for _, node := range slices.Sorted(maps.Keys(p.activities)) {
		switch a := p.activities[node]; {
		case slices.Contains(a.Holds, metric.HoldMemoryPressure):
			return p.cause(node, document.ReasonMemoryPressure, "it takes no records while node '%s' is short of memory", node), true
		case slices.ContainsFunc(a.Holds, func(hold string) bool { return hold != metric.HoldJoin }): // there the join is the cause
			return p.cause(node, document.ReasonPause, "it takes no records during a pause (%s)", strings.Join(a.Holds, ", ")), true
		case a.Stalled != "":
			return p.cause(node, document.ReasonMissingState, "%s", a.Stalled), true
		case len(a.Lacks) > 0:
			return p.cause(node, document.ReasonMissingState, "rows wait for the state of relay '%s'", strings.Join(a.Lacks, "' and '")), true
		case a.Unattended:
			return p.cause(node, document.ReasonNoConsumer, "no program consumes its batches"), true
		case len(p.inputs) > 0 && a.Connection != nil && a.Connection.Fault != nil: // a source that fails holds nothing up
			return p.cause(node, document.ReasonFailingSink, "its %s fails: %s", p.system(), a.Connection.Fault.Message), true
		}
	}
	return document.Cause{}, false
}

// system names what a step with inputs is connected to.
func (p *part) system() string {
	if p.shown.Join != nil {
		return "lookup"
	}
	return "sink"
}

// occupation names what a step has spent most of its time on.
func (p *part) occupation() document.Cause {
	r := cmp.Or(p.shown.Recent, &document.Times{})
	most, reason, what := max(r.Working, r.Sink, r.Gate, r.State), document.ReasonWorking, "works"
	switch most {
	case r.Working:
	case r.Sink:
		reason, what = document.ReasonSlowSink, "waits for its "+p.system()
	case r.Gate:
		reason, what = document.ReasonPause, "stands at the gate of a pause"
	case r.State:
		reason, what = document.ReasonMissingState, "waits for its state from another node"
	}
	return p.cause(p.busiest, reason, "it %s %.0f %% of the time", what, 100*most)
}

func (p *part) cause(node string, reason document.Reason, format string, args ...any) document.Cause {
	return document.Cause{Part: p.Key, Node: node, Reason: reason, Text: fmt.Sprintf(format, args...)}
}
