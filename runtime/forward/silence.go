package forward

import (
	"maps"
	"sync"
)

// way names the rows of a domain that went to one node.
type way struct{ node, domain string }

// silences counts the rows that have failed because a node has stopped reporting on them. The zero value is ready.
type silences struct {
	mu     sync.Mutex
	failed map[way]int
}

// noteSilence tells of rows that a sweep has failed. Their source hears only that an outcome is lost.
func (p *Port) noteSilence(to way, rows int) {
	p.config.Logger.Warn("a node has stopped reporting on rows that it took, so they have failed and their sources must deliver them again",
		"peer", to.node, "domain", to.domain, "rows", rows)
	s := &p.silences
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failed == nil {
		s.failed = map[way]int{}
	}
	s.failed[to] += rows
}

// end forgets a node that reports again.
func (s *silences) end(node string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.failed, func(to way, _ int) bool { return to.node == node })
}

// Silences returns for each member that is still silent how many rows of a domain have failed for that.
func (p *Port) Silences(domain string) map[string]int {
	s, silent, rows := &p.silences, map[string]bool{}, map[string]int{}
	for _, node := range p.config.Nodes() {
		silent[node.Name] = node.Silent || node.Missed
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for to, failed := range s.failed {
		if !silent[to.node] {
			delete(s.failed, to)
		} else if to.domain == domain {
			rows[to.node] = failed
		}
	}
	return rows
}
