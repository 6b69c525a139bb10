package search

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"nervix/runtime/connector"
)

// ballast is a record that does not decode. It makes a group so large that it is decoded outside the lock of its
// ingestor. The report of its failure then takes fake time, which decoding by itself does not.
var ballast = bytes.Repeat([]byte("{"), 40<<10)

// tapped puts a tap between each source of a system and its ingestor.
func (r *run) tapped(system connector.System) connector.System {
	return connector.System{
		OpenSource: func(ctx context.Context, config connector.SourceConfig) (connector.Source, error) {
			config.Offsets = offsets{config.Offsets, r.faults}
			source, err := system.OpenSource(ctx, config)
			return &tap{Source: source, run: r, node: r.graph.find(config.Ingestor), backlog: config.Backlog}, err
		},
		OpenSink: func(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
			return sink{r, config.Emitter}, nil
		},
	}
}

// tap gives each delivery of a record a number of its own, and tells the ledger what the source hears of it.
type tap struct {
	connector.Source
	connector.Admission
	*run
	node    *node
	backlog *connector.Backlog
}

func (t *tap) Run(ctx context.Context, admission connector.Admission) error {
	t.Admission = admission
	ended := make(chan error, 1)
	go func() { ended <- t.Source.Run(ctx, t) }()
	<-t.Ready()
	t.ledger.listen(t.node, true)
	<-ctx.Done()
	t.ledger.listen(t.node, t.backlog != nil && t.backlog.Continued.Load())
	return <-ended
}

func (t *tap) Admit(ctx context.Context, payloads connector.Payloads) (connector.Attempt, error) {
	var rows []*row
	group := connector.Payloads{Positions: payloads.Positions, Arrived: payloads.Arrived + t.faults.skew.Load()}
	for _, text := range slices.Concat(payloads.Records, bytes.Fields(payloads.Lines)) {
		number, err := strconv.ParseInt(string(text), 10, 64)
		if err != nil {
			t.fail("intake: %s got %q, which nobody sent", t.node.name, text)
		}
		made := t.ledger.offer(t, record(number))
		rows, group.Records = append(rows, made), append(group.Records, made.payload())
	}
	if !t.node.acknowledges() && len(rows) > 0 && rows[0].entry.record%7 == 0 {
		group.Records = append(group.Records, ballast)
	}
	attempt, err := t.Admission.Admit(ctx, group)
	if err != nil {
		if errors.As(err, new(*connector.Held)) {
			t.reach("group held")
		}
		return nil, err
	}
	if t.ledger.admit(t, rows); attempt == nil {
		return nil, nil
	}
	return &tappedAttempt{attempt, t, rows}, nil
}

type tappedAttempt struct {
	connector.Attempt
	tap  *tap
	rows []*row
}

func (a *tappedAttempt) Wait(ctx context.Context, timeout time.Duration) (bool, error) {
	settled, err := a.Attempt.Wait(ctx, timeout)
	if settled {
		a.tap.ledger.conclude(a.tap, a.rows, a.Err)
	}
	return settled, err
}

func (a *tappedAttempt) Abandon(err error) {
	a.Attempt.Abandon(err)
	a.tap.ledger.conclude(a.tap, a.rows, a.Err)
}
