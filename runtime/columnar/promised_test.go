package columnar_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/protocol"
	"nervix/runtime/columnar"
)

func TestArrowTypesAreThoseThatClientsArePromised(t *testing.T) {
	element := &datatype.Type{Kind: datatype.KindI64}
	found := map[string]string{
		"ARRAY<I64, 3>": columnar.ArrowType(datatype.Type{Kind: datatype.KindArray, Element: element, Length: 3}).String(),
		"VEC<I64>":      columnar.ArrowType(datatype.Type{Kind: datatype.KindVec, Element: element}).String(),
	}
	for kind := datatype.Kind(0); columnar.IsScalar(kind); kind++ {
		found[kind.String()] = columnar.ArrowType(datatype.Type{Kind: kind}).String()
	}
	require.Equal(t, protocol.ArrowTypes, found)
}
