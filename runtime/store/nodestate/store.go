package nodestate

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sync/semaphore"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

// Sizes of the database.
const (
	memTableBytes = 8 << 20
	openFiles     = 64
)

// format is the shape of the store: the layout of its keys and that of its records.
// Layout 2 names state by its Fingerprint, and in layout 3 a chain has the keys of its branches. An earlier release
// must refuse each, because it would drop such state.
var format = &database.Format{
	Key: []byte{spaceFormat}, Layout: "3", Earlier: []string{"1", "2"}, Fingerprint: checkpoint.Fingerprint, Readable: checkpoint.Readable,
}

// Store is the durable node state of one cluster node. It is safe for concurrent use.
type Store struct {
	db       *database.DB
	identity uint64
	// claiming keeps the test of a claim and the purge that follows together.
	claiming sync.Mutex
	// purging keeps a purge from falling between a write and the header that it follows.
	purging sync.RWMutex
	staged  sync.Map            // of Place to staged
	turns   *semaphore.Weighted // of whole writes
}

// Open opens or creates the store in a directory of a file system; nil is the operating system's.
// It fails like database.Open.
func Open(fs vfs.FS, dir string, env *database.Environment) (*Store, error) {
	db, err := database.Open(configOf(dir, fs), env)
	if err != nil {
		return nil, err
	}
	s := &Store{db: db, turns: semaphore.NewWeighted(wholeBytes)}
	if err := s.prepare(); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return s, nil
}

func configOf(dir string, fs vfs.FS) database.Config {
	return database.Config{
		FS: fs, Dir: dir, Format: format, MemTableSize: memTableBytes, OpenFiles: openFiles, RemembersCut: true, Transient: true,
		Subject:  "the node state",
		Remedy:   "restore the store from a copy, or move this directory away to start without recent keys, windows, materialized rows and offsets",
		AfterCut: "recent keys, windows, materialized rows and offsets go on from an earlier moment",
	}
}

// Identity tells this store from any other. It never changes.
func (s *Store) Identity() uint64 { return s.identity }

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
	header, err := headerOf(view.Reader, place)
	if err != nil || header == nil || header.Sections == 0 && len(header.Fingerprint) == 0 { // only a reign has begun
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
	header, err := headerOf(view.Reader, place)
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
	header, err := headerOf(view.Reader, place)
	if err != nil || header == nil {
		return false, err
	}
	return readSections(view, place, header, decoder{shape: shape, salvages: true}, apply)
}

func readSections(view database.Snapshot, place Place, header *checkpoint.Header, decode decoder, apply func(Section) error) (bool, error) {
	for number := range header.Sections {
		data, err := view.Get(place.section(header.First + number))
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
			return false, corruptSection(place, number, err)
		}
	}
	return true, nil
}

func corrupt(place Place, part string, cause error) error {
	return new(failure.CorruptRecord{Record: place.String(), Reason: part}).WithCause(cause)
}

func corruptSection(place Place, number uint64, cause error) error {
	return corrupt(place, fmt.Sprintf("section %d", number), cause)
}

// section returns a stored section with its rows undecoded.
func (s *Store) section(place Place, number uint64) (*checkpoint.Section, error) {
	data, err := s.db.Get(place.section(number))
	if err != nil {
		return nil, err
	}
	body, err := checked(data)
	if err != nil {
		return nil, corruptSection(place, number, err)
	}
	stored, err := checkpoint.DecodeSection(body)
	if err != nil {
		return nil, corruptSection(place, number, err)
	}
	return stored, nil
}

func headerOf(view database.Reader, place Place) (*checkpoint.Header, error) {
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

// Purge forgets the state of a place.
func (s *Store) Purge(place Place) error { return s.purge(place.key) }

// purge forgets a place, or all of a domain: what begins with the key in each space.
func (s *Store) purge(key func(space byte) []byte) error {
	s.purging.Lock()
	defer s.purging.Unlock()
	s.staged.Range(func(place, _ any) bool {
		if bytes.HasPrefix(place.(Place).key(spaceHeaders), key(spaceHeaders)) {
			s.staged.Delete(place)
		}
		return true
	})
	batch := s.db.NewBatch()
	for _, space := range []byte{spaceHeaders, spaceSections, spaceRecords, spaceClaims} {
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
	return s.placesIn(domainKey(spaceHeaders, domain), domainKey(spaceSections, domain), domainKey(spaceRecords, domain))
}

// All lists the places of all domains that have a chain, or pieces of their first one.
func (s *Store) All() ([]Place, error) {
	return s.placesIn([]byte{spaceHeaders}, []byte{spaceSections})
}

// placesIn lists each place once, and reads only its first key under a prefix.
func (s *Store) placesIn(prefixes ...[]byte) (places []Place, _ error) {
	listed := map[Place]bool{}
	for _, prefix := range prefixes {
		for from := prefix; ; {
			var first []byte
			err := s.db.Scan(from, after(prefix), func(key, _ []byte) bool {
				first = bytes.Clone(key)
				return false
			})
			if err != nil {
				return nil, err
			}
			if first == nil {
				break
			}
			place, err := placeOf(first)
			if err != nil {
				return nil, err
			}
			if from = after(place.key(prefix[0])); !listed[place] {
				listed[place], places = true, append(places, place)
			}
		}
	}
	return places, nil
}
