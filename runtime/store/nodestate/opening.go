package nodestate

import (
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"slices"

	"nervix/generated/checkpoint"
	"nervix/generated/message"
)

// Kinds of places that the layouts before 3 treat differently.
const (
	// KindBranch is that of the registry of a branch.
	KindBranch = "branch"
	// KindSessions is that of the one record of a domain which is no chain.
	KindSessions = "sessions"
)

// BranchesPrefix and the name of a branch name the table that has the keys of the incarnations in a chain.
const BranchesPrefix = "branches of "

// citing are the kinds whose rows name their branch by its incarnation.
var citing = []string{"window processor", "correlator", "relay"}

// prepare brings what an earlier process has left to the present layout, and marks every copy if the journal was cut.
// Each place changes in one write, so a crash only makes the next start go on.
func (s *Store) prepare() error {
	if err := s.identify(); err != nil {
		return err
	}
	places, err := s.All()
	if err != nil {
		return err
	}
	for _, place := range places {
		header, _ := headerOf(s.db.Reader, place) // its owner reports one that is damaged
		if header != nil && header.Write == 0 && slices.Contains(citing, place.Kind) {
			err = errors.Join(err, s.Write(place, 0, Write{Sections: s.registries(places, place.Domain)}))
		}
	}
	if err := errors.Join(err, s.chainOffsets()); err != nil || s.db.Whole() {
		return err
	}
	if err := s.markAll(func(header *checkpoint.Header) { header.Doubted = true }); err != nil {
		return err
	}
	return s.db.ForgetCut()
}

// identify reads the identity of the store, or draws it.
func (s *Store) identify() error {
	key := []byte{spaceIdentity}
	saved, err := s.db.Get(key)
	if err != nil || saved != nil {
		s.identity, _ = binary.Uvarint(saved)
		return err
	}
	s.identity = rand.Uint64()
	return s.db.Set(key, binary.AppendUvarint(nil, s.identity))
}

// registries returns the saved registries of a domain as tables of branches. Only the plan knows which of them a
// place needs, so it gets all until its next whole write.
func (s *Store) registries(places []Place, domain string) (sections []message.Chunk) {
	for _, place := range places {
		if place.Domain != domain || place.Kind != KindBranch {
			continue
		}
		// Rows without their branch are dropped at a load, as they are with a damaged registry in the earlier releases.
		if tables, err := s.registry(place); err == nil {
			sections = append(sections, tables...)
		}
	}
	return sections
}

func (s *Store) registry(place Place) (tables []message.Chunk, _ error) {
	header, err := headerOf(s.db.Reader, place)
	if header == nil {
		return nil, err
	}
	for number := range header.Sections {
		stored, err := s.section(place, header.First+number)
		if err != nil {
			return nil, err
		}
		table, err := encodeSection(checkpoint.Section{Table: BranchesPrefix + place.Name, Rows: stored.Rows, Continued: stored.Continued})
		if err != nil {
			return nil, err
		}
		tables = append(tables, message.Chunk{Bytes: table})
	}
	return tables, nil
}

// chainOffsets turns the records of offsets into chains.
func (s *Store) chainOffsets() error {
	places, err := s.placesIn([]byte{spaceRecords})
	for _, place := range places {
		if err != nil || place.Kind == KindSessions {
			continue
		}
		var data []byte
		if data, err = s.db.Get(place.key(spaceRecords)); err != nil {
			break
		}
		var w Write
		if w, err = offsetsWrite(data); err == nil {
			err = s.Write(place, 0, w)
		}
		if err == nil {
			err = s.db.Delete(place.key(spaceRecords))
		}
	}
	return err
}

// RewindAll marks every copy as one that other steps may be ahead of. No write runs meanwhile.
func (s *Store) RewindAll() error {
	return written("the marks of saved state", s.markAll(func(header *checkpoint.Header) { header.Rewound = true }))
}

func (s *Store) markAll(mark func(*checkpoint.Header)) error {
	places, err := s.All()
	if err != nil {
		return err
	}
	batch := s.db.NewBatch()
	for _, place := range places {
		if header, _ := headerOf(s.db.Reader, place); header != nil {
			mark(header)
			encoded, err := header.Encode()
			if err != nil {
				return err
			}
			batch.Set(place.key(spaceHeaders), encoded)
		}
	}
	return batch.Commit()
}
