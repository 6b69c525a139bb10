package wasm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/columnar"
	"nervix/runtime/guest/wire"
)

var text = datatype.Type{Kind: datatype.KindString}

// newRules has the input (name, card SENSITIVE), and a route with one field.
func newRules() *Rules {
	fields := []revision.Field{{Name: "name", Type: text}}
	return &Rules{
		Input:  append(fields, revision.Field{Name: "card", Type: text, Sensitive: true}),
		Routes: []Route{{Relay: "out", Fields: fields, Schema: columnar.ArrowSchema(&revision.Schema{Fields: fields})}},
	}
}

// held returns tokens from 1 on, for inputs with a letter in each row. The time of a row is its letter.
func held(inputs ...string) *Tokens {
	tokens := &Tokens{}
	for _, letters := range inputs {
		offsets, times := []int32{0}, []int64(nil)
		for i, letter := range letters {
			offsets, times = append(offsets, int32(i+1)), append(times, int64(letter))
		}
		column := columnar.Strings(len(letters), nil, offsets, []byte(letters))
		tokens.Add(&batch.Batch{Columns: []arrow.Array{column, column}, Rows: len(letters), Low: times, High: times})
	}
	return tokens
}

// emitting is a message that changes of a test make wrong.
type emitting struct {
	wire.Routed
	fields []wire.Field
	pool   []wire.Column
}

func carrying(tokens ...uint64) *emitting {
	e := &emitting{Routed: wire.Routed{Relay: "out", Columns: []wire.Reference{{}}}}
	for _, token := range tokens {
		e.Add(token)
	}
	return e
}

// pooled gives the one row a value of its own.
func (e *emitting) pooled(value string) {
	e.Columns[0].Origin, e.fields = wire.FromPool, []wire.Field{{Type: wire.Type{Kind: wire.String}}}
	e.pool = []wire.Column{{Rows: 1, Offsets: []byte{0, 0, 0, 0, byte(len(value)), 0, 0, 0}, Values: []byte(value)}}
}

func (e *emitting) encode() []byte {
	return wire.EncodeOutput(nil, wire.Earlier, &e.Routed, e.fields, e.pool)
}

func decide(tokens *Tokens, messages ...*emitting) (*Decision, error) {
	var encoded [][]byte
	for _, e := range messages {
		encoded = append(encoded, e.encode())
	}
	return newRules().Decide(encoded, wire.Earlier, tokens, 7)
}

func TestRowsOfSeveralInputsKeepTheirValuesAndTimes(t *testing.T) {
	tokens := held("abc", "de")
	e := carrying(5, 1, 3, 1)
	e.Acknowledged = []uint64{4}
	d, err := decide(tokens, e)
	require.NoError(t, err)
	require.Equal(t, []any{`["e" "a" "c" "a"]`, []int64{'e', 'a', 'c', 'a'}, false}, []any{d.Outputs[0].Columns[0].String(), d.Outputs[0].Low, d.Single})
	tokens.End(d.Touched)
	rows, _ := tokens.Size()
	require.Equal(t, []any{1, int64('b')}, []any{rows, tokens.Earliest()})
	_, err = decide(tokens, carrying(1))
	require.ErrorContains(t, err, "not that of a row which the guest holds")
}

func TestWholeInputSharesItsColumn(t *testing.T) {
	tokens := held("abc")
	d, err := decide(tokens, carrying(1, 2, 3))
	require.NoError(t, err)
	require.True(t, d.Single)
	require.Same(t, tokens.inputs[0].Columns[0], d.Outputs[0].Columns[0])
}

func TestRowWithoutASourceHasTheDomainTime(t *testing.T) {
	e := carrying()
	e.Sources, e.Ends, e.Tokens = []uint64{wire.NoSource}, []int32{2}, []uint64{1, 2}
	e.pooled("sum")
	d, err := decide(held("ab"), e)
	require.NoError(t, err)
	require.Equal(t, []any{`["sum"]`, []int64{7}, false, true}, []any{d.Outputs[0].Columns[0].String(), d.Outputs[0].Low, d.Single, d.Touched[0].Whole()})
}

func TestTokensOfAnEarlierInstanceAreDropped(t *testing.T) {
	tokens := held("ab")
	later := tokens.inputs[0].Batch
	tokens.Clear()
	tokens.Loaded()
	tokens.Add(later)
	e := carrying(1, 4)
	e.Acknowledged = []uint64{2}
	d, err := decide(tokens, e)
	require.NoError(t, err)
	require.Equal(t, []any{`["b"]`, 2}, []any{d.Outputs[0].Columns[0].String(), d.Stale})
}

