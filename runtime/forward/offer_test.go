package forward

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/branch"
	"nervix/runtime/interconnect"
)

// offer sends a body by hand, in the name of a process. It reports whether the receiver has asked for the body.
func (p *process) offer(w *world, e *end, sequence, registration uint64, body []byte) (*message.Verdict, bool) {
	offer := &message.Offer{Channel: e.channel.Message(), Stamp: first, Sender: 1, Sequence: sequence, Receiver: e.id, Registration: registration}
	verdict, granted, err := interconnect.Deliver(w.Context(), p.hub, "b", operation.RelayDelivery, offer, body, nil)
	require.NoError(w, err)
	return verdict, granted
}

func streamOf(t *testing.T, fields []arrow.Field, columns []arrow.Array, options ...ipc.Option) []byte {
	var stream bytes.Buffer
	record := array.NewRecordBatch(arrow.NewSchema(fields, nil), columns, int64(columns[0].Len()))
	writer := ipc.NewWriter(&stream, append(options, ipc.WithSchema(record.Schema()))...)
	require.NoError(t, errors.Join(writer.Write(record), writer.Close()))
	return stream.Bytes()
}

func bodyOf(pieces ...[]byte) []byte {
	stream := slices.Concat(pieces...)
	return append(binary.LittleEndian.AppendUint64(nil, uint64(len(stream))), stream...)
}

func plainBody(t *testing.T, ids ...int64) []byte {
	rows := plain.tableOf(rowsOf(ids...))
	return bodyOf(streamOf(t, rows.fields, rows.columns))
}

func TestAFaultyBodyIsRefusedWithItsFault(t *testing.T) {
	const rows, marker = 101, 8
	sound := plain.tableOf(rowsOf(make([]int64, rows)...))
	good := streamOf(t, sound.fields, sound.columns)
	schemaOf := func(stream []byte) []byte { return stream[:8+binary.LittleEndian.Uint32(stream[4:])] }
	schema := schemaOf(good)
	record, end := good[len(schema):len(good)-marker], good[len(good)-marker:]
	claiming := func(length uint64) []byte {
		return bodyOf(bytes.ReplaceAll(good, binary.LittleEndian.AppendUint64(nil, length), binary.LittleEndian.AppendUint64(nil, 1<<40)))
	}
	with := func(name string, kind arrow.DataType) []byte {
		builder := array.NewBuilder(memory.DefaultAllocator, kind)
		builder.AppendEmptyValues(rows)
		return streamOf(t, append(slices.Clone(sound.fields), arrow.Field{Name: name, Type: kind}), append(slices.Clone(sound.columns), builder.NewArray()))
	}
	keys := streamOf(t, []arrow.Field{{Name: "k", Type: arrow.PrimitiveTypes.Int64}}, []arrow.Array{integers(1)})

	for name, c := range map[string]struct {
		body []byte
		want string
	}{
		"shorter than it says":  {bodyOf(good)[:100], errLength.Error()},
		"no marker":             {bodyOf(good[4:]), "message without a marker"},
		"no schema":             {bodyOf(record, end), "unexpected kind of message"},
		"no batch":              {bodyOf(schema, end), "metadata outside of the stream"},
		"two batches":           {bodyOf(schema, record, record, end), "more than one batch"},
		"two streams":           {bodyOf(good, good), "more than one batch"},
		"length of metadata":    {bodyOf(good[:4], []byte{0, 0, 0, 0x7f}, good[8:]), "metadata outside of the stream"},
		"length of the body":    {claiming(2 * 8 * rows), "body outside of the stream"},
		"length of a buffer":    {claiming(8 * rows), "buffer"},
		"unsupported type":      {bodyOf(with("#x", arrow.BinaryTypes.Binary)), "type"},
		"dictionary":            {bodyOf(with("#x", &arrow.DictionaryType{IndexType: arrow.PrimitiveTypes.Int8, ValueType: arrow.BinaryTypes.String})), "dictionar"},
		"compression":           {bodyOf(streamOf(t, sound.fields, sound.columns, ipc.WithZstd())), "compress"},
		"batch of other schema": {bodyOf(schemaOf(with("#x", arrow.PrimitiveTypes.Int64)), record, end), "malformed Arrow stream"},
		"other columns":         {bodyOf(keys), errColumns.Error()},
		"no times":              {bodyOf(streamOf(t, sound.fields[:1], sound.columns[:1])), errColumns.Error()},
		"branches":              {append(bodyOf(good), keys...), errKeys.Error()},
		"no awaited row":        {bodyOf(with(columnAwaited, arrow.PrimitiveTypes.Uint8)), errShares.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			calm(t, func(w *world, a, b *process) {
				e := b.receiver("r", plain)
				verdict, _ := a.offer(w, e, 1, 7, c.body)
				require.Equal(w, message.StandingRefused, verdict.Standing)
				require.ErrorIs(w, errorOf(verdict.Fault), failure.CodeDeliveryRefused)
				require.Contains(w, verdict.Fault.Message, c.want)
				require.Nil(w, e.Take())
				require.Zero(w, e.tracker.Outstanding())

				verdict, _ = a.offer(w, e, 2, 0, bodyOf(schema, record))
				require.Equal(w, message.StandingAdmitted, verdict.Standing, "the length of a body makes its last marker needless")
			})
		})
	}
}

