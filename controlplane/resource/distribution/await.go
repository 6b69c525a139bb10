package distribution

import (
	"context"
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/record"
	"nervix/runtime/clock"
)

const (
	// An upload waits for basePatience, and longer by its size and by its files, each of which is synced.
	basePatience, patiencePerMiB, patiencePerFile = 2 * time.Minute, time.Second, 20 * time.Millisecond
	// firstRound lies between the first two rounds of questions. It doubles up to lastRound.
	firstRound, lastRound = 5 * time.Millisecond, 250 * time.Millisecond
	// maxAsked is the contents in one question.
	maxAsked = 4096
)

// Await returns once every available node has the content of an upload, which the state must name. It fails with
// failure.UploadNotStored, failure.UploadNotFetched, or the error of the context.
func (d *Distributor) Await(ctx context.Context, upload *record.ResourceVersion) error {
	patience := basePatience + time.Duration(upload.Bytes>>20)*patiencePerMiB + time.Duration(upload.Files)*patiencePerFile
	patience = patience.Truncate(time.Second)
	deadline := time.Now().Add(patience)
	named, _ := d.config.Watch()
	for pause := firstRound; ; pause = min(2*pause, lastRound) {
		nodes, late := d.available(), ""
		for i, statuses := range d.survey(ctx, nodes, named.Index, [][]byte{upload.Root}) {
			if fault := statuses[0].Fault; fault != "" {
				return &failure.UploadNotStored{Node: nodes[i].Name, Reason: fault}
			}
			if !statuses[0].Ready && late == "" {
				late = nodes[i].Name
			}
		}
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case late == "" && slices.Equal(nodes, d.available()):
			return nil
		case late != "" && time.Now().After(deadline):
			return &failure.UploadNotFetched{Node: late, Within: patience}
		}
		clock.Sleep(ctx, pause)
	}
}

// Replica is what one member has of some contents.
type Replica struct {
	Node
	// Ready has one entry for each content. A node that is unavailable or does not answer has none ready.
	Ready []bool
}

// Replicas asks all members which of some contents they have.
func (d *Distributor) Replicas(ctx context.Context, roots [][]byte) (replicas []Replica) {
	nodes := d.config.Nodes()
	for i, statuses := range d.survey(ctx, nodes, 0, roots) {
		replica := Replica{Node: nodes[i], Ready: make([]bool, len(roots))}
		for j := range statuses {
			replica.Ready[j] = statuses[j].Ready
		}
		replicas = append(replicas, replica)
	}
	return replicas
}

// survey asks nodes side by side. It returns no statuses for one that is unavailable.
func (d *Distributor) survey(ctx context.Context, nodes []Node, awaited uint64, roots [][]byte) [][]message.ContentStatus {
	answers := make([][]message.ContentStatus, len(nodes))
	var asking sync.WaitGroup
	for i, n := range nodes {
		if n.Available {
			asking.Go(func() {
				for some := range slices.Chunk(roots, maxAsked) {
					answers[i] = append(answers[i], d.ask(ctx, n.Name, awaited, some...)...)
				}
			})
		}
	}
	asking.Wait()
	return answers
}

func (d *Distributor) available() []Node {
	return slices.DeleteFunc(d.config.Nodes(), func(n Node) bool { return !n.Available })
}
