package rollout

import (
	"context"
	"sync"
	"time"

	"nervix/controlplane/agent"
	"nervix/generated/message"
)

// visibilityTimeout bounds the wait for a node that answers and does not catch up. A command must still be able to cordon it.
const visibilityTimeout = 5 * time.Second

// Publish returns once every node that answers has applied what this one has (CC-088). Endpoints check tokens against
// the state of their node, without asking the leader. A node that does not answer is passed over: statements
// that read catch up first, and so does a process before it runs anything.
func (r *Rollout) Publish(ctx context.Context) {
	request := agent.Request{Duty: message.DutyStatus, Term: r.config.Term, Index: r.config.State.View().Position.Index}
	ctx, cancel := context.WithTimeout(ctx, visibilityTimeout)
	defer cancel()
	var asking sync.WaitGroup
	defer asking.Wait()
	for name, answering := range r.answering() {
		asking.Go(func() {
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			defer context.AfterFunc(answering, cancel)()
			for ctx.Err() == nil {
				if status, err := r.config.Nodes.Agent(name).Handle(ctx, r.config.Self, request); err != nil || status.Stage != message.StageWorking {
					return
				}
			}
		})
	}
}

// answering returns the other live nodes whose last heartbeat has not failed, each with a context that ends when one does.
func (r *Rollout) answering() map[string]context.Context {
	live := r.config.Nodes.Members().Live
	r.mu.Lock()
	defer r.mu.Unlock()
	nodes := map[string]context.Context{}
	for _, name := range live {
		if n := r.node(name); name != r.config.Self && n.answering.Err() == nil {
			nodes[name] = n.answering
		}
	}
	return nodes
}
