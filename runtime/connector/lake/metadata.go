package lake

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"nervix/runtime/connector/lake/storage"
)

const (
	mainBranch = "main"
	// commitKey is where the summary of a snapshot names the commit that made it.
	commitKey = "nervix.commit-id"
)

// metadata is what an append needs to know of a table. Former schemas are not decoded, so that they cannot be in the way.
type metadata struct {
	Version    int                                   `json:"format-version"`
	UUID       string                                `json:"table-uuid"`
	Location   string                                `json:"location"`
	Updated    int64                                 `json:"last-updated-ms"`
	Sequence   int64                                 `json:"last-sequence-number"`
	NextRow    int64                                 `json:"next-row-id"`
	SchemaID   int                                   `json:"current-schema-id"`
	Schemas    []json.RawMessage                     `json:"schemas"`
	SpecID     int                                   `json:"default-spec-id"`
	Specs      []json.RawMessage                     `json:"partition-specs"`
	Properties map[string]string                     `json:"properties"`
	Current    *int64                                `json:"current-snapshot-id"`
	Snapshots  []snapshot                            `json:"snapshots"`
	Refs       map[string]map[string]json.RawMessage `json:"refs"`

	access storage.Access
}

type snapshot struct {
	ID        int64             `json:"snapshot-id"`
	Parent    *int64            `json:"parent-snapshot-id,omitempty"`
	Sequence  int64             `json:"sequence-number,omitempty"`
	Time      int64             `json:"timestamp-ms"`
	Manifests string            `json:"manifest-list"`
	Summary   map[string]string `json:"summary"`
	SchemaID  int               `json:"schema-id"`
	FirstRow  *int64            `json:"first-row-id,omitempty"`
	AddedRows *int64            `json:"added-rows,omitempty"`
}

// snapshot is nil if the table has no such one.
func (m *metadata) snapshot(id int64) *snapshot {
	if at := slices.IndexFunc(m.Snapshots, func(s snapshot) bool { return s.ID == id }); at >= 0 {
		return &m.Snapshots[at]
	}
	return nil
}

// head returns the id of the current snapshot; nil for an empty table.
func (m *metadata) head() *int64 {
	if m.Current == nil || *m.Current == -1 {
		return nil
	}
	return m.Current
}

func (m *metadata) has(commit uuid.UUID) bool {
	id := commit.String()
	return slices.ContainsFunc(m.Snapshots, func(s snapshot) bool { return s.Summary[commitKey] == id })
}

// folder returns where the files of a kind belong, data or metadata.
func (m *metadata) folder(kind string) string {
	if given := m.Properties["write."+kind+".path"]; given != "" {
		return strings.TrimRight(given, "/") + "/"
	}
	return strings.TrimRight(m.Location, "/") + "/" + kind + "/"
}

// number returns a property; absent also stands for one that is no number.
func (m *metadata) number(name string, absent int64) int64 {
	if value, err := strconv.ParseInt(m.Properties[name], 10, 64); err == nil {
		return value
	}
	return absent
}

// decodeCurrent decodes the entry of a list that has an id under a key.
func decodeCurrent(list []json.RawMessage, key string, id int, into any) bool {
	for _, entry := range list {
		var fields map[string]json.RawMessage
		if json.Unmarshal(entry, &fields) == nil && string(fields[key]) == strconv.Itoa(id) {
			return json.Unmarshal(entry, into) == nil
		}
	}
	return false
}
