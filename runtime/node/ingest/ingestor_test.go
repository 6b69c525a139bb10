package ingest

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/node"
	"nervix/runtime/node/kinds"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/relay"
	"nervix/runtime/watermark"
)

type idleSource struct{}

func (idleSource) Ready() <-chan struct{}                         { return nil }
func (idleSource) Run(context.Context, connector.Admission) error { return nil }

// Groups of records that do not decode leave nothing behind, however many come in a row.
func TestUndecodableGroupsTakeNoRoom(t *testing.T) {
	env, _ := nodetest.Environment(t)
	env.Revision.Endpoints = []revision.Endpoint{{Name: "e"}}
	env.Connectors["ENDPOINT"] = connector.System{
		OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) { return idleSource{}, nil },
	}
	made, err := New(t.Context(), env, &revision.Node{}, &revision.Ingestor{
		Source: &revision.EndpointSource{}, Delivery: revision.Delivery{Mode: revision.AckModeParallel}, GeneralError: revision.ErrorActionLog,
	})
	require.NoError(t, err)
	for range 100 {
		attempt, err := made.work.Admit(t.Context(), connector.Payloads{Lines: []byte("broken")})
		require.NoError(t, err)
		settled, err := attempt.Wait(t.Context(), 0)
		require.NoError(t, err)
		require.True(t, settled)
		require.NoError(t, attempt.Err(0), "LOG settles the record")
	}
	require.Empty(t, made.work.shared.acks)
}

// pages is an ingestor before a window. Its payloads lie in a log, and are CSV files of times.
type pages struct {
	*Ingestor
	t   *testing.T
	log ack.Log
	out *relay.Inbox
}

func newPages(t *testing.T, changes ...func(*revision.ExecutionRevision)) *pages {
	env, clock := nodetest.Environment(t)
	clock.Time = 1 << 60
	r := env.Revision
	r.Endpoints, r.Schemas[0].Fields = []revision.Endpoint{{Name: "e"}}, []revision.Field{{Name: "at", Type: datatype.Type{Kind: datatype.KindDatetime}}}
	r.Codecs[0].Wire, r.Relays[0].Branch = &revision.TextWire{Format: revision.TextFormatCsv, Separator: ',', Header: true}, revision.BranchContract{}
	for _, change := range changes {
		change(r)
	}
	env.Relays[0] = relay.New("in", columnar.ArrowSchema(&r.Schemas[0]), 1)
	env.Connectors["ENDPOINT"] = connector.System{
		OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) { return idleSource{}, nil },
	}
	made, err := New(t.Context(), env, &revision.Node{}, &revision.Ingestor{
		Source: &revision.EndpointSource{}, Delivery: revision.Delivery{Mode: revision.AckModeParallel}, GeneralError: revision.ErrorActionLog,
		TimestampColumn: new(uint32), Routes: []revision.Route{{Construction: nodetest.Inherit(1)}},
	})
	require.NoError(t, err)
	p := &pages{Ingestor: made, t: t, out: relay.NewInbox(func() int { return 1000 }, make(chan struct{}, 1))}
	env.Relays[0].Attach(&relay.Consumer{Inbox: p.out, Attached: true})
	minute := revision.WindowBound{Duration: int64(time.Minute)}
	windows := &revision.Processor{
		Inputs: []revision.Input{{Relay: 0}}, Operation: &revision.WindowProcessor{Width: minute, Step: minute, Alignment: &revision.Alignment{}},
	}
	window, err := node.NewProcessor(env, &revision.Node{}, windows, kinds.Of(windows))
	require.NoError(t, err)
	node.Link([]*node.Task{made.Task, window})
	made.Progress().CheckBacklog()
	return p
}

func TestSenderThatHasClosedItsSideLearnsOfARefusedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPages(t, func(r *revision.ExecutionRevision) { r.Schemas[0].Fields[0].Nullable = true })
		ctx, closeSide := context.WithCancel(t.Context())
		piece, refused := &connector.Piece{Gone: make(chan struct{})}, make(chan int, 1)
		go func() {
			_, err := p.work.Admit(ctx, connector.Payloads{Records: [][]byte{[]byte("at,other\n,1\n")}, Piece: piece})
			assert.NoError(t, err)
			refused <- len(piece.Refused)
		}()
		synctest.Wait()
		closeSide()
		synctest.Wait()
		p.rows()
		require.Equal(t, 1, <-refused)
	})
}

