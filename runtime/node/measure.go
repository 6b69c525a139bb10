package node

import (
	"github.com/prometheus/client_golang/prometheus"

	"nervix/generated/metric"
	"nervix/generated/revision"
	"nervix/runtime/node/operator"
)

// Queue is a bounded queue of a node, for metrics. Its functions may be called at any time.
type Queue struct {
	// Kind is the value of the label queue, Owner that of the label owner.
	Kind, Owner string
	// Length and Capacity are in the unit of the queue: batches, rows or requests.
	Length, Capacity func() int
}

// Queues lists the bounded queues of the node.
func (t *Task) Queues() []Queue {
	owner := operator.OwnerOf(t.identity)
	list := []Queue{{
		Kind: metric.QueueNodeRequests, Owner: owner,
		Length: func() int { return len(t.requests) }, Capacity: func() int { return cap(t.requests) },
	}}
	origin, is := t.work.(operator.Origin)
	if is {
		list = append(list, Queue{
			Kind: metric.QueueDecodedRows, Owner: owner, Length: t.unpolled, Capacity: origin.Capacity,
		})
	}
	for _, in := range t.inputs {
		list = append(list, Queue{
			Kind: metric.QueueRelayBatches, Owner: owner + " from " + in.relay.Name,
			Length: in.consumer.Inbox.Len, Capacity: in.relay.Capacity,
		})
	}
	return list
}

// Errors returns how many message errors and general errors the task has met, under any policy.
func (t *Task) Errors() (message, general uint64) {
	return t.messageErrors.Load(), t.generalErrors.Load()
}

// linkConnections tells those of some tasks their siblings.
func linkConnections(tasks []*Task) {
	steps := map[revision.Identity][]*operator.Connection{}
	for _, t := range tasks {
		external, is := roleOf[operator.External](t)
		if is && external.Connection() != nil {
			steps[t.identity] = append(steps[t.identity], external.Connection())
		}
	}
	for _, siblings := range steps {
		operator.ShareGauge(siblings)
	}
}

// errorCounter counts failed rows by operation. It belongs to the task's goroutine.
type errorCounter struct {
	family metric.MessageErrorCounter
	labels metric.MessageErrorLabels
	known  map[string]prometheus.Counter
}

// policies names the message error policies as metrics do.
var policies = map[revision.ErrorAction]string{
	revision.ErrorActionIgnore: metric.PolicyIgnore, revision.ErrorActionLog: metric.PolicyLog, revision.ErrorActionSend: metric.PolicySend,
}

func newErrorCounter(env *operator.Environment, identity revision.Identity, action revision.ErrorAction) *errorCounter {
	return &errorCounter{
		family: env.Metrics.MessageErrorsTotal, known: map[string]prometheus.Counter{},
		labels: metric.MessageErrorLabels{
			Domain: env.Revision.Domain, TargetKind: identity.Kind.String(), Target: identity.Name, Policy: policies[action],
		},
	}
}

// add counts the failed rows of a batch, by runs of one operation.
func (c *errorCounter) add(failed []operator.FailedRow) {
	for start := 0; start < len(failed); {
		end := start + 1
		for end < len(failed) && failed[end].Operation == failed[start].Operation {
			end++
		}
		c.of(failed[start].Operation).Add(float64(end - start))
		start = end
	}
}

// of returns the counter of an operation.
func (c *errorCounter) of(operation string) prometheus.Counter {
	counter := c.known[operation]
	if counter == nil {
		labels := c.labels
		labels.Operation = operation
		counter = c.family.With(labels)
		c.known[operation] = counter
	}
	return counter
}
