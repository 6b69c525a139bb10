package execution

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/function"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

func TestASnapshotHoldsWhatWasBuiltFromItsRevision(t *testing.T) {
	b, library := newBench(t), &shelf{place: t.TempDir()}
	b.host.config.Content = library
	require.NoError(t, os.Mkdir(filepath.Join(library.place, "one"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(library.place, "one", "file"), []byte(`{"code":"a","secret":"s"}`), 0o600))
	r, table := b.passing("pass"), tabled(revision.BuildModeRunning, "one")
	table.Codecs[0].Schema, table.HashMaps[0].Codec = uint32(len(r.Schemas)), uint32(len(r.Codecs))
	r.Schemas, r.Codecs, r.HashMaps = append(r.Schemas, table.Schemas...), append(r.Codecs, table.Codecs...), table.HashMaps
	b.run(r)
	settled(t, b.feed(`{"tenant":"a","amount":1}`))
	s := b.host.Domain("shop").Snapshot()
	require.Same(t, r, s.Revision)
	require.Equal(t, []int{2, 3}, []int{len(s.Relays), len(s.Tasks)})
	require.NotNil(t, s.Branches["by_tenant"].Find(`{"tenant":"a"}`))
	require.NotNil(t, s.Lookup("zones", "a"))
}

// A row that looked its domain up, or waited for the turn of its changes, would never arrive.
func TestRowsNeedNoRegistryOfTheHost(t *testing.T) {
	b := newBench(t)
	b.run(b.passing("pass"))
	turn := b.host.slot("shop").turn
	turn <- struct{}{}
	defer func() { <-turn }()
	b.host.mu.Lock()
	defer b.host.mu.Unlock()
	for _, tenant := range []string{"a", "a", "b"} {
		attempt := b.feed(`{"tenant":"` + tenant + `","amount":1}`)
		settled(t, attempt)
		require.NoError(t, attempt.Err(0))
	}
}

// tries is a sink that tells what it is given, and takes it the fourth time.
type tries struct {
	*store
	given chan string
}

func (s tries) Publish(_ context.Context, messages []connector.Message, outcomes []error) {
	s.given <- string(messages[0].Payload)
	if outcomes[0] = nil; len(s.given) < cap(s.given) {
		outcomes[0] = errBroken
	}
}

// The record holds a new UUID each time that it is built.
func TestARetrySendsTheWriteThatWasPrepared(t *testing.T) {
	b := newBench(t)
	sink := tries{b.sink, make(chan string, 4)}
	b.host.config.Connectors["NATS"] = connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) { return sink, nil }}
	r := b.passing("pass")
	construction := &r.Nodes[1].Plan.(*revision.Emitter).Construction
	construction.Registers, construction.Operations[0] = 1, &revision.AssignColumn{Fields: []string{"output.tenant"}, Value: revision.Block{
		Instructions: []revision.Instruction{{Type: typed(datatype.KindString), Step: &revision.CallStep{Function: uint32(function.UUIDV4)}}},
	}}
	b.run(r)
	settled(t, b.feed(`{"tenant":"a","amount":1}`))
	first := <-sink.given
	require.Regexp(t, `"tenant":"[-0-9a-f]{36}"`, first)
	require.Equal(t, []string{first, first, first}, []string{<-sink.given, <-sink.given, <-sink.given})
}

// The domain saves the rows of a relay that the record has not reached.
func TestRowsOnTheirWayAreNeverSaved(t *testing.T) {
	disk := newDisk(t)
	b := disk.start()
	r := b.passing("pass")
	r.Relays[1].Materialized = true
	r.Nodes[2].Plan.(*revision.Processor).Routes[0].Flush = &revision.Flush{Interval: int64(time.Hour), MaxBytes: 1 << 20}
	b.run(r)
	attempt := b.feed(`{"tenant":"a","amount":1}`)
	pass := b.host.Domain("shop").Snapshot().byID[r.Nodes[2].Identity].task
	require.Eventually(t, func() bool { return pass.Pending() == 1 }, time.Minute, time.Millisecond)
	b.save()
	require.Equal(t, 1, attempt.(*ack.Root).Open())

	after := disk.crash().start()
	after.run(r)
	require.Zero(t, after.host.Domain("shop").Outstanding())
	after.host.Close(t.Context())
	require.Empty(t, after.sink.records, "a stop would have flushed it")
}
