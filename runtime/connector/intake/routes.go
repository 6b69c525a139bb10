package intake

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"nervix/runtime/connector"
)

// routes is one immutable state of the table.
type routes struct {
	// exact holds the paths as they are declared, spelled by their canonical spelling.
	exact, spelled map[target]*entry
	// hosts holds the declared host names, as targets without a path.
	hosts map[target]bool
	// loopbacks are the declared names of this machine, in order.
	loopbacks []string
}

// index completes the routes from exact and hosts.
func (r *routes) index() {
	r.spelled = make(map[target]*entry, len(r.exact))
	for _, key := range slices.SortedFunc(maps.Keys(r.exact), func(a, b target) int { return cmp.Compare(a.path, b.path) }) {
		r.spelled[target{key.host, canonicalPath(key.path), key.secure}] = r.exact[key]
		r.hosts[target{host: key.host, secure: key.secure}] = true
	}
	for key := range r.hosts {
		if connector.IsLoopback(key.host) {
			r.loopbacks = append(r.loopbacks, key.host)
		}
	}
	slices.Sort(r.loopbacks)
}

func (r *routes) find(host, path string, secure bool) *entry {
	if found := r.exact[target{host, path, secure}]; found != nil {
		return found
	}
	for _, name := range r.meant(host, secure) {
		if found := r.exact[target{name, path, secure}]; found != nil {
			return found
		}
		if found := r.spelled[target{name, canonicalPath(path), secure}]; found != nil {
			return found
		}
	}
	return nil
}

// meant returns the host names that a name stands for. A loopback name that nobody declared stands for the others.
func (r *routes) meant(host string, secure bool) []string {
	if !r.hosts[target{host: host, secure: secure}] && connector.IsLoopback(host) {
		return r.loopbacks
	}
	return []string{host}
}

// canonicalPath returns one spelling for all percent-encodings of a path. An encoded slash stays encoded.
func canonicalPath(path string) string {
	segments := strings.Split(path, "/")
	for i, segment := range segments {
		if plain, err := url.PathUnescape(segment); err == nil {
			segment = plain
		}
		segments[i] = url.PathEscape(segment)
	}
	return strings.Join(segments, "/")
}

// hostsOf returns the first host names that a listener serves.
func (r *routes) hostsOf(secure bool) []string {
	return r.list(func(key target) (string, bool) { return key.host, key.secure == secure })
}

// pathsOf returns the first paths of a host, as a URL spells them.
func (r *routes) pathsOf(host string, secure bool) []string {
	names := r.meant(host, secure)
	return r.list(func(key target) (string, bool) {
		return key.path, key.secure == secure && slices.Contains(names, key.host)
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
