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
	if rows > 0 {
		d.update(domain, step, func(r *message.DropReading) { r.Rows, r.Last = r.Rows+uint64(rows), time.Now().UnixNano() })
	}
}

// Resume raises a count to what was saved of it. It does nothing on a nil Drops.
func (d *Drops) Resume(domain string, step revision.Identity, rows uint64, last int64) {
	if rows > 0 {
		d.update(domain, step, func(r *message.DropReading) { r.Rows, r.Last = max(r.Rows, rows), max(r.Last, last) })
	}
}

func (d *Drops) update(domain string, step revision.Identity, change func(*message.DropReading)) {
	if d == nil {
		return
	}
	step = partition.Step(step)
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.domains == nil {
		d.domains = map[string]map[revision.Identity]message.DropReading{}
	}
	if d.domains[domain] == nil {
		d.domains[domain] = map[revision.Identity]message.DropReading{}
	}
	reading := d.domains[domain][step]
	reading.Kind, reading.Name = uint8(step.Kind), step.Name
	change(&reading)
	d.domains[domain][step] = reading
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
