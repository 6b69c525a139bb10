package intake

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"nervix/generated/metric"
)

// Route is one endpoint of a domain.
type Route struct {
	Hosts  []string // lower case, without port
	Path   string
	Secure bool // requests arrive on the HTTPS listener
	// Ingestors are the ingestors that take its records.
	Ingestors []string
}

// Table maps hosts and paths to sources. Lookups never block.
type Table struct {
	current    atomic.Pointer[routes]
	concurrent int           // requests that one source handles at a time
	exchange   time.Duration // that kept requests wait for the source that replaces theirs
	metrics    *metric.Families

	change  sync.Mutex
	domains map[string]*domain
	changed chan struct{} // closed and replaced with every change
}

type target struct {
	host, path string
	secure     bool
}

// domain is what one domain contributes to the table.
type domain struct {
	name     string
	started  bool    // the last revision that was announced is to run
	defined  []Route // by the installed revision, running or not
	declared []Route // by the running revision
	bound    []*Source
	// awaited tells until when requests wait for the successor of each ingestor with BUFFER that has no source.
	awaited map[string]time.Time
}

// entry is a known host and path. Sources may be missing while they are exchanged.
type entry struct {
	domain   string
	sources  []*Source
	declared bool  // by a revision of a domain
	missing  bool  // a declared ingestor has no source
	idle     error // why the domain does not run; nil while it does
	// awaited is until when requests wait for a missing source, because its ingestor has BUFFER.
	awaited time.Time
}

// reason returns why a declared entry takes no records.
func (e *entry) reason() error { return cmp.Or(e.idle, errStopped) }

// DefaultConcurrent is the number of requests that one source handles at a time; more of them wait.
const DefaultConcurrent = 1024

// exchangeTimeout is how long the requests that a stopped source kept wait for its successor.
const exchangeTimeout = 10 * time.Second

// openingTimeout is how long a request waits for an ingestor that is not open while others of its endpoint are.
const openingTimeout = time.Second

// NewTable makes an empty table. concurrent bounds the requests that one source handles at a time;
// 0 means DefaultConcurrent.
func NewTable(concurrent int) *Table {
	table := &Table{domains: map[string]*domain{}, changed: make(chan struct{}), concurrent: orDefault(concurrent, DefaultConcurrent), exchange: exchangeTimeout, metrics: unexposed()}
	table.current.Store(&routes{})
	return table
}

// Measure exposes the request slots of the sources that run from now on.
func (t *Table) Measure(metrics *metric.Families) { t.metrics = metrics }

// Replace sets the routes of a domain at once; none withdraws them. A declared route with
// ingestors answers 503 while one of them has no source, so that an exchange of sources neither
// looks like an unknown endpoint nor lets accepted records pass an ingestor by.
func (t *Table) Replace(name string, routes []Route) {
	t.update(name, func(d *domain) {
		if d.declared = slices.Clone(routes); len(routes) == 0 {
			d.bound, d.awaited = nil, nil // the sources end one by one, and the last must not accept alone
		}
	})
}

// Define sets the endpoints that a domain has, whether it runs or not. They lead to no source. While the
// routes of the domain are withdrawn they answer 503, so that senders keep their records.
func (t *Table) Define(name string, routes []Route) {
	t.update(name, func(d *domain) { d.defined = slices.Clone(routes) })
}

// Announce is Define for a domain without endpoints. If its first installation fails, senders keep their records. Started
// tells them that a domain which does not run has failed.
func (t *Table) Announce(name string, routes []Route, started bool) {
	t.update(name, func(d *domain) {
		if d.started = started; len(d.defined) == 0 {
			d.defined = slices.Clone(routes)
		}
	})
}

func (t *Table) bind(source *Source) {
	t.update(source.domain, func(d *domain) {
		d.bound = append(slices.Clone(d.bound), source)
		delete(d.awaited, source.ingestor)
	})
}

func (t *Table) withdraw(source *Source) {
	t.update(source.domain, func(d *domain) {
		d.bound = slices.DeleteFunc(slices.Clone(d.bound), func(s *Source) bool { return s == source })
		now := time.Now()
		maps.DeleteFunc(d.awaited, func(_ string, until time.Time) bool { return until.Before(now) })
		if source.buffers() && len(d.declared) > 0 {
			if d.awaited == nil {
				d.awaited = map[string]time.Time{}
			}
			d.awaited[source.ingestor] = now.Add(t.exchange)
		}
	})
}

