package database

import (
	"errors"
	"io"

	"github.com/cockroachdb/pebble/v2"
)

// Reader reads a database or a snapshot of one. Reads fail with failure.StoreRead. All of them do so
// once the database has ended, because its memory may hold a batch that its disk does not.
type Reader struct {
	db   *DB
	from io.Closer // a pebble.Reader
}

// Get returns a copy of the value of a key; nil when there is none.
func (r Reader) Get(key []byte) ([]byte, error) {
	if err := r.db.err(); err != nil {
		return nil, r.db.unread(err)
	}
	value, closer, err := r.from.(pebble.Reader).Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, r.db.unread(err)
	}
	defer closer.Close()
	return append([]byte{}, value...), nil
}

// Scan visits the keys of [from, to) in order until visit returns false. A nil bound is open. Key and
// value are valid during the visit only.
func (r Reader) Scan(from, to []byte, visit func(key, value []byte) bool) error {
	if err := r.db.err(); err != nil {
		return r.db.unread(err)
	}
	iterator, err := r.from.(pebble.Reader).NewIter(&pebble.IterOptions{LowerBound: from, UpperBound: to})
	if err != nil {
		return r.db.unread(err)
	}
	for ok := iterator.First(); ok; ok = iterator.Next() {
		// Close returns the error of a value, too.
		if value, err := iterator.ValueAndErr(); err != nil || !visit(iterator.Key(), value) {
			break
		}
	}
	return r.db.unread(iterator.Close())
}

// Snapshot is a view that later commits do not change.
type Snapshot struct{ Reader }

// Snapshot opens a view of the present content.
func (db *DB) Snapshot() Snapshot { return Snapshot{Reader{db, engineOf(db).NewSnapshot()}} }

// Close releases the view.
func (s Snapshot) Close() error { return s.from.Close() }
