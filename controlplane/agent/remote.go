package agent

import (
	"context"
	"errors"

	"nervix/controlplane/state"
	"nervix/generated/message"
	contract "nervix/generated/operation"
	"nervix/generated/record"
	"nervix/runtime/interconnect"
)

// Serve answers the leader when that is another node. It tells called of each heartbeat.
func (a *Agent) Serve(hub *interconnect.Hub, called func(leader string)) error {
	return errors.Join(
		interconnect.HandleCall(hub, contract.RollCall, func(ctx context.Context, leader interconnect.Peer, beat *Heartbeat) (*Presence, error) {
			called(leader.Node)
			return a.Heartbeat(ctx, beat)
		}),
		interconnect.HandleCall(hub, contract.DomainOrder, a.answer),
	)
}

func (a *Agent) answer(ctx context.Context, leader interconnect.Peer, request *Request) (*message.Compliance, error) {
	status, err := a.Handle(ctx, leader.Node, *request)
	if status.Fault != nil {
		status.Outcome, err = (&record.Outcome{Faults: state.Faults(status.Fault)}).Encode()
	}
	return &status.Compliance, err
}

// Remote is the agent of another node.
type Remote struct {
	Hub  *interconnect.Hub
	Node string
}

// Heartbeat asks the node whether it is there, and with which incarnation.
func (r Remote) Heartbeat(ctx context.Context, beat *Heartbeat) (*Presence, error) {
	return interconnect.Call(ctx, r.Hub, r.Node, contract.RollCall, beat)
}

// Handle sends a request to the node, which knows the leader from its certificate.
func (r Remote) Handle(ctx context.Context, _ string, request Request) (Status, error) {
	answer, err := interconnect.Call(ctx, r.Hub, r.Node, contract.DomainOrder, &request)
	if err != nil {
		return Status{}, err
	}
	if len(answer.Outcome) == 0 {
		return Status{Compliance: *answer}, nil
	}
	outcome, err := record.DecodeOutcome(answer.Outcome)
	if err != nil {
		return Status{}, err
	}
	return Status{Compliance: *answer, Fault: state.Failure(outcome.Faults)}, nil
}
