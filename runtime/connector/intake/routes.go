package intake

import (
	"cmp"
	"maps"
	"slices"

	"nervix/runtime/connector"
)

// routes is one immutable state of the table.
type routes struct {
	// exact holds the paths as they are declared, spelled by their canonical spelling.
	exact, spelled map[target]*entry
	// hosts holds the declared host names, as targets without a path, with the domains that declare them.
	hosts map[target][]string
	// loopbacks are the declared names of this machine, in order.
	loopbacks []string
}

// declare notes that a domain has an endpoint on the host of a target.
func (r *routes) declare(domain string, at target) {
	if at.path = ""; !slices.Contains(r.hosts[at], domain) {
		r.hosts[at] = append(r.hosts[at], domain)
	}
}

// index completes the routes from exact and hosts.
func (r *routes) index() {
	r.spelled = make(map[target]*entry, len(r.exact))
	for _, key := range slices.SortedFunc(maps.Keys(r.exact), func(a, b target) int { return cmp.Compare(a.path, b.path) }) {
		r.spelled[target{key.host, connector.CanonicalPath(key.path), key.secure}] = r.exact[key]
		r.declare(r.exact[key].domain, key)
	}
	for key := range r.hosts {
		if connector.IsLoopback(key.host) {
			r.loopbacks = append(r.loopbacks, key.host)
		}
	}
	slices.Sort(r.loopbacks)
}

func (r *routes) find(host, path string, secure bool) *entry {
	if found := r.at(host, path, secure); found != nil {
		return found
	}
	for _, name := range r.loopbacks {
		if found := r.at(name, path, secure); found != nil && r.standsFor(host, name, secure, found.domain) {
			return found
		}
	}
	return r.at(connector.EveryHost, path, secure)
}

// at returns the entry of a declared host for a path in any spelling.
func (r *routes) at(host, path string, secure bool) *entry {
	if found := r.exact[target{host, path, secure}]; found != nil {
		return found
	}
	return r.spelled[target{host, connector.CanonicalPath(path), secure}]
}

// standsFor reports whether a request for one loopback name reaches the endpoints that a domain has on another. Only
// the domain itself ends that, by declaring the name: no other can turn its senders away.
func (r *routes) standsFor(host, declared string, secure bool, domain string) bool {
	return connector.IsLoopback(host) && connector.IsLoopback(declared) && !slices.Contains(r.hosts[target{host: host, secure: secure}], domain)
}

// hostsOf returns the first host names that a listener serves.
func (r *routes) hostsOf(secure bool) []string {
	return r.list(func(key target) (string, bool) { return key.host, key.secure == secure })
}

// pathsOf returns the first paths of a host, as a URL spells them.
func (r *routes) pathsOf(host string, secure bool) []string {
	return r.list(func(key target) (string, bool) {
		return key.path, key.secure == secure && (key.host == host || key.host == connector.EveryHost || r.standsFor(host, key.host, secure, r.spelled[key].domain))
	})
}

// mostListed bounds the hosts or paths that an answer lists.
const mostListed = 32

func (r *routes) list(pick func(target) (string, bool)) (names []string) {
	for key := range r.spelled {
		if name, picked := pick(key); picked {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	return names[:min(len(names), mostListed)]
}
