package rollout

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// Installation is how an installation of a domain ended.
type Installation struct {
	// Widened tells that a change could not be applied in place, so that the domain was rebuilt.
	Widened bool
	Err     error
}

// Installer makes the runtime follow the committed state. Its loop installs each domain whose schedule is new,
// whether or not a command waits for that. Installations of one domain never overlap; those of different
// domains do. The installation of a dropped domain removes it. It is safe for concurrent use.
type Installer struct {
	state   *state.Machine
	install func(ctx context.Context, domain string) Installation
	held    func(domain string) bool
	wake    chan struct{}
	// arrivals counts the calls of ContentArrived.
	arrivals atomic.Uint64

	mu      sync.Mutex
	domains map[string]*progress
}

// progress is what the installer publishes of one domain.
type progress struct {
	tried    *state.Domain // what the last installation began with
	arrivals uint64        // of the installer, when the last installation began
	result   Installation
	running  bool
	unheard  bool          // an Await is still to return the result
	wanted   bool          // an Await needs a further installation
	again    bool          // a further installation is needed, for which nobody waits
	ended    chan struct{} // closed and replaced at the end of each installation
}

// NewInstaller returns an installer that waits for Run. It leaves a domain alone while held says so.
func NewInstaller(machine *state.Machine, install func(context.Context, string) Installation, held func(domain string) bool) *Installer {
	return &Installer{state: machine, install: install, held: held, wake: make(chan struct{}, 1), domains: map[string]*progress{}}
}

// Run installs until the context ends, and returns when no installation runs.
func (i *Installer) Run(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	for reviewed, woken := uint64(0), true; ctx.Err() == nil; {
		view, changed := i.state.Watch()
		if woken || view.Revision != reviewed {
			for _, d := range append(view.Domains(), i.dropped(view)...) {
				if i.begin(d) {
					running.Go(func() { i.end(d, i.install(ctx, d.Record.Name), true) })
				}
			}
		}
		reviewed, woken = view.Revision, false
		select {
		case <-changed:
		case <-i.wake:
			woken = true
		case <-ctx.Done():
		}
	}
}

// committed returns what is committed of a domain. One that does not exist has revision 0 and no schedule.
func committed(view *state.View, domain string) *state.Domain {
	if d, err := view.Domain(domain); err == nil {
		return d
	}
	return &state.Domain{Record: &record.Domain{Name: domain}}
}

// dropped lists the domains that the installer knows and the view does not.
func (i *Installer) dropped(view *state.View) (list []*state.Domain) {
	i.mu.Lock()
	defer i.mu.Unlock()
	for name := range i.domains {
		if d := committed(view, name); d.Schedule == nil {
			list = append(list, d)
		}
	}
	return list
}

// Review makes the loop look at all domains again, as it must when one is no longer held.
func (i *Installer) Review() {
	select {
	case i.wake <- struct{}{}:
	default:
	}
}

// ContentArrived installs those domains again whose last installation lacked the content of a resource.
func (i *Installer) ContentArrived() {
	i.arrivals.Add(1)
	i.Review()
}

// Again installs a domain once more, although its schedule is the same.
func (i *Installer) Again(domain string) {
	defer i.Review()
	i.mu.Lock()
	defer i.mu.Unlock()
	i.of(committed(i.state.View(), domain)).again = true
}

// Outside runs an installation that the holder of a domain makes, so that the loop does not repeat it.
func (i *Installer) Outside(domain string, install func() error) error {
	d := committed(i.state.View(), domain)
	i.mu.Lock()
	i.of(d).arrivals, i.of(d).again = i.arrivals.Load(), false
	i.mu.Unlock()
	err := install()
	i.end(d, Installation{Err: err}, false)
	return err
}

// Await returns the result of installing what is committed of a domain. A result is returned once. The next
// call waits for a further installation, so that a command which changes nothing tries a failed domain again.
func (i *Installer) Await(ctx context.Context, domain string) Installation {
	for {
		result, ended := i.claim(committed(i.state.View(), domain))
		if ended == nil {
			return result
		}
		i.Review()
		select {
		case <-ended:
		case <-ctx.Done():
			return Installation{Err: ctx.Err()}
		}
	}
}

// Failure returns the error of the last installation of a domain; nil if it succeeded or none has ended.
func (i *Installer) Failure(domain string) error {
	i.mu.Lock()
	defer i.mu.Unlock()
	if p := i.domains[domain]; p != nil {
		return p.result.Err
	}
	return nil
}

// claim returns the result for a domain, or else a channel to wait for.
func (i *Installer) claim(d *state.Domain) (Installation, <-chan struct{}) {
	i.mu.Lock()
	defer i.mu.Unlock()
	p := i.of(d)
	switch {
	case p.running:
	case p.unheard && !p.differs(d):
		if p.unheard = false; d.Schedule == nil && !p.wanted {
			delete(i.domains, d.Record.Name)
		}
		return p.result, nil
	default:
		p.wanted = true
	}
	return Installation{}, p.ended
}

// begin reports whether a domain is to be installed now. The caller must then call end.
func (i *Installer) begin(d *state.Domain) bool {
	if i.held(d.Record.Name) {
		return false
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	p := i.of(d)
	if p.running {
		return false
	}
	// The view of the loop may be older than what was installed or is waited for.
	d = committed(i.state.View(), d.Record.Name)
	arrivals := i.arrivals.Load()
	if !p.wanted && !p.again && !p.differs(d) && !p.mayHaveContent(d, arrivals) {
		return false
	}
	// No command waits for what an upload leads to, and a later one must not take that result for its own.
	p.unheard = p.wanted || p.differs(d)
	p.running, p.wanted, p.again, p.tried, p.arrivals = true, false, false, d, arrivals
	return true
}

func (i *Installer) end(d *state.Domain, result Installation, own bool) {
	defer i.Review()
	i.mu.Lock()
	defer i.mu.Unlock()
	p := i.of(d)
	if !own {
		p.tried, p.unheard = d, false
	}
	p.result, p.running = result, false
	close(p.ended)
	p.ended = make(chan struct{})
}

// of returns the progress of a domain. The caller holds the mutex.
func (i *Installer) of(d *state.Domain) *progress {
	if i.domains[d.Record.Name] == nil {
		i.domains[d.Record.Name] = &progress{ended: make(chan struct{})}
	}
	return i.domains[d.Record.Name]
}

// differs reports whether the schedule is another than the last one tried. An upload changes only the revision,
// and must install nothing: it may land in the middle of the pause of another command.
func (p *progress) differs(d *state.Domain) bool {
	if p.tried == nil {
		return true
	}
	if p.tried.Record.Revision == d.Record.Revision {
		return false
	}
	if p.tried.Schedule == nil || d.Schedule == nil || p.tried.Record.Born != d.Record.Born || !p.tried.Schedule.Equal(d.Schedule) {
		return true
	}
	if !p.lacksContent() {
		p.tried = d // spares the next comparison
	}
	return false
}

// mayHaveContent reports whether an upload or a fetch may have brought what the last installation lacked.
func (p *progress) mayHaveContent(d *state.Domain, arrivals uint64) bool {
	return p.lacksContent() && (p.tried.Record.Revision != d.Record.Revision || p.arrivals != arrivals)
}

func (p *progress) lacksContent() bool { return errors.Is(p.result.Err, failure.CodeResourceMissing) }
