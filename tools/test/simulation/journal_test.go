package simulation_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"slices"
	"sync"

	"nervix/controlplane/consensus"
)

// journal is a state machine that lists its commands, and answers each with the new length.
// It repeats a command that is applied twice.
type journal struct {
	mu sync.Mutex
	page
}

// page is the state at one position.
type page struct {
	at         consensus.Position
	membership []byte // encoded, as a store keeps it
	commands   []string
}

func (p page) Applied() (_ consensus.Position, m consensus.Membership) {
	if p.membership != nil {
		if err := m.UnmarshalBinary(p.membership); err != nil {
			panic(err)
		}
	}
	return p.at, m
}

func (j *journal) read() page {
	j.mu.Lock()
	defer j.mu.Unlock()
	return page{j.at, j.membership, slices.Clip(j.commands)}
}

func (j *journal) Applied() (consensus.Position, consensus.Membership) { return j.read().Applied() }

func (j *journal) Apply(_ context.Context, entries []consensus.Entry) (results []any, err error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, e := range entries {
		switch j.at = e.Position; e.Kind {
		case consensus.EntryCommand:
			j.commands = append(j.commands, string(e.Command))
		case consensus.EntryMembership:
			j.membership, err = e.Membership.MarshalBinary()
		case consensus.EntryNone:
		}
		results = append(results, len(j.commands))
	}
	return results, err
}

func (j *journal) Snapshot() (consensus.SnapshotSource, error) {
	p := j.read()
	encoded, err := json.Marshal(p.commands)
	return struct {
		page
		io.ReadCloser
	}{p, io.NopCloser(bytes.NewReader(encoded))}, err
}

func (j *journal) Restore(_ context.Context, r io.Reader, at consensus.Position, m consensus.Membership) error {
	encoded, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.page = page{at: at}
	if j.membership, err = m.MarshalBinary(); err != nil {
		return err
	}
	return json.Unmarshal(encoded, &j.commands)
}