// update changes one domain and publishes a new table.
func (t *Table) update(name string, change func(*domain)) {
	t.change.Lock()
	defer t.change.Unlock()
	d := t.domains[name]
	if d == nil {
		d = &domain{name: name}
		t.domains[name] = d
	}
	change(d)
	if len(d.defined) == 0 && len(d.declared) == 0 && len(d.bound) == 0 {
		delete(t.domains, name)
	}
	next := &routes{exact: map[target]*entry{}, hosts: map[target][]string{}}
	for _, name := range slices.Sorted(maps.Keys(t.domains)) {
		t.domains[name].add(next.exact)
	}
	for _, d := range t.domains {
		d.addDefined(next)
	}
	next.index()
	t.current.Store(next)
	close(t.changed)
	t.changed = make(chan struct{})
}

// successor waits for the source that takes the place of a stopped one. It returns nil when the domain
// declares the endpoint for its ingestor no longer, or when the context ends.
func (t *Table) successor(ctx context.Context, stopped *Source) *Source {
	for {
		t.change.Lock()
		next, expected := t.domains[stopped.domain].successor(stopped)
		changed := t.changed
		t.change.Unlock()
		if next != nil || !expected {
			return next
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil
		}
	}
}

// successor finds the source that replaced a stopped one, and reports whether there is to be one.
func (d *domain) successor(stopped *Source) (next *Source, expected bool) {
	if d == nil {
		return nil, false
	}
	for _, source := range d.bound {
		if source.ingestor == stopped.ingestor && source != stopped {
			return source, true
		}
	}
	return nil, slices.ContainsFunc(d.declared, func(route Route) bool {
		return route.Path == stopped.path && slices.Contains(route.Ingestors, stopped.ingestor)
	})
}

func (d *domain) add(to map[target]*entry) {
	at := func(host, path string, secure bool) *entry {
		key := target{host, path, secure}
		if to[key] == nil {
			to[key] = &entry{domain: d.name}
		}
		return to[key]
	}
	for _, source := range d.bound {
		for _, host := range source.hosts {
			e := at(host, source.path, source.secure)
			e.sources = append(e.sources, source)
		}
	}
	for _, route := range d.declared {
		for _, host := range route.Hosts {
			for _, ingestor := range route.Ingestors {
				e := at(host, route.Path, route.Secure)
				e.declared = true
				if slices.ContainsFunc(e.sources, func(s *Source) bool { return s.ingestor == ingestor }) {
					continue
				}
				e.missing = true
				if until := d.awaited[ingestor]; until.After(e.awaited) {
					e.awaited = until
				}
			}
		}
	}
}

func (d *domain) addDefined(to *routes) {
	idle := errDomainStopped
	if d.started {
		idle = errDomainNotUp
	}
	for _, route := range d.defined {
		for _, host := range route.Hosts {
			to.declare(d.name, target{host: host, secure: route.Secure})
			if key := (target{host, route.Path, route.Secure}); len(d.declared) == 0 && to.exact[key] == nil {
				to.exact[key] = &entry{domain: d.name, declared: true, missing: true, idle: idle}
			}
		}
	}
}

// find returns the entry of a request; host is the Host header, secure tells which listener took it.
func (t *Table) find(host, path string, secure bool) *entry {
	return t.current.Load().find(bareHost(host), path, secure)
}

// await is find for a request. It waits for an ingestor with BUFFER that is being exchanged. Where only some ingestors
// are open it waits a moment for the others, so that the senders do not notice when one is added, exchanged or dropped.
func (t *Table) await(ctx context.Context, host, path string, secure bool) *entry {
	if found := t.find(host, path, secure); found == nil || !found.missing {
		return found
	}
	for opening := time.Now().Add(openingTimeout); ; {
		t.change.Lock()
		found, changed := t.find(host, path, secure), t.changed
		t.change.Unlock()
		if found == nil || !found.missing {
			return found
		}
		until := found.awaited
		if len(found.sources) > 0 && opening.After(until) {
			until = opening
		}
		select {
		case <-changed:
		case <-time.After(time.Until(until)):
			return found
		case <-ctx.Done():
			return found
		}
	}
}

// bareHost removes a port and lowers the case.
func bareHost(host string) string {
	if colon := strings.LastIndexByte(host, ':'); colon >= 0 && strings.IndexByte(host[colon:], ']') < 0 {
		host = host[:colon]
	}
	return strings.ToLower(host)
}
