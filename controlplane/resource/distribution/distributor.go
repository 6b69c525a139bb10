package distribution

import (
	"context"
	"io"
	"log/slog"
	"sync"
	"time"

	"nervix/controlplane/resource"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
)

// Named is what the replicated state of a node says about contents.
type Named struct {
	// Index is the last log entry that is applied.
	Index uint64
	// Roots are the contents of all versions and unfinished uploads.
	Roots [][]byte
}

// Node is a member of the cluster.
type Node struct {
	Name string
	// Incarnation tells its processes apart.
	Incarnation uint64
	Available   bool
}

// Config assembles the Distributor of one node.
type Config struct {
	// Self is the name of this node.
	Self  string
	Hub   *interconnect.Hub
	Store *resource.Store
	// Watch returns the present state, and a channel that is closed once there is a newer one.
	Watch func() (Named, <-chan struct{})
	// Nodes returns the members in the order of their names. This node is among them, and is available.
	Nodes func() []Node
	// Writable fails while the disk takes no content.
	Writable func() error
	// Arrived is called when a content has become usable here.
	Arrived func()
	Logger  *slog.Logger
}

// Distributor is one node's part in the distribution. It is safe for concurrent use.
type Distributor struct {
	config Config
	wake   chan struct{}

	mu      sync.Mutex
	lacking map[string]*lack // by root
}

// lack is a content that the state names and that is not known to be here.
type lack struct {
	cancel context.CancelFunc // of its fetch; nil while none runs
	tried  uint64             // the index at which the last fetch began
	urgent bool               // an upload waits for it
	due    time.Time          // of the next fetch
	pause  time.Duration      // before that one; 0 until a fetch has failed
	logged bool               // the log says that fetches fail
	fault  string             // why this node could not store it in the last fetch
}

// New returns a Distributor that answers other nodes at once, and fetches during Run.
func New(config Config) (*Distributor, error) {
	d := &Distributor{config: config, wake: make(chan struct{}, 1), lacking: map[string]*lack{}}
	err := interconnect.HandleCall(config.Hub, operation.ResourceStatus,
		func(_ context.Context, _ interconnect.Peer, q *message.ContentQuestion) (*message.ContentAnswer, error) {
			return &message.ContentAnswer{Contents: d.answer(q)}, nil
		})
	if err != nil {
		return nil, err
	}
	return d, interconnect.HandleFetch(config.Hub, operation.ResourceArchiveFetch, d.serve)
}

func (d *Distributor) serve(_ context.Context, _ interconnect.Peer, c *message.Content) (io.ReadCloser, int64, error) {
	if !d.config.Store.Ready(c.Root) {
		return nil, 0, &failure.RemoteUnavailable{Subject: "the content"}
	}
	return d.config.Store.Archive(c.Root)
}

// answer tells what this node has. A node that is behind promises an upload nothing, because it may still apply
// the drop of an equal content.
func (d *Distributor) answer(q *message.ContentQuestion) []message.ContentStatus {
	statuses := make([]message.ContentStatus, len(q.Contents))
	if named, _ := d.config.Watch(); named.Index < q.Awaited {
		return statuses
	}
	for i, c := range q.Contents {
		// After Ready, Has reads no file. One that has vanished is fetched again at the next look.
		if statuses[i].Ready = d.config.Store.Ready(c.Root) && d.config.Store.Has(c.Root); !statuses[i].Ready && q.Awaited != 0 {
			statuses[i].Fault = d.urge(c.Root, q.Awaited)
		}
	}
	return statuses
}

// urge puts a content ahead of others, and returns its fault. What failed before the upload is tried again at once.
func (d *Distributor) urge(root []byte, awaited uint64) (fault string) {
	defer d.review()
	d.mu.Lock()
	defer d.mu.Unlock()
	l := d.lacking[string(root)]
	if l == nil {
		return ""
	}
	if l.urgent = true; l.tried < awaited {
		l.due, l.fault = time.Time{}, ""
	}
	return l.fault
}

// review makes Run look at all contents again.
func (d *Distributor) review() {
	select {
	case d.wake <- struct{}{}:
	default:
	}
}

// ask returns what a node has of some contents. A node that does not answer has none.
func (d *Distributor) ask(ctx context.Context, node string, awaited uint64, roots ...[]byte) []message.ContentStatus {
	q := &message.ContentQuestion{Awaited: awaited}
	for _, root := range roots {
		q.Contents = append(q.Contents, message.Content{Root: root})
	}
	if node == d.config.Self {
		return d.answer(q)
	}
	answer, err := interconnect.Call(ctx, d.config.Hub, node, operation.ResourceStatus, q)
	if err != nil || len(answer.Contents) != len(roots) {
		return make([]message.ContentStatus, len(roots))
	}
	return answer.Contents
}
