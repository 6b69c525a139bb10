package state

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/controlplane/consensus"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/runtime/store/database"
)

// Sizes of the database. Everything in it is also in memory, so that reads need no cache.
const (
	memTableBytes = 8 << 20
	openFiles     = 64
)

// format is the shape of the store: the layout of its keys and that of its records.
var format = &database.Format{Key: keyFormat, Layout: "1", Fingerprint: record.Fingerprint, Readable: record.Readable}

// Keys outside of generations. The live generation is the prefix of all records; a restore fills
// the other one and then switches.
var (
	keyFormat = []byte{0, 'f'}
	keyLive   = []byte{0, 'l'}
)

const generations = "ab"

// Machine is the replicated state machine. It implements consensus.StateMachine.
type Machine struct {
	db   *database.DB
	path string

	mu      sync.Mutex // applying, restoring, and opening a snapshot
	live    byte
	changed chan struct{}
	view    atomic.Pointer[View]
}

var _ consensus.StateMachine = (*Machine)(nil)

// Open opens or creates the store in a directory of a file system; nil is the operating system's.
// It fails like database.Open, or with failure.CorruptRecord. The machine must be closed after the
// consensus node that drives it.
func Open(fs vfs.FS, dir string) (*Machine, error) { return OpenIn(fs, dir, nil) }

// OpenIn is Open in the environment of a server.
func OpenIn(fs vfs.FS, dir string, env *database.Environment) (*Machine, error) {
	db, err := database.Open(database.Config{
		FS: fs, Dir: dir, Format: format, MemTableSize: memTableBytes, OpenFiles: openFiles,
		Subject: "the state store", Remedy: "restore the store from a copy",
		AfterCut: "they are applied again if the consensus log holds them",
	}, env)
	if err != nil {
		return nil, err
	}
	m := &Machine{db: db, path: dir, changed: make(chan struct{})}
	if err := m.load(); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return m, nil
}

// load reads the whole store, or prepares a new one.
func (m *Machine) load() error {
	live, err := m.db.Get(keyLive)
	if err != nil {
		return err
	}
	if live == nil {
		return m.create()
	}
	if len(live) != 1 || !strings.Contains(generations, string(live)) {
		return &failure.CorruptRecord{Record: "live generation", Reason: "it is none that exists"}
	}
	m.live = live[0]
	if err := m.clear(other(m.live)); err != nil {
		return err
	}
	view, err := read(m.db, m.live)
	if err != nil {
		return err
	}
	m.view.Store(view)
	return nil
}

// create makes an empty store.
func (m *Machine) create() error {
	m.live = generations[0]
	m.view.Store(newView())
	return m.db.Set(keyLive, []byte{m.live})
}

// Whole is false when Open went on without the damaged end of the journal.
func (m *Machine) Whole() bool { return m.db.Whole() }

// clear removes a generation that an interrupted restore has left.
func (m *Machine) clear(generation byte) error {
	batch := m.db.NewBatch()
	batch.DeleteRange([]byte{generation}, []byte{generation + 1})
	return batch.CommitUnsynced()
}

// Apply applies entries as one atomic, synced write (CP-022).
func (m *Machine) Apply(_ context.Context, entries []consensus.Entry) ([]any, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	view := m.view.Load()
	batch := m.db.NewBatch()
	results := make([]any, len(entries))
	for i, entry := range entries {
		var writes []write
		switch entry.Kind {
		case consensus.EntryCommand:
			var answer Answer
			view, writes, answer = apply(view, entry.Position, entry.Command)
			results[i] = answer
		case consensus.EntryMembership:
			w := &work{View: view.fork(), entry: entry.Position}
			w.Membership = entry.Membership
			if err := w.followMembers(view); err != nil {
				return nil, err
			}
			view, writes = w.View, w.writes
		case consensus.EntryNone:
		}
		stage(batch, m.live, writes)
	}
	if len(entries) == 0 {
		return results, nil
	}
	view = view.fork()
	view.Position = entries[len(entries)-1].Position
	progress, err := encodeProgress(view)
	if err != nil {
		return nil, err
	}
	batch.Set(generation(m.live, key(kindProgress, "")), progress)
	if err := batch.Commit(); err != nil {
		return nil, err
	}
	m.publish(view)
	return results, nil
}

// lostRevisions is more than a survivor may lack. Saved state compares revisions in its claims and resets.
const lostRevisions = 1 << 24

// Refound makes the state that of a recovered cluster, before consensus runs over it. The holders of states stay: they may
// join again with their copies.
func (m *Machine) Refound(at consensus.Position, membership consensus.Membership) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	view := m.view.Load().fork()
	view.Position, view.Membership, view.Revision = at, membership, view.Revision+lostRevisions
	progress, err := encodeProgress(view)
	if err == nil {
		err = m.db.Set(generation(m.live, key(kindProgress, "")), progress)
	}
	if err == nil {
		m.publish(view)
	}
	return err
}

// stage adds the writes of one command to a batch.
func stage(batch *database.Batch, live byte, writes []write) {
	for _, w := range writes {
		if full := generation(live, w.key); w.value == nil {
			batch.Delete(full)
		} else {
			batch.Set(full, w.value)
		}
	}
}

func encodeProgress(v *View) ([]byte, error) {
	membership, err := v.Membership.MarshalBinary()
	if err != nil {
		return nil, fmt.Errorf("membership: %w", err)
	}
	return (&record.Progress{
		Index: v.Position.Index, Term: v.Position.Term, Membership: membership,
		Revision: v.Revision, IntakeRevision: v.IntakeRevision, Fence: v.Fence, UserRevision: v.UserRevision, Cordoned: v.Cordoned,
		Release: v.release,
	}).Encode()
}

// publish shows a durable view and wakes the watchers. The lock is held.
func (m *Machine) publish(view *View) {
	m.view.Store(view)
	close(m.changed)
	m.changed = make(chan struct{})
}

// View returns the present durable state.
func (m *Machine) View() *View { return m.view.Load() }

// Watch returns the present state and a channel that is closed once there is a newer one (CP-030).
func (m *Machine) Watch() (*View, <-chan struct{}) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.view.Load(), m.changed
}

// Applied returns the position and membership of the present state.
func (m *Machine) Applied() (consensus.Position, consensus.Membership) {
	v := m.View()
	return v.Position, v.Membership
}

// Close closes the store. No other method may run or follow.
func (m *Machine) Close() error { return m.db.Close() }

// generation puts a key into a generation.
func generation(g byte, key []byte) []byte { return append([]byte{g}, key...) }

func other(g byte) byte {
	if g == generations[0] {
		return generations[1]
	}
	return generations[0]
}
