// Code generated from spec/ by go generate. DO NOT EDIT.

package sample_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/sample"
	"nervix/generated/sample/sampletest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Leaf", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(sampletest.Leaf(), canonical.SizeOf(1, 1), sample.LeafToWire, sample.LeafFromWire, (*sample.Leaf).Equal, (*sample.Leaf).Clone))
	})
	t.Run("Twig", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*sample.Twig]{
			Clone:  (*sample.Twig).Clone,
			Decode: sample.DecodeTwig,
			Draw:   sampletest.Twig(),
			Encode: (*sample.Twig).Encode,
			Equal:  (*sample.Twig).Equal,
		})
	})
	t.Run("Tree", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*sample.Tree]{
			Clone:  (*sample.Tree).Clone,
			Decode: sample.DecodeTree,
			Draw:   sampletest.Tree(),
			Encode: (*sample.Tree).Encode,
			Equal:  (*sample.Tree).Equal,
		})
	})
	t.Run("Part", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Union(sampletest.Part(), sample.PartToWire, sample.PartFromWire, sample.EqualPart, sample.ClonePart))
	})
}
func FuzzDecodeTree(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*sample.Tree]{
		Clone:  (*sample.Tree).Clone,
		Decode: sample.DecodeTree,
		Draw:   sampletest.Tree(),
		Encode: (*sample.Tree).Encode,
		Equal:  (*sample.Tree).Equal,
	})
}
