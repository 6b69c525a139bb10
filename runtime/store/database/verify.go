package database

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/record"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/wal"

	"nervix/generated/failure"
)

// cutNote names the empty file of Config.RemembersCut.
const cutNote = "WAS-CUT"

// verify checks a database before Pebble opens it for writing, which deletes what it cannot read.
func (db *DB) verify() error {
	names, err := db.config.FS.List(db.config.Dir)
	db.whole = !slices.Contains(names, cutNote)
	if err == nil {
		err = db.verifyManifest(manifests.newest(names))
	}
	if err == nil {
		err = db.verifyJournal(journals.newest(names))
	}
	if err != nil {
		return db.refusal(err)
	}
	if !slices.ContainsFunc(names, holdsRecords) {
		return nil
	}
	return db.verifyContent()
}

func holdsRecords(name string) bool {
	kind, _ := logOf(name)
	return kind == journals || strings.HasSuffix(name, ".sst")
}

// Exists reports whether a directory holds a database.
func Exists(files vfs.FS, dir string) bool {
	names, _ := files.List(dir) // Open reports a directory that cannot be read.
	return slices.ContainsFunc(names, holdsRecords)
}

// verifyContent reads the format and every table.
func (db *DB) verifyContent() error {
	options := optionsOf(db)
	options.ReadOnly = true
	opened, err := pebble.Open(db.config.Dir, options)
	if err != nil {
		return db.refusal(err)
	}
	defer opened.Close()
	if err := opened.CheckLevels(nil); err != nil {
		return db.refusal(err)
	}
	return Reader{db, opened}.checkFormat()
}

func (db *DB) verifyManifest(newest uint64) error {
	synced, err := db.readMark(manifests)
	if err != nil || synced.number != newest {
		return err
	}
	content, err := db.readFile(manifests.name(newest))
	if err == nil && !synced.holds(content) {
		err = fmt.Errorf("%s does not hold what was synced", manifests.name(newest))
	}
	return err
}

// verifyJournal checks the newest journal. Pebble itself refuses damage in the others.
func (db *DB) verifyJournal(newest uint64) error {
	synced, err := db.readMark(journals)
	if err != nil {
		return err
	}
	if synced.number > newest && synced.size > 0 {
		return db.lost(synced.number, "it is missing")
	}
	if newest == 0 {
		return nil
	}
	content, err := db.readFile(journals.name(newest))
	if err != nil || synced.number == newest && synced.holds(content) {
		return err
	}
	readable, err := db.readable(newest)
	if err != nil || synced.number != newest && !syncedBeyond(content, newest, readable) {
		return err
	}
	if err := db.lost(newest, fmt.Sprintf("only its first %d bytes are readable", readable)); err != nil {
		return err
	}
	return db.cut(newest, content[:readable])
}

// lost reports that a journal lacks synced writes, or returns that when the database must not go on.
func (db *DB) lost(number uint64, reason string) error {
	damage := &failure.JournalDamaged{Path: db.path(journals.name(number)), Reason: reason}
	if db.config.AfterCut == "" {
		return damage
	}
	db.whole = false
	db.env.Logger.Error("the newest writes of "+db.config.Subject+" are lost: "+db.config.AfterCut, "code", damage.Code(), "error", damage)
	if !db.config.RemembersCut {
		return nil
	}
	note, err := db.config.FS.Create(db.path(cutNote), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	return errors.Join(note.Sync(), note.Close(), db.syncDirectory())
}

// readable returns the size of the whole records with which a journal begins.
func (db *DB) readable(number uint64) (int64, error) {
	logs, err := wal.Scan(wal.Dir{FS: db.config.FS, Dirname: db.config.Dir})
	if err != nil {
		return 0, err
	}
	log, _ := logs.Get(wal.NumWAL(number))
	reader := log.OpenForRead()
	defer reader.Close()
	for {
		_, offset, err := reader.NextRecord()
		if errors.Is(err, io.EOF) || record.IsInvalidRecord(err) {
			return offset.Physical, nil
		}
		if err != nil {
			return 0, err
		}
	}
}

// syncedBeyond judges a journal without a mark, as release 1 leaves them. Each record begins with its
// type, the number of its journal, and how much of the journal was synced when it was written. A
// record behind the readable part may so prove that more was synced. Damage in the last one stays unseen.
func syncedBeyond(content []byte, number uint64, readable int64) bool {
	const wholeRecord, firstPart = 9, 10
	for _, kind := range []byte{wholeRecord, firstPart} {
		header := binary.LittleEndian.AppendUint32([]byte{kind}, uint32(number))
		for rest := content[readable:]; len(rest) > 0; {
			if _, rest, _ = bytes.Cut(rest, header); len(rest) < 8 {
				break
			}
			if synced := binary.LittleEndian.Uint64(rest); synced > uint64(readable) && synced < uint64(len(content)-len(rest)) {
				return true
			}
		}
	}
	return false
}

// cut replaces a journal by its readable part, atomically.
func (db *DB) cut(number uint64, readable []byte) error {
	temporary := db.path("CUT-JOURNAL")
	file, err := db.config.FS.Create(temporary, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	_, err = file.Write(readable)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return db.config.FS.Rename(temporary, db.path(journals.name(number)))
}
