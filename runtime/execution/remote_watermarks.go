package execution

import (
	"context"
	"slices"
	"sync"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/interconnect"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/watermark"
)

// remoteWatermarks are the sources of other nodes that windows and correlators of this one depend on: by node, then by
// ingestor.
type remoteWatermarks map[string]map[string]*watermark.Remote

// followSources tells the tasks of a snapshot their sources on all nodes, and returns the remote watermarks among those.
func (s *Snapshot) followSources(present remoteWatermarks, read func()) remoteWatermarks {
	next, consulted := remoteWatermarks{}, s.layout.consulted()
	follow := func(f flow, inputs []string) node.Followed {
		var sources []node.Source
		ingestors, redated := s.layout.ingestorsBefore(f, inputs)
		for _, before := range ingestors {
			ingestor, name := before.identity, partition.Declared(before.identity.Name)
			finite := before.finite && !s.env.Replayed // in a replay, all inputs end together
			for _, host := range s.layout.hosts[ingestor] {
				if local, runs := s.byID[ingestor]; host != s.layout.self {
					remote := next.take(present, host, ingestor.Name, read)
					remote.ExpectSnapshot(before.snapshot)
					sources = append(sources, node.Source{Name: name, Progress: remote, Dated: before.dated, Finite: finite})
				} else if runs {
					sources = append(sources, node.Source{Name: name, Progress: local.task.Progress(), Dated: before.dated, Finite: finite})
				}
			}
		}
		return node.Followed{Sources: sources, Redated: redated, Consulted: consulted[f.identity]}
	}
	for _, f := range s.layout.flows {
		found, runs := s.byID[f.identity]
		if runs && s.layout.needs[f.identity] != 0 && f.identity.Kind != revision.NodeKindEmitter {
			found.task.Follow(follow(f, f.left), follow(f, f.right))
		}
	}
	return next
}

// take returns the remote watermark of a source, which is the present one if there is one.
func (m remoteWatermarks) take(present remoteWatermarks, host, ingestor string, read func()) *watermark.Remote {
	if m[host] == nil {
		m[host] = map[string]*watermark.Remote{}
	}
	if m[host][ingestor] == nil {
		m[host][ingestor] = present[host][ingestor]
		if m[host][ingestor] == nil {
			m[host][ingestor] = watermark.NewRemote(ingestor, read)
		}
	}
	return m[host][ingestor]
}

// restAfter is the number of rounds without a reading after which the other nodes are not asked any more.
const restAfter = 3

// noteReading tells watchSources that a task has read a remote watermark.
func (d *Domain) noteReading() {
	select {
	case d.sourcesRead <- struct{}{}:
	default:
	}
}

// watchSources keeps the remote watermarks up to date. It rests while no task reads them or retains a row that waits
// for them, so that an idle domain sends nothing.
func (d *Domain) watchSources(ctx context.Context) {
	for unread := 0; ctx.Err() == nil; unread++ {
		if unread >= restAfter && !d.snapshot.Load().awaitsSources() {
			if unread = 0; !d.rest(ctx) {
				return
			}
		}
		s := d.snapshot.Load()
		var round sync.WaitGroup
		for host, of := range s.remoteWatermarks {
			round.Go(func() { d.askSources(ctx, s.Revision.Domain, host, of) })
		}
		round.Wait()
		clock.Sleep(ctx, operator.RemoteInterval)
		select {
		case <-d.sourcesRead:
			unread = 0
		default:
		}
	}
}

// awaitsSources reports whether a task holds rows whose time depends on the progress of other nodes. A join learns that
// from its barriers.
func (s *Snapshot) awaitsSources() bool {
	return len(s.remoteWatermarks) > 0 && slices.ContainsFunc(s.Tasks, func(t *node.Task) bool {
		return s.layout.needs[t.Identity()] != 0 && !t.Joins() && t.Retains() > 0
	})
}

// rest waits for the next reading. It returns false when the context ends first.
func (d *Domain) rest(ctx context.Context) bool {
	select {
	case <-d.sourcesRead:
	case <-ctx.Done():
		return false
	}
	for _, of := range d.snapshot.Load().remoteWatermarks {
		for _, remote := range of {
			remote.Wake(d.clock.Now())
		}
	}
	return true
}

func (d *Domain) askSources(ctx context.Context, domain, host string, of map[string]*watermark.Remote) {
	question := &message.Progresses{Domain: domain}
	for _, remote := range of {
		question.Sources = append(question.Sources, remote.Question())
	}
	var answers []message.SourceProgress
	ctx, cancel := context.WithTimeout(ctx, 2*operator.RemoteInterval)
	defer cancel()
	if answer, err := interconnect.Call(ctx, d.config.Peers.port.Hub(), host, operation.SourceProgress, question); err == nil {
		answers = answer.Sources
	}
	for _, asked := range question.Sources {
		var told *message.SourceProgress
		if at := slices.IndexFunc(answers, func(a message.SourceProgress) bool { return a.Ingestor == asked.Ingestor }); at >= 0 {
			told = &answers[at]
		}
		of[asked.Ingestor].Hear(d.clock.Now(), asked, told)
	}
}
