package database

import "github.com/cockroachdb/pebble/v2"

// Batch collects writes that take effect together. Collecting cannot fail: Pebble's errors there
// belong to indexed batches. A commit empties the batch, and one that is abandoned holds only memory.
type Batch struct {
	db     *DB
	writes *pebble.Batch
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

func (b *Batch) open() *pebble.Batch {
	if b.writes == nil {
		b.writes = b.db.pebble.NewBatch()
	}
	return b.writes
}

// Set stores a copy of a value.
func (b *Batch) Set(key, value []byte) { _ = b.open().Set(key, value, nil) }

// Delete removes a key.
func (b *Batch) Delete(key []byte) { _ = b.open().Delete(key, nil) }

// DeleteRange removes the keys of [from, to).
func (b *Batch) DeleteRange(from, to []byte) { _ = b.open().DeleteRange(from, to, nil) }

// Size returns the bytes collected.
func (b *Batch) Size() int { return b.open().Len() }

// Commit makes the batch durable, and with it everything committed before. It fails with
// failure.StoreFailed; the next process then finds all of the batch or nothing.
func (b *Batch) Commit() error { return b.commit(pebble.Sync) }

// CommitUnsynced makes the batch visible. A crash before the next Commit may lose it.
func (b *Batch) CommitUnsynced() error { return b.commit(pebble.NoSync) }

func (b *Batch) commit(options *pebble.WriteOptions) error {
	writes := b.open()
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
