// Code generated from spec/ by go generate. DO NOT EDIT.

package checkpoint_test

import (
	"nervix/generated/canonical"
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/checkpoint"
	"nervix/generated/checkpoint/checkpointtest"
	"testing"
)

func TestRoundTrip(t *testing.T) {
	t.Run("Offsets", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*checkpoint.Offsets]{
			Clone:  (*checkpoint.Offsets).Clone,
			Decode: checkpoint.DecodeOffsets,
			Draw:   checkpointtest.Offsets(),
			Encode: (*checkpoint.Offsets).Encode,
			Equal:  (*checkpoint.Offsets).Equal,
		})
	})
	t.Run("Files", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.Files(), canonical.SizeOf(3, 2), checkpoint.FilesToWire, checkpoint.FilesFromWire, (*checkpoint.Files).Equal, (*checkpoint.Files).Clone))
	})
	t.Run("OpenFile", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.OpenFile(), canonical.SizeOf(3, 2), checkpoint.OpenFileToWire, checkpoint.OpenFileFromWire, (*checkpoint.OpenFile).Equal, (*checkpoint.OpenFile).Clone))
	})
	t.Run("Capture", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.Capture(), canonical.SizeOf(10, 6), checkpoint.CaptureToWire, checkpoint.CaptureFromWire, (*checkpoint.Capture).Equal, (*checkpoint.Capture).Clone))
	})
	t.Run("OffsetSkip", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.OffsetSkip(), canonical.SizeOf(2, 0), checkpoint.OffsetSkipToWire, checkpoint.OffsetSkipFromWire, (*checkpoint.OffsetSkip).Equal, (*checkpoint.OffsetSkip).Clone))
	})
	t.Run("PublishedTable", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.PublishedTable(), canonical.SizeOf(3, 2), checkpoint.PublishedTableToWire, checkpoint.PublishedTableFromWire, (*checkpoint.PublishedTable).Equal, (*checkpoint.PublishedTable).Clone))
	})
	t.Run("ColumnName", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.ColumnName(), canonical.SizeOf(1, 1), checkpoint.ColumnNameToWire, checkpoint.ColumnNameFromWire, (*checkpoint.ColumnName).Equal, (*checkpoint.ColumnName).Clone))
	})
	t.Run("CapturedTable", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.CapturedTable(), canonical.SizeOf(2, 3), checkpoint.CapturedTableToWire, checkpoint.CapturedTableFromWire, (*checkpoint.CapturedTable).Equal, (*checkpoint.CapturedTable).Clone))
	})
	t.Run("Sessions", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*checkpoint.Sessions]{
			Clone:  (*checkpoint.Sessions).Clone,
			Decode: checkpoint.DecodeSessions,
			Draw:   checkpointtest.Sessions(),
			Encode: (*checkpoint.Sessions).Encode,
			Equal:  (*checkpoint.Sessions).Equal,
		})
	})
	t.Run("Session", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.Session(), canonical.SizeOf(1, 5), checkpoint.SessionToWire, checkpoint.SessionFromWire, (*checkpoint.Session).Equal, (*checkpoint.Session).Clone))
	})
	t.Run("PartitionOffset", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.PartitionOffset(), canonical.SizeOf(2, 0), checkpoint.PartitionOffsetToWire, checkpoint.PartitionOffsetFromWire, (*checkpoint.PartitionOffset).Equal, (*checkpoint.PartitionOffset).Clone))
	})
	t.Run("Header", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*checkpoint.Header]{
			Clone:  (*checkpoint.Header).Clone,
			Decode: checkpoint.DecodeHeader,
			Draw:   checkpointtest.Header(),
			Encode: (*checkpoint.Header).Encode,
			Equal:  (*checkpoint.Header).Equal,
		})
	})
	t.Run("Section", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*checkpoint.Section]{
			Clone:  (*checkpoint.Section).Clone,
			Decode: checkpoint.DecodeSection,
			Draw:   checkpointtest.Section(),
			Encode: (*checkpoint.Section).Encode,
			Equal:  (*checkpoint.Section).Equal,
		})
	})
	t.Run("Series", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*checkpoint.Series]{
			Clone:  (*checkpoint.Series).Clone,
			Decode: checkpoint.DecodeSeries,
			Draw:   checkpointtest.Series(),
			Encode: (*checkpoint.Series).Encode,
			Equal:  (*checkpoint.Series).Equal,
		})
	})
	t.Run("DroppedRows", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.DroppedRows(), canonical.SizeOf(2, 0), checkpoint.DroppedRowsToWire, checkpoint.DroppedRowsFromWire, (*checkpoint.DroppedRows).Equal, (*checkpoint.DroppedRows).Clone))
	})
	t.Run("Flow", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Codec[*checkpoint.Flow]{
			Clone:  (*checkpoint.Flow).Clone,
			Decode: checkpoint.DecodeFlow,
			Draw:   checkpointtest.Flow(),
			Encode: (*checkpoint.Flow).Encode,
			Equal:  (*checkpoint.Flow).Equal,
		})
	})
	t.Run("Counter", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.Counter(), canonical.SizeOf(1, 1), checkpoint.CounterToWire, checkpoint.CounterFromWire, (*checkpoint.Counter).Equal, (*checkpoint.Counter).Clone))
	})
	t.Run("Distribution", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.Distribution(), canonical.SizeOf(1, 2), checkpoint.DistributionToWire, checkpoint.DistributionFromWire, (*checkpoint.Distribution).Equal, (*checkpoint.Distribution).Clone))
	})
	t.Run("Bucket", func(t *testing.T) {
		canonicaltest.RoundTrip(t, canonicaltest.Struct(checkpointtest.Bucket(), canonical.SizeOf(1, 1), checkpoint.BucketToWire, checkpoint.BucketFromWire, (*checkpoint.Bucket).Equal, (*checkpoint.Bucket).Clone))
	})
}
func FuzzDecodeOffsets(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*checkpoint.Offsets]{
		Clone:  (*checkpoint.Offsets).Clone,
		Decode: checkpoint.DecodeOffsets,
		Draw:   checkpointtest.Offsets(),
		Encode: (*checkpoint.Offsets).Encode,
		Equal:  (*checkpoint.Offsets).Equal,
	})
}
func FuzzDecodeSessions(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*checkpoint.Sessions]{
		Clone:  (*checkpoint.Sessions).Clone,
		Decode: checkpoint.DecodeSessions,
		Draw:   checkpointtest.Sessions(),
		Encode: (*checkpoint.Sessions).Encode,
		Equal:  (*checkpoint.Sessions).Equal,
	})
}
func FuzzDecodeHeader(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*checkpoint.Header]{
		Clone:  (*checkpoint.Header).Clone,
		Decode: checkpoint.DecodeHeader,
		Draw:   checkpointtest.Header(),
		Encode: (*checkpoint.Header).Encode,
		Equal:  (*checkpoint.Header).Equal,
	})
}
func FuzzDecodeSection(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*checkpoint.Section]{
		Clone:  (*checkpoint.Section).Clone,
		Decode: checkpoint.DecodeSection,
		Draw:   checkpointtest.Section(),
		Encode: (*checkpoint.Section).Encode,
		Equal:  (*checkpoint.Section).Equal,
	})
}
func FuzzDecodeSeries(f *testing.F) {
	canonicaltest.Fuzz(f, canonicaltest.Codec[*checkpoint.Series]{
		Clone:  (*checkpoint.Series).Clone,
		Decode: checkpoint.DecodeSeries,
		Draw:   checkpointtest.Series(),
		Encode: (*checkpoint.Series).Encode,
		Equal:  (*checkpoint.Series).Equal,
	})
}
