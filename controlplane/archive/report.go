package archive

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Report is the JSON document that BACKUP, RESTORE and DESCRIBE BACKUP answer with. It shows no key and no row.
type Report struct {
	Reference  string    `json:"execution_reference,omitempty"`
	Format     uint64    `json:"format"`
	Release    uint64    `json:"release"`
	Cluster    string    `json:"cluster"`
	Scope      string    `json:"scope"`
	TotalBytes int64     `json:"total_bytes"`
	BLAKE3     Hex       `json:"blake3"`
	CapturedAt time.Time `json:"captured_at"`
	// Users counts those in the archive.
	Users   int            `json:"users"`
	Domains []DomainReport `json:"domains"`
	// Mode is "restore" or "dry_run", and empty for the other statements.
	Mode     string   `json:"mode,omitempty"`
	Steps    []Step   `json:"steps,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	// Gaps tell what a restored state lacks for good.
	Gaps []string `json:"gaps,omitempty"`
}

// DomainReport is one domain of a Report.
type DomainReport struct {
	Cut
	Status     string `json:"status"`
	StateBytes int64  `json:"state_bytes"`
	// Pause is nil unless the statement has paused the domain.
	Pause *Pause `json:"pause,omitempty"`
	// Versions and Places are listed by DESCRIBE BACKUP only: a result that is stored must stay small.
	Versions []VersionReport `json:"resource_versions,omitempty"`
	Places   []PlaceReport   `json:"places,omitempty"`
	Groups   []Group         `json:"consumer_groups,omitempty"`
}

// Pause is what a quiesced cut has cost.
type Pause struct {
	Milliseconds int64 `json:"milliseconds"`
	// Dropped counts the records that ON QUIESCE has dropped, and Rejected the requests that it has refused.
	Dropped  uint64 `json:"dropped"`
	Rejected uint64 `json:"rejected"`
	// Waiting counts the rows in REQUIRED WAIT, which are in no state.
	Waiting uint64 `json:"waiting"`
	// Unsent counts the rows that waited for a sink, a lookup or a consumer, and are neither in a state nor with their source.
	Unsent uint64 `json:"unsent,omitempty"`
}

// VersionReport is one version of a resource.
type VersionReport struct {
	Resource string `json:"resource"`
	Version  int    `json:"version"`
	Root     Hex    `json:"root"`
	Files    uint64 `json:"files"`
	Bytes    uint64 `json:"bytes"`
	Included bool   `json:"included"`
}

// PlaceReport is the state of one step.
type PlaceReport struct {
	Kind  string `json:"kind"`
	Name  string `json:"name"`
	Bytes int64  `json:"bytes"`
}

// Step is one of a restore. Its state is "applied", "planned", "failed" or "not_attempted".
type Step struct {
	Step  string `json:"step"`
	State string `json:"state"`
}

// Report returns what all three statements tell of the archive and of some of its domains.
func (a *Archive) Report(domains []*Domain) *Report {
	r := &Report{
		Format: a.Format, Release: a.Release, Cluster: a.Cluster, Scope: a.Scope, TotalBytes: a.Size, BLAKE3: a.Digest, CapturedAt: a.CapturedAt,
		Users: len(a.Users), Domains: []DomainReport{},
	}
	for _, d := range domains {
		told := DomainReport{Cut: d.Cut, Status: "Stopped", Groups: d.Groups}
		if d.Running {
			told.Status = "Running"
		}
		for i := range d.Places {
			told.StateBytes += a.StateBytes(d, i)
		}
		r.Domains = append(r.Domains, told)
	}
	return r
}

// JSON returns the report as one line.
func (r *Report) JSON() string {
	text, _ := json.Marshal(r) // Its time was read from JSON, so nothing in it can fail.
	return string(text)
}

// Describe returns the answer of DESCRIBE BACKUP, for programs and for people.
func (a *Archive) Describe() (*Report, []string) {
	r := a.Report(a.Domains)
	lines := []string{
		fmt.Sprintf("archive of a %s: %d domains, %d users, %d bytes, digest %x", r.Scope, len(r.Domains), r.Users, r.TotalBytes, a.Digest),
		fmt.Sprintf("captured at %s in cluster %q; format %d, release %d", r.CapturedAt.Format(time.RFC3339), r.Cluster, r.Format, r.Release),
	}
	for i, d := range a.Domains {
		told := &r.Domains[i]
		lines = append(lines, fmt.Sprintf("- domain=%s revision=%d status=%s cut=%s places=%d state_bytes=%d",
			d.Cut.Domain, d.Cut.Revision, told.Status, d.Cut.Cut, len(d.Places), told.StateBytes))
		for _, resource := range d.Resources {
			for n, v := range resource.Versions {
				told.Versions = append(told.Versions, VersionReport{resource.Name, n + 1, v.Root, v.Files, v.Bytes, a.Has(v.Root)})
				lines = append(lines, fmt.Sprintf("  - resource %s@%d files=%d bytes=%d included=%t", resource.Name, n+1, v.Files, v.Bytes, a.Has(v.Root)))
			}
		}
		for n, p := range d.Places {
			told.Places = append(told.Places, PlaceReport{p.Kind, p.Name, a.StateBytes(d, n)})
			lines = append(lines, fmt.Sprintf("  - state of %s '%s' bytes=%d", p.Kind, p.Name, a.StateBytes(d, n)))
		}
		for _, g := range d.Groups {
			lines = append(lines, "  - "+g.String())
		}
		if d.Unsent > 0 {
			r.Gaps = append(r.Gaps, d.UnsentRows())
			lines = append(lines, "gap: "+d.UnsentRows())
		}
	}
	return r, lines
}

// UnsentRows returns the sentence by which reports name the rows that the archive lacks.
func (d *Domain) UnsentRows() string {
	return fmt.Sprintf("%d rows of domain '%s' waited for a sink or a consumer, and are not in the archive; no source delivers them again", d.Unsent, d.Cut.Domain)
}

// String tells where the group stood.
func (g Group) String() string {
	if g.Behind != "" {
		return fmt.Sprintf("consumer group '%s' of ingestor '%s' stood at %s/%s, the last record that was done", g.Group, g.Ingestor, g.Topic, g.Behind)
	}
	var offsets []string
	for _, partition := range slices.Sorted(maps.Keys(g.Offsets)) {
		offsets = append(offsets, fmt.Sprintf("%s/%d=%d", g.Topic, partition, g.Offsets[partition]))
	}
	if offsets == nil {
		offsets = []string{"offsets that are not known"}
	}
	return fmt.Sprintf("consumer group '%s' of ingestor '%s' stood at %s", g.Group, g.Ingestor, strings.Join(offsets, ", "))
}