// admit brings payloads from offset 0 on, each with rows at some seconds. A negative one is no time.
func (p *pages) admit(seconds ...[]int64) *ack.Root {
	var payloads connector.Payloads
	for offset, rows := range seconds {
		text := "at\n"
		for _, second := range rows {
			if second < 0 {
				text += "no"
			}
			text += time.Unix(second, 0).UTC().Format(time.RFC3339) + "\n"
		}
		payloads.Records = append(payloads.Records, []byte(text))
		payloads.Positions = append(payloads.Positions, connector.Position{Offset: int64(offset), Log: &p.log})
	}
	attempt, err := p.work.Admit(p.t.Context(), payloads)
	require.NoError(p.t, err)
	return attempt.(*ack.Root)
}

// rows returns the shares and marks of what the ingestor makes of its queue.
func (p *pages) rows() (shares []ack.Share, marks []int64) {
	for found := true; found; {
		_, found = p.work.Poll(p.t.Context())
	}
	for b := p.out.Take(); b != nil; b = p.out.Take() {
		for row := range b.Rows {
			shares, marks = append(shares, b.Acks.Row(row)), append(marks, b.Marks[row])
		}
	}
	return shares, marks
}

func TestPayloadIsAcknowledgedWithItsLastRow(t *testing.T) {
	p := newPages(t)
	root := p.admit([]int64{1, 2, 3}, nil, []int64{4, -1}, []int64{5}, []int64{6, 7})
	shares, _ := p.rows()
	var positions [][2]int64
	for _, share := range shares {
		positions = append(positions, [2]int64{share.Position().Offset, int64(share.Position().Item)})
	}
	require.Equal(t, [][2]int64{{0, 1}, {0, 2}, {0, 3}, {3, 0}, {4, 1}, {4, 2}}, positions)
	shares[5].Resolve(ack.ErrStopped)
	ack.Shares(shares[1:5]).Resolve(nil)
	require.Equal(t, "open", nodetest.Outcomes(root))
	shares[0].Resolve(nil)
	require.Equal(t, "<nil>, <nil>, <nil>, <nil>, "+ack.ErrStopped.Error(), nodetest.Outcomes(root))
}

// An attempt may time out while its payload still waits for the ingestor. Only the second copy counts.
func TestPayloadThatComesAgainIsNotLateForItsOwnRows(t *testing.T) {
	p := newPages(t)
	p.admit([]int64{1, 100}).Abandon(ack.ErrStopped)
	p.admit([]int64{1, 100})
	_, marks := p.rows()
	require.Equal(t, []int64{watermark.None, int64(time.Second), watermark.None, int64(time.Second)}, marks)
}

func TestAnIngestorThatMayHaveASuccessorTakesNothing(t *testing.T) {
	p, stale := newPages(t), &connector.Held{Lossless: true}
	p.work.host.Env().Stale = func(string) *connector.Held { return stale }
	_, err := p.work.Admit(t.Context(), connector.Payloads{Records: [][]byte{[]byte("at\n2026-01-01T00:00:00Z\n")}})
	require.ErrorIs(t, err, stale)

	p.work.progress = watermark.New(p.work.host.Env().Clock, true)
	p.work.progress.Open()
	mark := func() int64 {
		b := message.Barrier{Aligned: true, Mark: watermark.Any}
		p.work.Mark(&b)
		return b.Mark
	}
	require.Equal(t, watermark.None, mark(), "the records that wait must not become late")
	stale = nil
	require.Equal(t, watermark.Any, mark())
}

func TestRowsOfFilesHavePositionsAndMarksOnlyInTimeOrder(t *testing.T) {
	for unordered, second := range map[bool]int64{false: int64(100 * time.Second), true: watermark.None} {
		p := newPages(t)
		for i, at := range []string{"1970-01-01T00:01:40Z", "1970-01-01T00:00:01Z"} {
			_, err := p.work.Admit(t.Context(), connector.Payloads{
				Records: [][]byte{[]byte("at\n" + at)}, Log: &p.log, Offset: int64(7 + i),
				File: &connector.FilePart{Lines: []int64{2}, Starts: []connector.Start{{}}, Unordered: unordered},
			})
			require.NoError(t, err)
		}
		shares, marks := p.rows()
		require.Equal(t, []int64{watermark.None, second}, marks)
		require.Same(t, &p.log, shares[1].Position().Log)
		require.EqualValues(t, 8, shares[1].Position().Offset)
	}
}
