package nodestate

import (
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

// Sizes of the database.
const (
	memTableBytes = 16 << 20
	openFiles     = 64
)

// format is the shape of the store: the layout of its keys and that of its records.
// Layout 2 names state by its Fingerprint. Release 1 must refuse it, because it would drop such state.
var format = &database.Format{
	Key: []byte{spaceFormat}, Layout: "2", Earlier: []string{"1"}, Fingerprint: checkpoint.Fingerprint, Readable: checkpoint.Readable,
}

// Store is the durable node state of one cluster node. It is safe for concurrent use.
type Store struct {
	db *database.DB
	// claiming keeps the test of a claim and the purge that follows together.
	claiming sync.Mutex
}

// Open opens or creates the store in a directory of a file system; nil is the operating system's.
// It fails like database.Open.
func Open(fs vfs.FS, dir string, env *database.Environment) (*Store, error) {
	db, err := database.Open(database.Config{
		FS: fs, Dir: dir, Format: format, MemTableSize: memTableBytes, OpenFiles: openFiles,
		Subject:  "the node state",
		Remedy:   "restore the store from a copy, or move this directory away to start without recent keys, windows, materialized rows and offsets",
		AfterCut: "recent keys, windows, materialized rows and offsets go on from an earlier moment",
	}, env)
	if err != nil {
		return nil, err
	}
	return &Store{db: db}, nil
}

// Close ends the store; its checkpointers have been stopped.
func (s *Store) Close() error { return s.db.Close() }

// save commits what a source may be acknowledged for. It counts only if the next process finds it.
func (s *Store) save(batch *database.Batch) error {
	if err := batch.Commit(); err != nil {
		return err
	}
	return s.db.InPlace()
}

func written(what string, err error) error {
	if err == nil {
		return nil
	}
	return new(failure.StoreWrite{Operation: what}).WithCause(err)
}

// Load applies the sections of a place in order and reports whether it holds state of that fingerprint. State
// of an earlier run is none; that of another fingerprint fails with failure.ForeignState. With another error,
// failure.CorruptRecord or failure.StoreRead or one of apply, the applied ones must be thrown away: state
// is restored in full or not at all. All of it comes from one view of the store.
func (s *Store) Load(place Place, fingerprint Fingerprint, shape Shape, apply func(Section) error) (bool, error) {
	view := s.db.Snapshot()
	defer view.Close()
	header, err := headerOf(view, place)
	if err != nil || header == nil {
		return false, err
	}
	if name := string(header.Fingerprint); !fingerprint.reads(name) {
		if fingerprint.ended(name) {
			return false, nil
		}
		return false, &failure.ForeignState{State: place.String()}
	}
	return readSections(view, place, header, decoder{shape: shape}, apply)
}

// SavedAs returns the fingerprint under which a place holds state of the run of another one. It is that other one where
// nothing tells them apart; Load then reports what is wrong.
func (s *Store) SavedAs(place Place, wanted Fingerprint) Fingerprint {
	view := s.db.Snapshot()
	defer view.Close()
	header, err := headerOf(view, place)
	if err != nil || header == nil || wanted.reads(string(header.Fingerprint)) {
		return wanted
	}
	if text, sameRun := strings.CutSuffix(string(header.Fingerprint), wanted.withRun(nil)); sameRun {
		return Fingerprint{Text: text, Run: wanted.Run}
	}
	return wanted
}

// Salvage is Load for the named tables that a shape knows, whatever the state of the place means.
func (s *Store) Salvage(place Place, shape Shape, apply func(Section) error) (bool, error) {
	view := s.db.Snapshot()
	defer view.Close()
	header, err := headerOf(view, place)
	if err != nil || header == nil {
		return false, err
	}
	return readSections(view, place, header, decoder{shape: shape, salvages: true}, apply)
}

func readSections(view database.Snapshot, place Place, header *checkpoint.Header, decode decoder, apply func(Section) error) (bool, error) {
	for number := range header.Sections {
		data, err := view.Get(place.section(number))
		if err != nil {
			return false, err
		}
		section, err := decode.section(data)
		if decode.salvages && errors.Is(err, shapeError{}) {
			continue
		}
		if err == nil {
			err = apply(section)
		}
		if err != nil {
			return false, corrupt(place, fmt.Sprintf("section %d", number), err)
		}
	}
	return true, nil
}

func corrupt(place Place, part string, cause error) error {
	return new(failure.CorruptRecord{Record: place.String(), Reason: part}).WithCause(cause)
}

func headerOf(view database.Snapshot, place Place) (*checkpoint.Header, error) {
	data, err := view.Get(place.key(spaceHeaders))
	if data == nil || err != nil {
		return nil, err
	}
	header, err := checkpoint.DecodeHeader(data)
	if err != nil {
		return nil, corrupt(place, "header", err)
	}
	return header, nil
}

// write adds sections behind the first ones of a place, in one piece and synced. With none before
// them they replace whatever was there.
func (s *Store) write(place Place, fingerprint Fingerprint, before uint64, sections [][]byte) error {
	header := checkpoint.Header{Fingerprint: []byte(fingerprint.name()), Sections: before + uint64(len(sections))}
	encoded, err := header.Encode()
	if err != nil {
		return written(place.String(), err)
	}
	batch := s.db.NewBatch()
	if before == 0 {
		prefix := place.key(spaceSections)
		batch.DeleteRange(prefix, after(prefix))
	}
	for i, section := range sections {
		batch.Set(place.section(before+uint64(i)), section)
	}
	batch.Set(place.key(spaceHeaders), encoded)
	return written(place.String(), s.save(batch))
}

// Purge forgets the state of a place.
func (s *Store) Purge(place Place) error { return s.purge(place.key) }

// purge forgets a place, or all of a domain: what begins with the key in each space.
func (s *Store) purge(key func(space byte) []byte) error {
	batch := s.db.NewBatch()
	for _, space := range []byte{spaceHeaders, spaceSections, spaceOffsets, spaceClaims} {
		prefix := key(space)
		batch.DeleteRange(prefix, after(prefix))
	}
	return written("forgetting saved state", batch.Commit())
}

// PurgeDomain forgets everything of a domain.
func (s *Store) PurgeDomain(domain string) error {
	return s.purge(func(space byte) []byte { return domainKey(space, domain) })
}

// Places lists the places of a domain that hold state.
func (s *Store) Places(domain string) ([]Place, error) {
	stateful, err := s.placesIn(spaceHeaders, domain)
	if err != nil {
		return nil, err
	}
	positioned, err := s.placesIn(spaceOffsets, domain)
	return append(stateful, positioned...), err
}

func (s *Store) placesIn(space byte, domain string) ([]Place, error) {
	prefix := domainKey(space, domain)
	var places []Place
	var malformed error
	err := s.db.Scan(prefix, after(prefix), func(key, _ []byte) bool {
		var place Place
		place, malformed = placeOf(key)
		places = append(places, place)
		return malformed == nil
	})
	if err := errors.Join(err, malformed); err != nil {
		return nil, err
	}
	return places, nil
}
