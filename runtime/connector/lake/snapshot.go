package lake

import (
	"bytes"
	"context"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/iceberg-go"
	"github.com/google/uuid"

	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/net/location"
)

// draft is a commit whose data files and manifest are encoded. They serve every attempt, whatever others commit meanwhile.
type draft struct {
	// table and version are the UUID and the format of the table that it was made for.
	table   string
	version int
	layout  *table

	snapshotID   int64
	manifest     iceberg.ManifestFile
	merger       merger
	files, bytes int
	// last is the snapshot of the last attempt. Its list of manifests is stored.
	last *snapshot
}

// encode drafts a commit. Its files get new names each time: those of an earlier draft may be part of the table by now.
func (a *appender) encode(ctx context.Context, loaded *metadata, parts []*connector.Part) error {
	a.discard()
	t, err := a.table(loaded)
	if err != nil {
		return err
	}
	a.draft = draft{table: loaded.UUID, version: loaded.Version, layout: t, snapshotID: 1 + rand.Int64N(math.MaxInt64)}
	var entries []iceberg.ManifestEntry
	for _, rows := range groupRows(parts, t.prepare) {
		data, err := a.encodeData(ctx, t, loaded.folder("data")+uuid.NewString()+".parquet", rows)
		if err != nil {
			return err
		}
		entries = append(entries, iceberg.NewManifestEntry(iceberg.EntryStatusADDED, &a.draft.snapshotID, nil, nil, data))
	}
	if a.draft.files, a.draft.bytes = len(entries), a.bytes; len(entries) > 0 {
		var content bytes.Buffer
		path := loaded.folder("metadata") + uuid.NewString() + "-m0.avro"
		if a.draft.manifest, err = iceberg.WriteManifest(path, &content, loaded.Version, t.spec, &t.schema, a.draft.snapshotID, entries); err != nil {
			return a.catalog.unfit("has partitions that no manifest can be written for") // the error may show their values
		}
		if err := a.addAt(path, content.Bytes(), 0); err != nil {
			return err
		}
	}
	a.drafted = parts[0].Commit
	return nil
}

func (a *appender) encodeData(ctx context.Context, t *table, path string, rows *group) (iceberg.DataFile, error) {
	all := newBounds(len(t.columns))
	content, err := t.write(ctx, rows, func(columns []arrow.Array) {
		for i, column := range columns {
			all[i].see(column)
		}
	})
	if err != nil {
		return nil, err
	}
	entry, err := iceberg.NewDataFileBuilder(t.spec, iceberg.EntryContentData, path, iceberg.ParquetFile, t.partitionOf(rows.key), nil, nil, int64(rows.rows), int64(len(content)))
	if err != nil {
		return nil, err
	}
	t.describe(entry, all)
	return entry.Build(), a.addAt(path, content, rows.rows)
}

func (a *appender) addAt(path string, content []byte, rows int) error {
	at, err := a.locate(path)
	if err == nil {
		a.add(at, content, rows)
	}
	return err
}

// locate refuses a file in another account of Azure, which the store would put into its own.
func (a *appender) locate(path string) (location.Location, error) {
	at, err := storage.Locate(a.config.Client, path)
	if err == nil && at.Account != "" && a.below.Account != "" && at.Account != a.below.Account {
		err = a.catalog.unfit("has files in the account '" + at.Account + "', and LOCATION names another")
	}
	return at, err
}

// put stores a file whose name is new in each attempt.
func (a *appender) put(ctx context.Context, path string, content []byte) error {
	at, err := a.locate(path)
	if err != nil {
		return err
	}
	return storage.Write(ctx, a.store, at, content, new(sync.Map))
}

func (a *appender) get(ctx context.Context, path string) ([]byte, error) {
	at, err := a.locate(path)
	if err != nil {
		return nil, err
	}
	return a.remote.Get(ctx, at)
}