// The row is made again when both of its inputs have come again.
func TestLiveTokensOfADroppedRowComeAgain(t *testing.T) {
	tokens := held("a")
	later := tokens.inputs[0].Batch
	tokens.Clear()
	tokens.Loaded()
	in := tokens.Add(later)
	e := carrying()
	e.Sources, e.Ends, e.Tokens = []uint64{1, 1}, []int32{2, 4}, []uint64{1, 2, 1, 2}
	d, err := decide(tokens, e)
	require.NoError(t, err)
	require.Empty(t, d.Outputs)
	require.Equal(t, []Fate{Failed}, in.Fates)
	require.Len(t, d.Failures, 1)
	require.Equal(t, Rows{in, []int32{0}}, d.Failures[0].Rows)
}

func TestBrokenRulesAreNamed(t *testing.T) {
	for _, c := range []struct {
		rule   string
		change func(*emitting)
	}{
		{"has no route to", func(e *emitting) { e.Relay = "other" }},
		{"0 column(s) for 1 field(s)", func(e *emitting) { e.Columns = nil }},
		{"a column that does not exist", func(e *emitting) { e.Columns[0].Index = 2 }},
		{"a column that does not exist", func(e *emitting) { e.Columns[0] = wire.Reference{Origin: wire.Uninitialised, Index: 1} }},
		{"a column that does not exist", func(e *emitting) { e.Columns[0].Origin = wire.FromPool }},
		{"is not SENSITIVE, and takes the input field 'card'", func(e *emitting) { e.Columns[0].Index = 1 }},
		{"has no source token", func(e *emitting) { e.Sources[0] = wire.NoSource }},
		{"not among its tokens", func(e *emitting) { e.Sources[0] = 2 }},
		{"not that of a row which the guest holds", func(e *emitting) { e.Acknowledged = []uint64{3} }},
		{"decided twice", func(e *emitting) { e.Acknowledged = []uint64{1} }},
		{"decided twice", func(e *emitting) { e.Refused = []wire.Reason{{Tokens: []uint64{2, 2}}} }},
		{"nothing uses column 0", func(e *emitting) { e.pooled("x"); e.Columns[0].Origin = wire.FromInput }},
		{"one with a name", func(e *emitting) { e.pooled("x"); e.fields[0].Name = "name" }},
		{"differs in OPTIONAL", func(e *emitting) { e.pooled("x"); e.fields[0].Optional = true }},
		{"another type", func(e *emitting) { e.pooled("x"); e.fields[0].Type.Kind = wire.U8 }},
		{"nulls where there can be none", func(e *emitting) { e.pooled("x"); e.pool[0].Nulls, e.pool[0].Validity = 1, []byte{0} }},
		{"not UTF-8", func(e *emitting) { e.pooled("\xff") }},
	} {
		e := carrying(1)
		c.change(e)
		_, err := decide(held("ab"), e)
		require.ErrorContains(t, err, c.rule)
	}
	_, err := newRules().Decide([][]byte{[]byte("junk")}, wire.Earlier, held("a"), 0)
	require.ErrorContains(t, err, "no output message")
}

func TestFewReferencesCannotMakeEndlessRows(t *testing.T) {
	tokens, column := &Tokens{}, columnar.Strings(1, nil, []int32{0, 1 << 20}, []byte(strings.Repeat("x", 1<<20)))
	tokens.Add(&batch.Batch{Columns: []arrow.Array{column, column}, Rows: 1, Low: []int64{0}, High: []int64{0}})
	_, err := decide(tokens, carrying(slices.Repeat([]uint64{1}, 5000)...))
	require.ErrorIs(t, err, errTooLarge)
}

func FuzzDecide(f *testing.F) {
	e := carrying(2)
	f.Add(e.encode())
	e.pooled("x")
	f.Add(e.encode())
	f.Fuzz(func(t *testing.T, message []byte) {
		tokens := held("abc", "de")
		d, err := newRules().Decide([][]byte{message}, wire.Earlier, tokens, 0)
		if err != nil {
			return
		}
		for _, out := range d.Outputs {
			require.Equal(t, out.Rows, out.Columns[0].Len(), fmt.Sprint(out.Columns[0]))
		}
		tokens.End(d.Touched)
	})
}
