package database

import (
	"io"

	"github.com/cockroachdb/pebble/v2"
)

// keptBatch is the room up to which the memory of a batch serves the next one.
const keptBatch = 4 << 20

// Batch collects writes that take effect together. Collecting cannot fail: Pebble's errors there
// belong to indexed batches. A commit empties the batch, and one that is abandoned holds only memory.
type Batch struct {
	db     *DB
	writes io.Closer // a *pebble.Batch, or nil
}

// NewBatch returns an empty batch.
func (db *DB) NewBatch() *Batch { return &Batch{db: db} }

// Set makes one value durable.
func (db *DB) Set(key, value []byte) error {
	batch := db.NewBatch()
	batch.Set(key, value)
	return batch.Commit()
}

// Delete removes one key durably.
func (db *DB) Delete(key []byte) error {
	batch := db.NewBatch()
	batch.Delete(key)
	return batch.Commit()
}

func writesOf(b *Batch) *pebble.Batch {
	if b.writes == nil {
		b.writes = engineOf(b.db).NewBatch(pebble.WithMaxRetainedSizeBytes(keptBatch))
	}
	return b.writes.(*pebble.Batch)
}

// Set stores a copy of a value.
func (b *Batch) Set(key, value []byte) { _ = writesOf(b).Set(key, value, nil) }

// Delete removes a key.
func (b *Batch) Delete(key []byte) { _ = writesOf(b).Delete(key, nil) }

// DeleteRange removes the keys of [from, to).
func (b *Batch) DeleteRange(from, to []byte) { _ = writesOf(b).DeleteRange(from, to, nil) }

// Size returns the bytes collected.
func (b *Batch) Size() int { return writesOf(b).Len() }

// Commit makes the batch durable, and with it everything committed before. It fails with
// failure.StoreFailed; the next process then finds all of the batch or nothing.
func (b *Batch) Commit() error { return commit(b, pebble.Sync) }

// CommitUnsynced makes the batch visible. A crash before the next Commit may lose it.
func (b *Batch) CommitUnsynced() error { return commit(b, pebble.NoSync) }

func commit(b *Batch, options *pebble.WriteOptions) error {
	writes := writesOf(b)
	b.writes = nil
	defer writes.Close()
	if err := b.db.err(); err != nil {
		return err
	}
	if err := writes.Commit(options); err != nil {
		return b.db.fail(err)
	}
	return b.db.err()
}
