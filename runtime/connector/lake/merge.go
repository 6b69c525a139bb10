package lake

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/apache/iceberg-go"
	"github.com/google/uuid"
	"golang.org/x/sync/errgroup"

	"nervix/runtime/connector/lake/storage"
)

// mostMerged bounds the bytes of the manifests that a merge holds, whatever the table allows.
const mostMerged = 64 << 20

// merger is a stored manifest that has the live files of some others.
type merger struct {
	manifest iceberg.ManifestFile
	of       map[string]bool
}

// merge returns the manifests of the head, with one bin of them joined if that is due. A failure only leaves them as they are.
func (a *appender) merge(ctx context.Context, loaded *metadata, earlier []iceberg.ManifestFile) []iceberg.ManifestFile {
	// A former attempt's merger serves while the head has all its sources. Else faster writers could overtake each attempt.
	if joined := a.draft.merger.replace(earlier); joined != nil {
		return joined
	}
	bin := a.binOf(loaded, earlier)
	if len(bin) < 2 {
		return earlier
	}
	made, err := a.join(ctx, loaded, bin)
	if err != nil {
		a.config.Notices.Warn("manifests", "the manifests of the table were not merged: "+err.Error())
		return earlier
	}
	a.config.Notices.Warn("manifests", "")
	a.draft.merger = made
	return made.replace(earlier)
}

// replace puts the manifest where its newest source was. It returns nil unless the list has all sources.
func (m merger) replace(list []iceberg.ManifestFile) []iceberg.ManifestFile {
	merged := func(manifest iceberg.ManifestFile) bool { return m.of[manifest.FilePath()] }
	rest := slices.DeleteFunc(slices.Clone(list), merged)
	if len(m.of) == 0 || len(rest)+len(m.of) != len(list) {
		return nil
	}
	return slices.Insert(rest, slices.IndexFunc(list, merged), m.manifest)
}

// binOf packs the manifests of the draft's partitioning, the oldest first. It returns the first bin that is full, or the
// last one if that has enough manifests together with the draft's.
func (a *appender) binOf(loaded *metadata, earlier []iceberg.ManifestFile) (bin []iceberg.ManifestFile) {
	if strings.EqualFold(loaded.Properties["commit.manifest-merge.enabled"], "false") {
		return nil
	}
	size, target := int64(0), min(loaded.number("commit.manifest.target-size-bytes", 8<<20), mostMerged)
	for _, m := range slices.Backward(earlier) {
		if m.ManifestContent() != iceberg.ManifestContentData || m.PartitionSpecID() != a.draft.manifest.PartitionSpecID() || a.unmergeable[m.FilePath()] {
			continue
		}
		if size += m.Length(); size > target {
			if len(bin) > 1 {
				return bin
			}
			bin, size = nil, m.Length()
		}
		bin = append(bin, m)
	}
	if int64(len(bin)+1) < loaded.number("commit.manifest.min-count-to-merge", 100) {
		return nil
	}
	return bin
}

func (a *appender) join(ctx context.Context, loaded *metadata, bin []iceberg.ManifestFile) (made merger, err error) {
	contents := make([][]byte, len(bin))
	reads, going := errgroup.WithContext(ctx)
	reads.SetLimit(storage.Uploads)
	made.of = map[string]bool{}
	for i, m := range bin {
		made.of[m.FilePath()] = true
		reads.Go(func() (err error) {
			contents[i], err = a.get(going, m.FilePath())
			return err
		})
	}
	if err := reads.Wait(); err != nil {
		return made, err
	}
	var content bytes.Buffer
	path, t := loaded.folder("metadata")+uuid.NewString()+"-m1.avro", a.draft.layout
	writer, err := iceberg.NewManifestWriter(loaded.Version, &content, t.spec, &t.schema, a.draft.snapshotID)
	for i := len(bin) - 1; i >= 0 && err == nil; i-- {
		err = carryOver(writer, bin[i], contents[i], t.spec.NumFields())
	}
	if err == nil {
		err = writer.Close()
	}
	if err == nil {
		made.manifest, err = writer.ToManifestFile(path, int64(content.Len()))
	}
	if err != nil {
		maps.Copy(a.unmergeable, made.of)
		return made, a.catalog.unfit("has a manifest that only another program can rewrite") // the error may show values
	}
	return made, a.put(ctx, path, content.Bytes())
}

// carryOver keeps the snapshots, sequence numbers and row ids of the live files, by which deletes and incremental readers go.
func carryOver(writer *iceberg.ManifestWriter, manifest iceberg.ManifestFile, content []byte, levels int) error {
	reader, err := iceberg.NewManifestReader(manifest, bytes.NewReader(content))
	if err != nil {
		return err
	}
	defer reader.Close()
	for {
		switch entry, err := reader.ReadEntry(); {
		case errors.Is(err, io.EOF) && int64(len(content)) == manifest.Length():
			return nil
		case err != nil:
			return err
		case len(entry.DataFile().Partition()) != levels:
			return errors.New("a partition lacks its field id")
		case entry.Status() != iceberg.EntryStatusDELETED:
			if err := writer.Existing(entry); err != nil {
				return err
			}
		}
	}
}
