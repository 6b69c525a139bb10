package laketest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"github.com/apache/iceberg-go"
	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
)

// Table defines an Iceberg table.
type Table struct {
	// Name has dots between the levels of its namespace and itself.
	Name string
	// Columns are "name type", with " required" behind where that holds. A type "[long]" is a list.
	Columns []string
	// Partitions are "column transform", and then perhaps a name.
	Partitions []string
	// Version is the format; default 2.
	Version    int
	Properties map[string]string
}

// schema numbers the columns from 1, and the elements of lists behind them.
func (t Table) schema() object {
	fields, last := []object{}, len(t.Columns)
	for i, column := range t.Columns {
		words := strings.Fields(column)
		field := object{"id": i + 1, "name": words[0], "type": words[1], "required": len(words) > 2}
		if element := strings.TrimPrefix(words[1], "["); element != words[1] {
			last++
			field["type"] = object{"type": "list", "element-id": last, "element": strings.TrimSuffix(element, "]"), "element-required": false}
		}
		fields = append(fields, field)
	}
	return object{"type": "struct", "schema-id": 0, "fields": fields}
}

func (t Table) spec() object {
	fields := []object{}
	for i, partition := range t.Partitions {
		name, transform, _ := strings.Cut(partition, " ")
		transform, own, _ := strings.Cut(transform, " ")
		source := slices.IndexFunc(t.Columns, func(column string) bool { return strings.HasPrefix(column, name+" ") })
		fields = append(fields, object{"source-id": source + 1, "field-id": 1000 + i, "name": cmp.Or(own, name+"_part"), "transform": transform})
	}
	return object{"spec-id": 0, "fields": fields}
}

// Create makes a table, or makes it anew, below the URL of the bucket. It returns its location.
func (c *Cloud) Create(bucket string, t Table) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tables[t.Name] = object{
		"format-version": cmp.Or(t.Version, 2), "table-uuid": uuid.NewString(), "location": bucket + "/" + t.Name, "snapshots": []object{},
		"schemas": []object{t.schema()}, "current-schema-id": 0, "partition-specs": []object{t.spec()}, "default-spec-id": 0, "properties": t.Properties,
	}
	return bucket + "/" + t.Name
}

// Change sets one member of the metadata of a table.
func (c *Cloud) Change(table, member string, value any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.tables[table][member] = value
}

func (c *Cloud) serveTable(w http.ResponseWriter, r *http.Request) {
	var commit struct{ Requirements, Updates []object }
	decoder := json.NewDecoder(r.Body)
	if decoder.UseNumber(); r.Method == http.MethodPost && decoder.Decode(&commit) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	table := c.tables[strings.ReplaceAll(r.PathValue("namespace"), "\x1f", ".")+"."+r.PathValue("table")]
	if table == nil {
		http.Error(w, `{"error":{"type":"NoSuchTableException"}}`, http.StatusNotFound)
		return
	}
	for _, required := range commit.Requirements {
		if required["type"] == "assert-table-uuid" && required["uuid"] != table["table-uuid"] ||
			required["type"] == "assert-ref-snapshot-id" && required["snapshot-id"] != table["current-snapshot-id"] {
			http.Error(w, `{"error":{"type":"CommitFailedException"}}`, http.StatusConflict)
			return
		}
	}
	for _, update := range commit.Updates {
		if added, is := update["snapshot"].(object); is {
			table["snapshots"], table["last-sequence-number"] = append(table["snapshots"].([]object), added), added["sequence-number"]
		} else {
			table["current-snapshot-id"] = update["snapshot-id"]
		}
	}
	answer(w, object{"metadata": table})
}

// Snapshots returns those of a table in order, as their JSON.
func (c *Cloud) Snapshots(table string) []map[string]any {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.tables[table]["snapshots"].([]object))
}

func (c *Cloud) content(location string) []byte {
	key := strings.SplitN(location, "/", 4)[3]
	content := c.Objects(key)[key]
	require.NotNil(c.t, content, "the table names %s, which is not stored", location)
	return content
}

// Manifests returns those of the last snapshot of a table, the newest first.
func (c *Cloud) Manifests(table string) []iceberg.ManifestFile {
	snapshots := c.Snapshots(table)
	if len(snapshots) == 0 {
		return nil
	}
	manifests, err := iceberg.ReadManifestList(bytes.NewReader(c.content(snapshots[len(snapshots)-1]["manifest-list"].(string))))
	require.NoError(c.t, err)
	return manifests
}

// Entries returns the data files of the last snapshot of a table, the oldest manifest first.
func (c *Cloud) Entries(table string) (all []iceberg.ManifestEntry) {
	for _, manifest := range slices.Backward(c.Manifests(table)) {
		content := c.content(manifest.FilePath())
		require.Len(c.t, content, int(manifest.Length()))
		entries, err := iceberg.ReadManifest(manifest, bytes.NewReader(content), true)
		require.NoError(c.t, err)
		all = append(all, entries...)
	}
	return all
}

// Scan returns the rows of a table as JSON.
func (c *Cloud) Scan(table string) (rows []string) {
	for _, entry := range c.Entries(table) {
		path := entry.DataFile().FilePath()
		rows = append(rows, Rows(c.t, map[string][]byte{path: c.content(path)})...)
	}
	return rows
}
