package node

import (
	"errors"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/node/junction"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/position"
	"nervix/runtime/store/nodestate"
)

// unnesting makes orders of rows whose amount is a list.
func unnesting(t *testing.T) *driven {
	env, clock := nodetest.Environment(t)
	lists := *env.Revision.Schemas[0].Clone()
	lists.Fields[1].Type = datatype.Type{Kind: datatype.KindVec, Element: &datatype.Type{Kind: datatype.KindI64}}
	env.Revision.Schemas = append(env.Revision.Schemas, lists)
	return driveIn(t, env, clock, &revision.Processor{
		Inputs: []revision.Input{{}}, Schema: uint32(len(env.Revision.Schemas) - 1), Operation: &revision.Junction{Unnest: []uint32{1}},
		Routes: []revision.Route{{Relay: 1, Construction: nodetest.Inherit(2)}},
	})
}

// feedLists gives every row a list that counts up to its amount; a negative amount gives null.
func (d *driven) feedLists(log *ack.Log, orders ...order) (root *ack.Root, published []*batch.Batch) {
	b, root := d.batch(orders...)
	root.Locate(func(record int) (*ack.Log, int64) { return log, int64(record) })
	lists := array.NewListBuilder(memory.DefaultAllocator, arrow.PrimitiveTypes.Int64)
	for _, o := range orders {
		lists.Append(o.amount >= 0)
		for value := range o.amount {
			lists.ValueBuilder().(*array.Int64Builder).Append(value)
		}
	}
	b.Columns[1] = lists.NewArray()
	d.task.take(d.t.Context(), 0, b)
	for b := d.inboxes[1].Take(); b != nil; b = d.inboxes[1].Take() {
		published = append(published, b)
	}
	return root, published
}

func TestARecordIsAcknowledgedWhenAllItsElementsAre(t *testing.T) {
	d := unnesting(t)
	root, published := d.feedLists(nil, order{"a", 0}, order{"b", -1})
	require.Empty(t, published)
	require.Equal(t, "<nil>, <nil>", nodetest.Outcomes(root))

	root, published = d.feedLists(nil, order{"a", 2}, order{"b", 0}, order{"c", 3})
	require.Len(t, published, 1)
	b := published[0]
	require.Equal(t, "a 0, a 1, c 0, c 1, c 2", rowsText(b))
	require.Equal(t, `{"tenant":"c"}`, b.Keys.Key(2).String())
	b.Acks.Remove(3).Resolve(errors.New("refused"))
	last := b.Acks.Remove(1)
	b.Acks.Resolve(nil)
	require.Equal(t, "open", nodetest.Outcomes(root))
	last.Resolve(nil)
	require.Equal(t, "<nil>, <nil>, refused", nodetest.Outcomes(root))
}

func TestALongListLeavesInBoundedParts(t *testing.T) {
	for _, o := range []order{{"a", 5000}, {string(make([]byte, 100_000)), 100}} {
		root, published := unnesting(t).feedLists(nil, o)
		next := int64(0)
		for _, b := range published {
			require.LessOrEqual(t, b.Rows, junction.UnnestedRows)
			require.Less(t, columnar.Bytes(b.Columns), int64(junction.UnnestedBytes+2*len(o.tenant)))
			for _, value := range b.Columns[1].(*array.Int64).Int64Values() {
				require.Equal(t, next, value)
				next++
			}
			require.Equal(t, "open", nodetest.Outcomes(root))
			b.Acks.Resolve(nil)
		}
		require.Equal(t, o.amount, next)
		require.Equal(t, "<nil>", nodetest.Outcomes(root))
	}
}

// A second delivery is cut into other parts, and meets positions that were saved and restored.
func TestStateCountsEveryElementOnce(t *testing.T) {
	log, seen := &ack.Log{ID: 7}, position.Set{}
	fresh := func(orders ...order) (count int) {
		_, published := unnesting(t).feedLists(log, orders...)
		seen.BeginBatch()
		for _, b := range published {
			nested := b.Acks.Items([]int32{0, 0, 1, 1}, []uint32{0, 1, 0, 1})
			for _, shares := range []struct {
				set  ack.Set
				rows int
			}{{b.Acks, b.Rows}, {nested, 4}} {
				for row := range shares.rows {
					if seen.Add(shares.set.Row(row).Position()) {
						count++
					}
				}
			}
		}
		return count
	}
	require.Equal(t, 70+200+4, fresh(order{"a", 70}, order{"a", 200}))

	var changes nodestate.Changes
	seen.Capture(&changes, false)
	seen = position.Set{}
	for _, table := range changes.Named {
		named, err := table()
		require.NoError(t, err)
		seen.Restore(named)
	}
	require.Equal(t, 5, fresh(order{"a", 70}, order{"a", 200}, order{"a", 5}))

	log.Committed.Store(2)
	changes = nodestate.Changes{}
	seen.Capture(&changes, false)
	require.Equal(t, 3, changes.Live, "the two rows of one track, and the one word of the last record")
}
