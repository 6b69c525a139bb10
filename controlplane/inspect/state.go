package inspect

import (
	"slices"
	"strings"

	"nervix/controlplane/rowtext"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// State writes SHOW RELAY … MATERIALIZED STATE: the kept row of every concrete branch, with sensitive
// values masked as in subscriptions.
func (s *Subject) State(what *statement.ShowState) ([]string, error) {
	key := model.Key{Kind: model.KindRelay, Name: what.Relay}
	found, exists := s.Graph.Find(key)
	if !exists {
		return nil, &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: s.Graph.Domain(), Place: failure.AtPath("key.name")}
	}
	relay := found.(*model.Relay)
	if !relay.Materialized {
		return nil, &failure.StateNotMaterialized{Relay: what.Relay, Place: failure.AtPath("relay")}
	}
	d := &description{subject: s, key: key}
	d.line("materialized relay", relay.Name)
	d.line("kind", "MATERIALIZER")
	d.placement()
	if s.Snapshot == nil {
		return append(d.lines, empty(relay)), nil
	}
	var rows []string
	parts := s.Snapshot.OwnedParts(relay.Name)
	for _, part := range parts {
		values, keys, err := s.Snapshot.State(part)
		if err != nil {
			return nil, err
		}
		if len(keys) == 0 {
			continue
		}
		renderer := rowtext.NewRenderer(values.Schema())
		for row, key := range keys {
			if key == nil {
				rows = append(rows, string(renderer.Append(nil, values, row)))
			} else {
				rows = append(rows, string(renderer.AppendBranched(nil, key.Shown(), values, row)))
			}
		}
	}
	if rows == nil {
		return append(d.lines, empty(relay)), nil
	}
	if len(parts) > 1 {
		slices.Sort(rows)
	}
	return append(d.lines, rows...), nil
}

func empty(relay *model.Relay) string {
	return "relay '" + relay.Name + "' materialized state is empty"
}

// JoinStates returns the answer of State for a partitioned relay, given those of two of its owners.
func JoinStates(one, other []string) []string {
	isRow := func(line string) bool { return strings.HasPrefix(line, "key=") }
	own, others := slices.IndexFunc(one, isRow), slices.IndexFunc(other, isRow)
	switch {
	case others < 0:
		return one
	case own < 0:
		return other
	}
	joined := slices.Concat(one, other[others:])
	slices.Sort(joined[own:])
	return joined
}
