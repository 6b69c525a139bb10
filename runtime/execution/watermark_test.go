package execution

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/watermark"
)

func alignedMinutes() *revision.WindowProcessor {
	minute := revision.WindowBound{Duration: int64(time.Minute)}
	plan := countAndSum(minute, minute)
	plan.Alignment = &revision.Alignment{}
	return plan
}

// yesterday returns a record of a minute of the day before the bubble.
func yesterday(partition int32, offset, amount int64, minute time.Duration) logRecord {
	return logRecord{partition: partition, tenant: "a", offset: offset, amount: amount, at: bubbleStart + int64(minute*time.Minute-24*time.Hour)}
}

// All records are written at once, after a backlog check that found the topic empty and before the next.
func TestFirstRecordsOfAnEmptyTopicAreNotLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startProcess(t, dated(alignedMinutes()), nil)
		time.Sleep(1100 * time.Millisecond) // between two barriers
		p.checkBacklog()
		p.backlog = []logRecord{yesterday(0, 0, 1, 0), yesterday(0, 1, 2, 5), yesterday(1, 0, 4, 0)}
		p.deliver(p.backlog[:2]...)
		time.Sleep(20 * time.Millisecond)
		p.deliver(p.backlog[2])
		p.commit(p.backlog...)
		time.Sleep(time.Second)
		require.Equal(t, []string{sumText("a", 5)}, p.published())
	})
}

// After a rebalance, the records of a group that failed come again in smaller groups.
func TestRecordsThatComeAgainInSmallerGroupsAreNotLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rows := []logRecord{yesterday(0, 0, 1, 0), yesterday(0, 1, 2, 0), yesterday(0, 2, 4, 5)}
		p := startProcess(t, dated(alignedMinutes()), rows)
		p.progress.Observe(0, 0, 2, []int64{rows[0].at, rows[1].at, rows[2].at}, nil) // they failed before the window
		for _, row := range rows {
			p.deliver(row)
			p.commit(row)
			time.Sleep(time.Second)
		}
		require.Equal(t, []string{sumText("a", 3)}, p.published())
	})
}

// The sender of a body that timed out is told to send it again.
func TestBodyThatIsSentAgainIsNotLate(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := dated(alignedMinutes())
		r.Nodes[0].Plan.(*revision.Ingestor).Routes[0].Flush = &revision.Flush{Interval: int64(time.Second), MaxBytes: 1 << 20}
		b.run(r)
		const past = -40 * 365 * 24 * time.Hour
		body := []string{event(1, past), event(2, past+5*time.Minute)}
		first := b.feed(body...)
		b.settle()
		first.Abandon(ack.ErrStopped)
		b.feed(body...)
		time.Sleep(2 * time.Minute)
		require.Equal(t, []string{sumText("a", 1), sumText("a", 2)}, b.settle())
	})
}

// The window has stored the later row of a body, whose earlier row was still on its way at the crash.
func TestBodyThatIsSentAgainAfterACrashIsNotLate(t *testing.T) {
	const past = -40 * 365 * 24 * time.Hour
	for name, c := range map[string]struct {
		earlier, repeated, want []string
	}{
		"first body":     {nil, []string{event(1, past)}, []string{sumText("a", 1), sumText("a", 2)}},
		"later body":     {[]string{event(4, past)}, []string{event(1, past)}, []string{sumText("a", 2), sumText("a", 5)}},
		"never repeated": {[]string{event(4, past-time.Hour)}, nil, []string{sumText("a", 2), sumText("a", 4)}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := newDisk(t)
				b, progress := d.startEndpoint(dated(alignedMinutes()))
				for _, record := range c.earlier {
					b.feed(record)
				}
				b.settle()
				progress.Attempt() // it never ends
				b.feed(event(2, past+5*time.Minute))
				time.Sleep(3 * time.Second)
				require.Empty(t, b.settle())
				d = d.crash()
				b.host.Close(context.Background())

				b, _ = d.startEndpoint(dated(alignedMinutes()))
				for _, record := range c.repeated {
					b.feed(record)
				}
				time.Sleep(10 * time.Minute)
				require.ElementsMatch(t, c.want, b.settle())
			})
		})
	}
}

// startEndpoint runs a graph behind a source without a log.
func (d *disk) startEndpoint(r *revision.ExecutionRevision) (b *bench, progress *watermark.Source) {
	b = d.start()
	b.host.config.alarm = nil
	b.host.config.Connectors["ENDPOINT"] = connector.System{OpenSource: func(_ context.Context, c connector.SourceConfig) (connector.Source, error) {
		progress = c.Progress
		return b.source, nil
	}}
	b.run(r)
	time.Sleep(2 * time.Second)
	return b, progress
}

