package state

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"

	"nervix/controlplane/consensus"
	"nervix/generated/canonical"
	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

// Bounds of a snapshot stream. A stream is the format as a length and text, then records as the
// lengths and bytes of key and value, and a key of length 0 as its end.
const (
	maxKeyBytes    = 1 << 16
	maxFormatBytes = 1 << 8
	// stageBytes is how much of a stream is read from or written to the store at a time.
	stageBytes = 1 << 20
)

// source streams one generation of a snapshot of the store.
type source struct {
	snapshot database.Snapshot
	view     *View
	pending  []byte
	// next is the first key that is not encoded yet; nil once the end of the stream is.
	next []byte
}

// Snapshot opens a consistent view of the durable state.
func (m *Machine) Snapshot() (consensus.SnapshotSource, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	view := m.view.Load()
	return &source{snapshot: m.db.Snapshot(), view: view, pending: appendBytes(nil, view.snapshotStamp()), next: []byte{m.live}}, nil
}

// Read returns the next part of the stream.
func (s *source) Read(p []byte) (int, error) {
	if len(s.pending) == 0 {
		if err := s.fill(); err != nil {
			return 0, err
		}
	}
	n := copy(p, s.pending)
	s.pending = s.pending[n:]
	return n, nil
}

// fill encodes the next records, and the end behind the last one. After that it returns io.EOF.
func (s *source) fill() error {
	if s.next == nil {
		return io.EOF
	}
	var part, next []byte
	err := s.snapshot.Scan(s.next, []byte{s.next[0] + 1}, func(key, value []byte) bool {
		if len(part) >= stageBytes {
			next = bytes.Clone(key)
			return false
		}
		part = appendBytes(appendBytes(part, key[1:]), value)
		return true
	})
	if err != nil {
		return err
	}
	if next == nil {
		part = appendBytes(part, nil)
	}
	s.pending, s.next = part, next
	return nil
}

// Applied returns the position and membership of the snapshot.
func (s *source) Applied() (consensus.Position, consensus.Membership) {
	return s.view.Position, s.view.Membership
}

// Close releases the snapshot.
func (s *source) Close() error { return s.snapshot.Close() }

func appendBytes(b, value []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(value))), value...)
}

// Restore replaces the state by a stream (consensus.StateMachine). The former state stays the live
// one until the last write, which switches the generation.
func (m *Machine) Restore(ctx context.Context, r io.Reader, at consensus.Position, membership consensus.Membership) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	next := other(m.live)
	if err := m.clear(next); err != nil {
		return err
	}
	if err := m.receive(ctx, bufio.NewReader(r), next); err != nil {
		return errors.Join(err, m.clear(next))
	}
	view, err := read(m.db, next)
	if err != nil {
		return errors.Join(err, m.clear(next))
	}
	view.Position, view.Membership = at, membership
	progress, err := encodeProgress(view)
	if err != nil {
		return err
	}
	batch := m.db.NewBatch()
	batch.DeleteRange([]byte{m.live}, []byte{m.live + 1})
	batch.Set(generation(next, key(kindProgress, "")), progress)
	batch.Set(keyLive, []byte{next})
	if err := batch.Commit(); err != nil {
		return err
	}
	m.live = next
	m.publish(view)
	return nil
}

// receive stores the records of a stream in a generation, in bounded batches. The switch of the
// generation syncs them.
func (m *Machine) receive(ctx context.Context, r *bufio.Reader, into byte) error {
	stamp, err := readBytes(r, maxFormatBytes)
	if err != nil {
		return err
	}
	if err := format.Accept(m.path, stamp); err != nil {
		return err
	}
	batch := m.db.NewBatch()
	for {
		stored, err := readBytes(r, maxKeyBytes)
		if err != nil {
			return err
		}
		if len(stored) == 0 {
			break
		}
		value, err := readBytes(r, canonical.MaxBytes)
		if err != nil {
			return err
		}
		batch.Set(generation(into, stored), value)
		if batch.Size() >= stageBytes {
			if err := errors.Join(ctx.Err(), batch.CommitUnsynced()); err != nil {
				return err
			}
		}
	}
	if _, err := r.ReadByte(); err != io.EOF {
		return errors.Join(malformed(), err)
	}
	return batch.CommitUnsynced()
}

// readBytes reads one length and the bytes that follow. The length bounds the memory only as far
// as bytes arrive.
func readBytes(r *bufio.Reader, limit uint64) ([]byte, error) {
	size, err := binary.ReadUvarint(r)
	if err != nil || size > limit {
		return nil, errors.Join(malformed(), err)
	}
	value, err := io.ReadAll(io.LimitReader(r, int64(size)))
	if err == nil && uint64(len(value)) != size {
		err = malformed()
	}
	return value, err
}

func malformed() error {
	return &failure.CorruptRecord{Record: "snapshot of the state", Reason: "the stream is malformed"}
}
