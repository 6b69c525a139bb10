package record_test

import (
	"testing"

	"capnproto.org/go/capnp/v3"
	"github.com/stretchr/testify/require"

	"nervix/generated/canonical"
	"nervix/generated/sample"
)

// forge builds the wire form of a record by hand.
func forge(t *testing.T, words, pointers int, fill func(capnp.Struct)) []byte {
	t.Helper()
	_, segment := capnp.NewSingleSegmentMessage(nil)
	root, err := capnp.NewRootStruct(segment, canonical.SizeOf(words, pointers))
	require.NoError(t, err)
	fill(root)
	return segment.Data()
}

// What an earlier release wrote reads as it was, keeps its bytes and its digest, and takes values of
// later fields.
func TestStoredRecordsOutliveReleases(t *testing.T) {
	stored := forge(t, 1, 4, func(tree capnp.Struct) {
		require.NoError(t, tree.SetText(0, "oak"))
		tree.SetBit(0, true)
		leaf, err := capnp.NewStruct(tree.Segment(), canonical.SizeOf(1, 0))
		require.NoError(t, err)
		require.NoError(t, tree.SetPtr(1, leaf.ToPtr()))
		leaf.SetUint8(0, 3)
		leaves, err := capnp.NewCompositeList(tree.Segment(), canonical.SizeOf(1, 0), 2)
		require.NoError(t, err)
		require.NoError(t, tree.SetPtr(2, leaves.ToPtr()))
		leaves.Struct(1).SetUint8(0, 4)
		part, err := capnp.NewStruct(tree.Segment(), canonical.SizeOf(1, 1))
		require.NoError(t, err)
		require.NoError(t, tree.SetPtr(3, part.ToPtr()))
		part.SetUint16(0, 1) // the first variant, a leaf
		inner, err := capnp.NewStruct(tree.Segment(), canonical.SizeOf(1, 0))
		require.NoError(t, err)
		require.NoError(t, part.SetPtr(0, inner.ToPtr()))
		inner.SetUint8(0, 5)
	})
	tree, err := sample.DecodeTree(stored)
	require.NoError(t, err)
	require.Equal(t, &sample.Tree{
		Name: "oak", Young: true, Leaf: sample.Leaf{Width: 3}, Leaves: []sample.Leaf{{}, {Width: 4}}, Part: &sample.Leaf{Width: 5},
	}, tree)
	again, err := tree.Encode()
	require.NoError(t, err)
	require.Equal(t, stored, again)

	tree.Leaves[0].Name, tree.Twigs, tree.Height = "first", []sample.Twig{{}, {Length: new(uint32(0))}}, 1.5
	grown, err := tree.Encode()
	require.NoError(t, err)
	read, err := sample.DecodeTree(grown)
	require.NoError(t, err)
	require.Equal(t, tree, read)

	tree.Leaves[0].Name, tree.Twigs, tree.Height = "", nil, 0
	shrunk, err := tree.Encode()
	require.NoError(t, err)
	require.Equal(t, stored, shrunk)
}

// A record that had no fields reads from its old bytes too.
func TestEmptyRecordsGrow(t *testing.T) {
	stored := forge(t, 0, 0, func(capnp.Struct) {})
	twig, err := sample.DecodeTwig(stored)
	require.NoError(t, err)
	require.Equal(t, &sample.Twig{}, twig)
	again, err := twig.Encode()
	require.NoError(t, err)
	require.Equal(t, stored, again)
}
