package report

import (
	"maps"
	"slices"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/partition"
)

// Drops counts the rows that the steps of each domain have lost, or have failed on without a dead letter. The counts outlive
// the steps and their executions, until an operator resets them. The zero value is ready, and safe for concurrent use.
type Drops struct {
	mu      sync.Mutex
	domains map[string]map[revision.Identity]message.DropReading
}

// Add counts rows that no source delivers again. It does nothing on a nil Drops.
func (d *Drops) Add(domain string, step revision.Identity, rows int) {
	if d == nil || rows == 0 {
		return
	}
	step = partition.Step(step)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.domains == nil {
		d.domains = map[string]map[revision.Identity]message.DropReading{}
	}
	steps := d.domains[domain]
	if steps == nil {
		steps = map[revision.Identity]message.DropReading{}
		d.domains[domain] = steps
	}
	steps[step] = message.DropReading{Kind: uint8(step.Kind), Name: step.Name, Rows: steps[step].Rows + uint64(rows), Last: time.Now().UnixNano()}
}

// Of returns the counts of a domain, in no order.
func (d *Drops) Of(domain string) []message.DropReading {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Collect(maps.Values(d.domains[domain]))
}

// Reset returns the counts of a domain and forgets them, so that no row is forgotten unseen.
func (d *Drops) Reset(domain string) []message.DropReading {
	d.mu.Lock()
	defer d.mu.Unlock()
	defer delete(d.domains, domain)
	return slices.Collect(maps.Values(d.domains[domain]))
}