func TestAnOfferIsJudgedBeforeItsBodyTravels(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e := b.receiver("r", plain)
		judged := func(from *process, e *end, sequence uint64, id int64) []any {
			verdict, granted := from.offer(w, e, sequence, 0, plainBody(w.T, id))
			return []any{verdict.Standing, granted}
		}
		require.Equal(w, []any{message.StandingAdmitted, true}, judged(a, e, 5, 1))
		require.Equal(w, []int64{1}, idsOf(e.Take()))
		elapse(24 * time.Minute)
		require.Equal(w, []any{message.StandingAdmitted, false}, judged(a, e, 5, 2), "the same batch with other rows")
		require.Equal(w, []any{message.StandingRefused, false}, judged(a, e, 4, 3), "an earlier batch")
		require.Equal(w, []any{message.StandingStranger, false}, judged(a, &end{Receiver: &Receiver{channel: e.channel, id: e.id + 2}}, 6, 4), "another receiver")

		defer w.stop("c")
		require.Equal(w, []any{message.StandingRefused, false}, judged(w.start("c"), e, 6, 5), "a node that the schedule does not name")
		require.Nil(w, e.Take())
		require.Len(w, b.receivers, 1)

		w.stop("a")
		require.Equal(w, []any{message.StandingAdmitted, true}, judged(w.start("a"), e, 1, 6), "the next process begins anew")
	})
}

func TestAnOfferNamesItsBatchAndOneRegistration(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e, s := b.receiver("r", plain), a.sender("r")
		var numbers []uint64
		for sequence := range uint64(6) {
			if sequence%3 == 0 {
				s = a.sender("r")
			}
			rows, root := awaitedRows(nil, 1, 2, 3)
			require.NoError(w, send(w.Context(), s, rows).wait())
			elapse(0)
			require.Equal(w, []uint64{a.hub.Epoch(), s.id, sequence%3 + 1}, []uint64{e.last.epoch, e.last.sender, e.last.sequence})
			require.Equal(w, 1, a.awaited.count())
			numbers = slices.AppendSeq(numbers, maps.Keys(a.awaited.batches))
			e.Take().Acks.Resolve(nil)
			<-root.Done()
			elapse(time.Second)
			require.Zero(w, a.awaited.count()+len(a.awaited.slots)+len(b.reporters), "a settled batch leaves nothing behind")
		}
		require.IsIncreasing(w, numbers)
	})
}