// snapshotOn stores a list of the manifests of the head and that of the draft, and returns the snapshot that has it.
// That is nil if the head has the draft already, from a snapshot that has expired.
func (a *appender) snapshotOn(ctx context.Context, loaded *metadata) (*snapshot, error) {
	added := &snapshot{ID: a.draft.snapshotID, Parent: loaded.head(), Time: max(time.Now().UnixMilli(), loaded.Updated), SchemaID: loaded.SchemaID}
	if loaded.Version > 1 {
		added.Sequence = loaded.Sequence + 1
	}
	if last := a.draft.last; last != nil && last.Sequence == added.Sequence && reflect.DeepEqual(last.Parent, added.Parent) {
		last.Time = added.Time
		return last, nil // a catalogue that refuses for hours would else fill the store with lists
	}
	var parent *snapshot
	manifests := []iceberg.ManifestFile{a.draft.manifest}
	if added.Parent != nil {
		if parent = loaded.snapshot(*added.Parent); parent == nil || parent.Manifests == "" {
			return nil, a.catalog.unfit("has no list of manifests for its current snapshot")
		}
		earlier, err := a.manifestsOf(ctx, parent)
		if err != nil || slices.ContainsFunc(earlier, func(m iceberg.ManifestFile) bool { return m.FilePath() == a.draft.manifest.FilePath() }) {
			return nil, err
		}
		manifests = append(manifests, a.merge(ctx, loaded, earlier)...)
	}
	content, err := listOf(loaded, added, manifests)
	if err != nil {
		return nil, err
	}
	added.Summary = a.summary(parent)
	// A bucket for tables may take only the names that the reference implementation gives.
	added.Manifests = loaded.folder("metadata") + "snap-" + strconv.FormatInt(added.ID, 10) + "-1-" + uuid.NewString() + ".avro"
	if err := a.put(ctx, added.Manifests, content); err != nil {
		return nil, err
	}
	a.draft.last = added
	return added, nil
}

func (a *appender) manifestsOf(ctx context.Context, s *snapshot) ([]iceberg.ManifestFile, error) {
	content, err := a.get(ctx, s.Manifests)
	if err != nil {
		return nil, err
	}
	manifests, err := iceberg.ReadManifestList(bytes.NewReader(content))
	if err != nil {
		return nil, a.catalog.unfit("has a list of manifests that cannot be read")
	}
	return manifests, nil
}

// listOf encodes the manifests of a snapshot. In format 3 that also gives the snapshot its range of row ids.
func listOf(loaded *metadata, added *snapshot, manifests []iceberg.ManifestFile) ([]byte, error) {
	for _, manifest := range manifests {
		keepEmptyBounds(manifest)
	}
	var content bytes.Buffer
	if loaded.Version < 3 {
		err := iceberg.WriteManifestList(loaded.Version, &content, added.ID, added.Parent, &added.Sequence, 0, manifests)
		return content.Bytes(), err
	}
	list, err := iceberg.NewManifestListWriterV3(&content, added.ID, added.Sequence, loaded.NextRow, added.Parent)
	if err != nil {
		return nil, err
	}
	if err := list.AddManifests(manifests); err != nil {
		return nil, err
	}
	added.FirstRow, added.AddedRows = new(loaded.NextRow), new(*list.NextRowID()-loaded.NextRow)
	err = list.Close()
	return content.Bytes(), err
}

// summary carries the totals of the parent on, as far as that has them. parent is nil for the first snapshot.
func (a *appender) summary(parent *snapshot) map[string]string {
	summary := map[string]string{"operation": "append", commitKey: a.drafted.String(), "nervix.emitter": a.config.Domain + "." + a.config.Emitter}
	for name, added := range map[string]int{
		"data-files": a.draft.files, "records": a.rows, "files-size": a.draft.bytes, "delete-files": 0, "position-deletes": 0, "equality-deletes": 0,
	} {
		if added > 0 {
			summary["added-"+name] = strconv.Itoa(added)
		}
		before := "0"
		if parent != nil {
			before = parent.Summary["total-"+name]
		}
		if total, err := strconv.Atoi(before); err == nil {
			summary["total-"+name] = strconv.Itoa(total + added)
		}
	}
	return summary
}

// keepEmptyBounds mends the summaries of a manifest. The library has nil for an empty text and would write null, for which
// readers skip the whole manifest. Its method Partitions returns only copies.
func keepEmptyBounds(manifest iceberg.ManifestFile) {
	summaries := reflect.ValueOf(manifest).Elem().FieldByName("PartitionList").Interface().(*[]iceberg.FieldSummary)
	if summaries == nil {
		return
	}
	for _, summary := range *summaries {
		for _, bound := range []*[]byte{summary.LowerBound, summary.UpperBound} {
			if bound != nil && *bound == nil {
				*bound = []byte{}
			}
		}
	}
}
