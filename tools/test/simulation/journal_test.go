package simulation_test

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"sync"

	"nervix/controlplane/consensus"
	"nervix/generated/record"
)

// journal stands before the state machine of a server. It lists the commands that are not the product's, and answers
// each with the new length. It repeats a command that is applied twice.
type journal struct {
	consensus.StateMachine
	mu sync.Mutex
	// entries are written before the state machine is, so they never lack what its disk has.
	entries []listed
}

type listed struct {
	Index   uint64
	Command string
}

// reopen returns the journal of the next process, which has lost what its state machine has lost.
func (j *journal) reopen(machine consensus.StateMachine) *journal {
	at, _ := machine.Applied()
	return &journal{StateMachine: machine, entries: j.upTo(at)}
}

func (j *journal) upTo(at consensus.Position) []listed {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(j.entries), func(l listed) bool { return l.Index > at.Index })
}

func (j *journal) commands() (commands []string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, l := range j.entries {
		commands = append(commands, l.Command)
	}
	return commands
}

func (j *journal) Apply(ctx context.Context, entries []consensus.Entry) ([]any, error) {
	entries, lengths := slices.Clone(entries), map[int]int{}
	for i, e := range entries {
		_, foreign := record.DecodeEnvelope(e.Command)
		if e.Kind == consensus.EntryCommand && foreign != nil {
			entries[i], lengths[i] = consensus.Entry{Position: e.Position, Kind: consensus.EntryNone}, j.add(e)
		}
	}
	results, err := j.StateMachine.Apply(ctx, entries)
	if err != nil {
		return nil, err
	}
	for i, length := range lengths {
		results[i] = length
	}
	return results, nil
}

func (j *journal) add(e consensus.Entry) (length int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries = append(j.entries, listed{e.Position.Index, string(e.Command)})
	return len(j.entries)
}

// prefixed is a snapshot that begins with the journal.
type prefixed struct {
	consensus.SnapshotSource
	whole io.Reader
}

func (p prefixed) Read(into []byte) (int, error) { return p.whole.Read(into) }

func (j *journal) Snapshot() (consensus.SnapshotSource, error) {
	source, err := j.StateMachine.Snapshot()
	if err != nil {
		return nil, err
	}
	at, _ := source.Applied()
	encoded, err := json.Marshal(j.upTo(at))
	if err != nil {
		return nil, errors.Join(err, source.Close())
	}
	return prefixed{source, io.MultiReader(bytes.NewReader(append(encoded, '\n')), source)}, nil
}

func (j *journal) Restore(ctx context.Context, r io.Reader, at consensus.Position, m consensus.Membership) error {
	rest := bufio.NewReader(r)
	encoded, err := rest.ReadBytes('\n')
	if err != nil {
		return err
	}
	var entries []listed
	err = json.Unmarshal(encoded, &entries)
	if err != nil {
		return err
	}
	former := j.replace(entries)
	err = j.StateMachine.Restore(ctx, rest, at, m)
	if err != nil {
		j.replace(former) // The log goes on behind the former state.
	}
	return err
}

func (j *journal) replace(entries []listed) (former []listed) {
	j.mu.Lock()
	defer j.mu.Unlock()
	former, j.entries = j.entries, entries
	return former
}