func TestAnOfferThatWaitsHoldsUpNoOtherChannel(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		full, free, s := b.receiver("full", plain), b.receiver("free", plain), a.sender("free")
		require.NoError(w, full.Shut(w.Context()))
		waiting := send(w.Context(), a.sender("full"), rowsOf(0))
		elapse(time.Second)
		for id := range int64(20) {
			began := time.Now()
			require.NoError(w, send(w.Context(), s, rowsOf(id)).wait())
			require.Less(w, time.Since(began), 10*time.Millisecond)
			require.Equal(w, []int64{id}, idsOf(free.Take()))
		}
		require.False(w, ended(waiting.done))
		full.Open()
		require.NoError(w, waiting.wait())
	})
}

func TestANewProcessCancelsWhatItsPredecessorLeftUnadmitted(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		e := b.receiver("r", plain)
		require.NoError(w, e.Shut(w.Context()))
		verdict, granted := a.offer(w, e, 1, 0, plainBody(w.T, 1))
		require.Equal(w, []any{message.StandingWaiting, true, 1}, []any{verdict.Standing, granted, int(e.tracker.Outstanding())})
		w.stop("a")
		e.Open()
		require.NoError(w, send(w.Context(), w.start("a").sender("r"), rowsOf(2)).wait())
		got := e.Take()
		require.Equal(w, []int64{2}, idsOf(got))
		got.Acks.Resolve(nil)
		require.Nil(w, e.Take())
		require.Zero(w, e.tracker.Outstanding())
	})
}

func TestABranchThatComesBackKeepsItsOrder(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		here, there := Shape{Schema: rowSchema, Branches: branches()}, Shape{Schema: rowSchema, Branches: branches()}
		e, s := b.receiver("r", there), a.NewSender(channel("r", "b"), here, nil)
		var keys []*branch.Key
		var last *sending
		for id := range int64(2) {
			rows := rowsOf(id)
			rows.Keys.Table, rows.Keys.Row, _ = here.Branches.Assign([]arrow.Array{integers(10)}, 1, 0)
			keys, last = append(keys, rows.Keys.Table[0]), send(w.Context(), s, rows)
			elapse(time.Second)
			here.Branches.Expire(int64(2 * time.Hour))
		}
		require.NotSame(w, keys[0], keys[1], "the branch has ended in between")
		require.False(w, ended(last.done), "it waits behind the rows of its former life")
		require.Equal(w, []int64{0}, idsOf(e.Take()))
		require.NoError(w, last.wait())
		require.Equal(w, []int64{1}, idsOf(e.Take()))
	})
}

func TestRowsForConsumersThatHaveLeftFailAndAreNotSentAgain(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		s := a.sender("r")
		b.receiver("r", plain).Receiver.Close()
		rows, root := awaitedRows(nil, 1)
		require.Error(w, send(w.Context(), s, rows).wait())
		require.ErrorIs(w, root.Err(0), failure.CodeDeliveryRefused)
		e := b.receiver("r", plain)
		require.NoError(w, send(w.Context(), s, rowsOf(2)).wait())
		require.Equal(w, []int64{2}, idsOf(e.Take()))
	})
}

func TestALateListOfInterestsChangesNothing(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		tell := func(version uint64, relays ...string) int {
			list := &message.Interests{Version: version}
			for _, relay := range relays {
				list.Channels = append(list.Channels, message.Channel{Domain: "d", Relay: relay, Role: message.RoleWatched})
			}
			require.NoError(w, interconnect.Notify(w.Context(), a.hub, "b", operation.RelayInterests, list))
			return len(b.Watchers("d"))
		}
		require.Equal(w, []int{1, 1, 0}, []int{tell(10, "r"), tell(9), tell(11)})
	})
}

func TestAReleaseWithdrawsOnlyItsOwnInterest(t *testing.T) {
	calm(t, func(w *world, a, b *process) {
		release := a.Watch(w.Context(), "d", "r")
		for range 20 {
			former := release
			go former()
			release = a.Watch(w.Context(), "d", "r")
			former()
			elapse(time.Second)
			require.Len(w, b.Watchers("d"), 1)
		}
		release()
		elapse(time.Second)
		require.Empty(w, b.Watchers("d"))
	})
}
