package execution

import (
	"fmt"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/node/emit"
	"nervix/runtime/pause"
)

// outstanding is what a drain has not brought to its end, by kind of work.
type outstanding struct {
	relayBuffers    int // batches that wait at consumers of relays
	ingestors       int // rows in the ingestors and their routes
	generators      int // rows in the routes of generators
	processors      int // rows in the other steps and their routes
	emitterBuffers  int // rows in the buffers of emitters
	acknowledgement int // groups of source records without an outcome
	// publishing tells what busy emitters and lookups do, as ", emitter 'out': publishing".
	publishing strings.Builder
}

// outstanding counts what waits in the graph at present.
func (d *Domain) outstanding() *outstanding {
	o := &outstanding{acknowledgement: d.tracker.Outstanding()}
	for identity, found := range d.snapshot.Load().byID {
		o.relayBuffers += found.task.Queued()
		pending := found.task.Pending()
		switch identity.Kind {
		case revision.NodeKindIngestor:
			o.ingestors += pending
		case revision.NodeKindGenerator:
			o.generators += pending
		case revision.NodeKindEmitter:
			o.emitterBuffers += pending
		default:
			o.processors += pending
		}
	}
	for c, outlet := range d.running.channels.outlets {
		o.relayBuffers += outlet.Task.Queued()
		if waited, reason := outlet.Sender.Waiting(); waited > 0 {
			fmt.Fprintf(&o.publishing, ", relay '%s' to node '%s': %s", c.Relay, c.Peer, reason)
		}
	}
	for i := range d.revision.Nodes {
		identity := d.revision.Nodes[i].Identity
		if emitter := d.steps[identity].emitter; emitter != nil && !emitter.Task.Idle() {
			fmt.Fprintf(&o.publishing, ", emitter '%s': %s", identity.Name, publishing(emitter))
		}
		if found := d.steps[identity]; found.task != nil {
			if join, _ := found.task.Standing(); join.Lookup != nil && join.Waiting > 0 {
				fmt.Fprintf(&o.publishing, ", join '%s': waiting for answers", identity.Name)
			}
		}
	}
	return o
}

// publishing names what a busy emitter does.
func publishing(emitter *emit.Emitter) string {
	if emitter.Unattended() {
		return "no consumer"
	}
	if link := emitter.Readiness(); link != nil && link.Err != nil {
		return "retrying_infrastructure"
	}
	return "publishing"
}

// rows is the number of rows inside steps.
func (o *outstanding) rows() int { return o.ingestors + o.generators + o.processors + o.emitterBuffers }

// items is the number of outstanding work items.
func (o *outstanding) items() int { return o.relayBuffers + o.rows() + o.acknowledgement }

// late tells what had not drained when the time of a pause was over.
func (d *Domain) late(scope pause.Scope, cause error) error {
	o := d.outstanding()
	if !scope.Whole {
		detail := fmt.Sprintf("relay_buffers=%d, node_work_items=%d%s", o.relayBuffers, o.rows(), o.publishing.String())
		advice := d.advice("if a sink is down for good, replace it with ALTER EMITTER ... FORCE; force all emitters that are stuck in one transaction")
		return (&failure.EntityDrainTimeout{Domain: d.revision.Domain, Detail: detail, Advice: advice}).WithCause(cause)
	}
	detail := fmt.Sprintf("ingestors=%d, generators=%d, acknowledgements=%d, emitter_buffers=%d, relay_buffers=%d, node_work_items=%d",
		o.ingestors, o.generators, o.acknowledgement, o.emitterBuffers, o.relayBuffers, o.processors)
	advice := "if a sink is down for good, first replace it with ALTER EMITTER ... FORCE"
	if scope.Purpose == pause.Cut {
		advice = "give the backup a longer TIMEOUT, or take it WITHOUT PAUSE"
	}
	return (&failure.DrainTimeout{
		Domain: d.revision.Domain, Node: d.config.Node, Outstanding: uint64(o.items()), Detail: detail,
		Emitters: o.publishing.String(), Advice: d.advice(advice),
	}).WithCause(cause)
}

// advice names another node of the domain that does not answer. Only without one is a sink the likely cause.
func (d *Domain) advice(aboutSinks string) string {
	for _, other := range d.snapshot.Load().layout.others() {
		if d.config.Peers.port.Node(other).Silent {
			return fmt.Sprintf("node '%s' does not answer node '%s'; try again when it does, or when it is lost and its steps have other owners", other, d.config.Node)
		}
	}
	return aboutSinks
}
