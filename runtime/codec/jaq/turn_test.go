package jaq

import (
	"math/big"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec/document"
)

const (
	inJSON = documents(revision.DocumentFormatJson)
	inYAML = documents(revision.DocumentFormatYaml)
	inTOML = documents(revision.DocumentFormatToml)
	inXML  = documents(revision.DocumentFormatXml)
	inCBOR = documents(revision.DocumentFormatCbor)
)

func constantDecoder(t *testing.T, form Form) *Decoder {
	schema := &revision.Schema{Fields: []revision.Field{{Name: "t", Type: datatype.Type{Kind: datatype.KindString}}}}
	d, err := NewFormDecoder(&revision.Codec{Name: "c"}, form, `{t: "a"}`, 0, schema)
	require.NoError(t, err)
	return d
}

// repetition is a document that repeats one part.
type repetition struct {
	form             documents
	head, part, tail string
}

func (r repetition) of(size int) []byte {
	return []byte(r.head + strings.Repeat(r.part, size/len(r.part)) + r.tail)
}

func TestHeavyTreesFailBeforeTheyAreBuilt(t *testing.T) {
	for _, r := range []repetition{
		{inXML, "<a>", "<b/>", "</a>"},
		{inYAML, "[", "a,", "a]"},
		{inYAML, "", "-\n", ""},
		{inCBOR, "\x9f", "\xa0", "\xff"},
		{inJSON, "[", strings.Repeat(`{"":`, 50) + "1" + strings.Repeat("}", 50) + ",", "1]"},
		{inTOML, `a=["""x"""",`, "{a.b=1},", "1]"},
	} {
		d, payload := constantDecoder(t, r.form), r.of(8<<20)
		before := allocated()
		require.ErrorIs(t, d.Append(payload), failure.CodeTooManyValues, r)
		require.Less(t, allocated()-before, len(payload), r)
	}
}

func TestAliasesCountForTheTree(t *testing.T) {
	r := repetition{inYAML, "[&a [" + strings.Repeat("{},", 1000) + "]", ", *a", "]"}
	require.ErrorIs(t, constantDecoder(t, inYAML).Append(r.of(512<<10)), failure.CodeTooManyValues)
}

func TestOrdinaryLargeRecordsFit(t *testing.T) {
	for _, r := range []repetition{
		{inXML, "<a>", `<row id="12"><name>abc</name><n>1</n></row>`, "</a>"},
		{inYAML, "", "- id: 123\n  name: abc\n", ""},
		{inYAML, "", "- {id: 123, name: abc}\n", ""},
		{inYAML, "csv: |\n", " 1,2,3,4,5,6\n", ""},
		{inCBOR, "\x9f", "\xa2\x62id\x01\x64name\x63abc", "\xff"},
		{inJSON, "[", `{"a":1},`, "1]"},
		{inJSON, `"\"`, "{", `"`},
		{inTOML, "", "[[row]]\nid = 1\nprice = 1.5\n", ""},
	} {
		require.Less(t, r.form.Weigh(r.of(8<<20)), document.MaximumWeight(8<<20), r)
		require.NoError(t, constantDecoder(t, r.form).Append(r.of(256<<10)), r)
	}
}

func TestLargeTreesWaitForTheirTurnOrTheirOwner(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		large := repetition{inXML, "<a>", "<b/>", "</a>"}.of(128 << 10)
		require.True(t, trees.TryAcquire(sharedTrees))
		results, done := make(chan error, 2), make(chan struct{})
		for _, end := range []chan struct{}{done, nil} {
			d := constantDecoder(t, inXML)
			d.Swelling().Work.Done = end
			go func() { results <- d.Append(large) }()
		}
		synctest.Wait()
		require.Empty(t, results)
		require.NoError(t, constantDecoder(t, inXML).Append([]byte("<small/>")))
		close(done)
		require.ErrorIs(t, <-results, failure.CodeExecutionStopped)
		trees.Release(sharedTrees)
		require.NoError(t, <-results)
	})
}

func TestLongIntegersFailTheirRecord(t *testing.T) {
	bignum := repetition{inCBOR, "\xc2\x5a\x00\x7a\x12\x00", "\x77", ""}.of(8_000_000)
	require.ErrorContains(t, constantDecoder(t, inCBOR).Append(bignum), "more than 100,000 digits")
	for _, r := range []repetition{{inJSON, "", "7", ""}, {inYAML, "a: -", "7", ""}, {inYAML, "!!int ", "7", ""}, {inTOML, "a=", "7", ""}} {
		require.ErrorIs(t, constantDecoder(t, r.form).Append(r.of(100_001)), failure.CodeMalformedPayload, r)
	}
	require.NoError(t, constantDecoder(t, inYAML).Append(repetition{inYAML, "'", "7", "'"}.of(100_001)))
	for text, fits := range map[string]bool{strings.Repeat("9", 100_000): true, "-1" + strings.Repeat("0", 100_000): false} {
		number, _ := new(big.Int).SetString(text, 10)
		payload, err := inCBOR.Append(nil, number)
		require.NoError(t, err)
		require.Equal(t, fits, constantDecoder(t, inCBOR).Append(payload) == nil)
	}
}
