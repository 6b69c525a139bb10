// Code generated from spec/ by go generate. DO NOT EDIT.

package datatype_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/datatype"
	"nervix/generated/datatype/datatypetest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Type", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(datatypetest.Type(), canonical.SizeOf(1, 1), datatype.TypeToWire, datatype.TypeFromWire, (*datatype.Type).Equal, (*datatype.Type).Clone))
	})
}
func FuzzDecodeType(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Struct(datatypetest.Type(), canonical.SizeOf(1, 1), datatype.TypeToWire, datatype.TypeFromWire, (*datatype.Type).Equal, (*datatype.Type).Clone))
}
