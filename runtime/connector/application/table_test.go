package application

import (
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	wire "nervix/generated/session"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/handle"
)

const (
	timeout = 10 * time.Second
	backoff = time.Second
)

var (
	in  = handle.Step{Domain: "d", Name: "in"}
	out = handle.Step{Domain: "d", Name: "out", Emitter: true}
)

// graph has the steps in and out, with one field n.
func graph(contract string, window uint64) *revision.ExecutionRevision {
	exchange := revision.Exchange{Types: []string{"I64"}, Contract: []byte(contract)}
	delivery := revision.Delivery{Window: window, AckTimeout: int64(timeout), Retry: revision.Retry{Backoff: int64(backoff), Max: int64(4 * backoff)}}
	return &revision.ExecutionRevision{
		Domain: "d", Mode: revision.BuildModeRunning,
		Schemas: []revision.Schema{{Fields: []revision.Field{{Name: "n", Type: datatype.Type{Kind: datatype.KindI64}}}}},
		Nodes: []revision.Node{
			{Identity: revision.Identity{Name: "in"}, Plan: &revision.Ingestor{Source: &revision.ClientSource{Exchange: exchange}, Delivery: delivery}},
			{Identity: revision.Identity{Name: "out"}, Plan: &revision.Emitter{Sink: &revision.ClientSink{Exchange: exchange}, Delivery: delivery}},
		},
	}
}

func here(revision.Identity) bool { return true }

// journal collects what happens on other goroutines.
type journal[T any] struct {
	mu      sync.Mutex
	entries []T
}

func (j *journal[T]) add(entry T) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries = append(j.entries, entry)
}

// news returns what was added since the last call, once everything has come to rest.
func (j *journal[T]) news() (entries []T) {
	synctest.Wait()
	j.mu.Lock()
	defer j.mu.Unlock()
	entries, j.entries = j.entries, nil
	return entries
}

// peer is a handle.Client.
type peer struct {
	journal[string]
	outputs journal[*wire.Output]
	credit  handle.Credit
	handle  handle.Handle
	claim   handle.Claim
}

func attach(t *testing.T, table *Table, step handle.Step, batches uint64) *peer {
	p := &peer{credit: handle.Credit{Batches: batches, Bytes: 100}}
	var err error
	p.handle, err = table.Open(step, p)
	require.NoError(t, err)
	return p
}

func (p *peer) Opened(terms handle.Terms) (handle.Credit, error) {
	p.claim.Epoch = terms.Epoch
	return p.credit, nil
}

func (p *peer) Claim() handle.Claim                  { return p.claim }
func (p *peer) Output(output *wire.Output)           { p.outputs.add(output) }
func (p *peer) Ended(reason wire.HandleEnd, _ error) { p.add(reason.String()) }
func (p *peer) Admission(admitting bool) {
	p.add(map[bool]string{true: "open", false: "suspended"}[admitting])
}

func streamOf(t *testing.T, rows string, fields ...arrow.Field) []byte {
	record, _, err := array.RecordFromJSON(memory.DefaultAllocator, arrow.NewSchema(fields, nil), strings.NewReader(rows))
	require.NoError(t, err)
	stream, err := arrowipc.Encode(record)
	require.NoError(t, err)
	return stream
}

func TestHandlesEndWithTheirStepOrItsContract(t *testing.T) {
	without := graph("a", 1)
	without.Nodes = nil
	for want, change := range map[string]func(*Table){
		"":                func(table *Table) { table.Follow(graph("a", 1), here); table.End("other", false) },
		"ContractChanged": func(table *Table) { table.Follow(graph("b", 1), here) },
		"Moved":           func(table *Table) { table.Follow(graph("a", 1), func(revision.Identity) bool { return false }) },
		"Dropped":         func(table *Table) { table.Follow(without, here) },
		"DomainStopped":   func(table *Table) { table.Follow(&revision.ExecutionRevision{Domain: "d"}, here) },
		"OwnerLost":       func(table *Table) { table.End("d", true) },
	} {
		synctest.Test(t, func(t *testing.T) {
			table := NewTable()
			table.Follow(graph("a", 1), here)
			producer, consumer := attach(t, table, in, 1), attach(t, table, out, 1)
			change(table)
			require.Equal(t, want, strings.Join(producer.news(), " "))
			require.Equal(t, want, strings.Join(consumer.news(), " "))
			if _, err := table.Open(in, &peer{}); want == "" || want == "ContractChanged" {
				require.NoError(t, err)
			} else {
				require.ErrorIs(t, err, failure.CodeStepUnavailable)
			}
		})
	}
}