// A step upstream has acknowledged the last rows, and brings them to the window only after the crash.
func TestRowsThatWereStoredUpstreamCloseWindowsAfterACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const past = -40 * 365 * 24 * time.Hour
		route := revision.Route{Construction: inherit(0, 1), Flush: immediate, OnError: logged}
		d, r := newDisk(t), before(dated(alignedMinutes()), &revision.Reorderer{MaxTime: int64(time.Second)}, route)
		b, _ := d.startEndpoint(r)
		b.feed(event(1, past))
		time.Sleep(5 * time.Second)
		b.feed(event(2, past+24*time.Hour))
		require.Empty(t, b.settle())
		d = d.crash()
		b.host.Close(context.Background())
		b, _ = d.startEndpoint(r)
		time.Sleep(10 * time.Minute)
		require.Equal(t, []string{sumText("a", 1), sumText("a", 2)}, b.settle())
	})
}

func TestFinishedFilesCloseNoWindowBeforeTheLiveSourceHasBegun(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r, files := dated(alignedMinutes()), &bench{t: t, source: newPipe()}
		r.Nodes = append(r.Nodes, r.Clone().Nodes[0])
		r.Nodes[3].Identity.Name, r.Nodes[3].Plan.(*revision.Ingestor).Source = "archive", &revision.FileSource{}
		var progress *watermark.Source
		b.host.config.Connectors["FILES"] = connector.System{OpenSource: func(_ context.Context, c connector.SourceConfig) (connector.Source, error) {
			progress = c.Progress
			return files.source, nil
		}}
		b.run(r)
		const past = -40 * 365 * 24 * time.Hour
		files.feed(event(1, past-time.Hour), event(2, past))
		b.settle()
		progress.Finish()
		time.Sleep(time.Hour)
		require.Equal(t, []string{sumText("a", 1)}, b.settle())
		b.feed(event(4, past+time.Second), event(8, past+24*time.Hour))
		time.Sleep(2 * time.Minute)
		require.Equal(t, []string{sumText("a", 1), sumText("a", 6), sumText("a", 8)}, b.settle(), "the files hold nobody back")
	})
}

func TestWindowThatNeverHadARowHoldsNoWatermarkBack(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := before(dated(alignedMinutes()), alignedMinutes(), sumRoute())
		r.Relays = append(r.Relays, revision.Relay{Name: "quiet", Schema: 2, Branch: revision.BranchContract{Branched: true}, Capacity: 1})
		quiet := r.Clone().Nodes[3]
		quiet.Identity.Name, quiet.Plan.(*revision.Processor).Inputs[0].Relay = "quiet", 3
		r.Nodes = append(r.Nodes, quiet)
		b.run(r)
		b.feed(event(1, -40*365*24*time.Hour))
		time.Sleep(10 * time.Minute)
		require.Equal(t, []string{sumText("a", 1)}, b.settle())
	})
}

// One endpoint runs an hour behind the other.
func TestSlowerSourceStillCountsAfterAStop(t *testing.T) {
	for name, stops := range map[string]bool{"running": false, "stopped": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, b *bench) {
				r, fast := b.runTwoSources()
				const past = -40 * 365 * 24 * time.Hour
				b.feed(event(1, past))
				fast.feed(event(100, past+time.Hour))
				if b.settle(); stops {
					b.move(1, passive(r.Clone()), &revision.Lifecycle{Mode: revision.BuildModePassive})
					b.move(2, r.Clone(), &revision.Lifecycle{})
				}
				time.Sleep(time.Second)
				b.feed(event(2, past+time.Second))
				time.Sleep(2 * time.Minute)
				require.Equal(t, []string{sumText("a", 3)}, b.settle())
			})
		})
	}
}

// runTwoSources runs ALIGNED minutes behind the source of the bench and another one.
func (b *bench) runTwoSources() (*revision.ExecutionRevision, *bench) {
	r, fast, opened := dated(alignedMinutes()), &bench{t: b.t, source: newPipe()}, 0
	r.Nodes = append(r.Nodes, r.Clone().Nodes[0])
	r.Nodes[3].Identity.Name = "fast"
	b.host.config.Connectors["ENDPOINT"] = connector.System{OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) {
		opened++
		return []*pipe{fast.source, b.source}[opened%2], nil
	}}
	b.run(r)
	return r, fast
}

func TestIdleSourceWithAnUnsetClockHoldsNobodyBack(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		_, right := b.runTwoSources()
		b.feed(event(1, -time.Duration(origin)))
		right.feed(event(2, time.Duration(bubbleStart-origin)))
		time.Sleep(2 * time.Minute)
		require.Equal(t, []string{sumText("a", 1), sumText("a", 2)}, b.settle())
	})
}

func TestFastClockInABacklogMakesNobodyLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rows := []logRecord{yesterday(0, 0, 1, 0), yesterday(0, 1, 100, 60), yesterday(0, 2, 2, 0), yesterday(0, 3, 4, 2)}
		rows[1].written = time.Unix(0, rows[0].at)
		p := startProcess(t, dated(alignedMinutes()), rows)
		p.deliver(rows...)
		p.commit(rows...)
		time.Sleep(time.Second)
		require.Equal(t, []string{sumText("a", 3)}, p.published())
	})
}
