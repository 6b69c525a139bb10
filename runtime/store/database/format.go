package database

import (
	"slices"
	"strings"

	"nervix/generated/failure"
)

// Format is the shape of a database. Its stamp is the layout and the fingerprint, joined by a colon.
type Format struct {
	// Key is where the stamp is stored.
	Key []byte
	// Layout is the version of the keys and of what they mean. Earlier are those that are read too.
	Layout  string
	Earlier []string
	// Fingerprint is that of the records which this build writes.
	Fingerprint string
	// Readable tells whether this build reads the records of a fingerprint.
	Readable func(fingerprint string) bool
}

// Stamp returns the stamp that this build writes.
func (f *Format) Stamp() []byte { return []byte(f.Layout + ":" + f.Fingerprint) }

// Accept fails with failure.ForeignStore unless this build reads what has the stamp.
func (f *Format) Accept(path string, stamp []byte) error {
	layout, fingerprint, _ := strings.Cut(string(stamp), ":")
	if (layout == f.Layout || slices.Contains(f.Earlier, layout)) && f.Readable(fingerprint) {
		return nil
	}
	short := func(stamp []byte) string { return string(stamp[:min(len(stamp), 18)]) }
	return &failure.ForeignStore{Path: path, Found: short(stamp), Expected: short(f.Stamp())}
}

// checkFormat refuses a database that this build cannot read. A new one has no stamp yet.
func (r Reader) checkFormat() error {
	format := r.db.config.Format
	if format == nil {
		return nil
	}
	stamp, err := r.Get(format.Key)
	if stamp == nil {
		return err
	}
	return format.Accept(r.db.config.Dir, stamp)
}

// stamp claims the database for this build. An earlier release with other shapes then refuses it,
// instead of dropping the fields that it does not know.
func (db *DB) stamp() error {
	if db.config.Format == nil {
		return db.err()
	}
	return db.Set(db.config.Format.Key, db.config.Format.Stamp())
}
