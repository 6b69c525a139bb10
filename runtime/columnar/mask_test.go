package columnar_test

import (
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/runtime/codec/codectest"
	"nervix/runtime/columnar"
)

func TestMaskHidesValuesAndKeepsNulls(t *testing.T) {
	shape := codectest.Schema(codectest.Field("pin", datatype.KindI64, true), codectest.Field("open", datatype.KindI64, true))
	shape.Fields[0].Sensitive = true
	numbers, _, err := array.FromJSON(memory.DefaultAllocator, arrow.PrimitiveTypes.Int64, strings.NewReader("[1234, null]"))
	require.NoError(t, err)
	columns := []arrow.Array{numbers, numbers}
	shown, err := columnar.NewMask(shape).Record(columns, 2).MarshalJSON()
	require.NoError(t, err)
	require.JSONEq(t, `[{"pin": "<masked>", "open": 1234}, {"pin": null, "open": null}]`, string(shown))
	require.Same(t, numbers, columns[0], "other consumers share the columns")
}
