package nodestate

import (
	"nervix/generated/checkpoint"
	"nervix/generated/message"
)

// offsetsMeaning is the fingerprint of all positions.
const offsetsMeaning = "offsets"

// OffsetsWrite returns the write that replaces the positions of a source. Its one section has the record in place of rows.
func OffsetsWrite(offsets *checkpoint.Offsets) (Write, error) {
	data, err := offsets.Encode()
	if err != nil {
		return Write{}, err
	}
	return offsetsWrite(data)
}

func offsetsWrite(record []byte) (Write, error) {
	section, err := encodeSection(checkpoint.Section{Rows: record})
	return Write{Whole: true, Fingerprint: []byte(offsetsMeaning), Sections: []message.Chunk{{Bytes: section}}}, err
}

// LoadOffsets returns the positions of a source that were written last; nil when none were. No write of the place runs
// meanwhile. It fails with failure.CorruptRecord or failure.StoreRead.
func (s *Store) LoadOffsets(place Place) (*checkpoint.Offsets, error) {
	header, err := headerOf(s.db.Reader, place)
	if header == nil || header.Sections == 0 {
		return nil, err
	}
	stored, err := s.section(place, header.First)
	if err != nil {
		return nil, err
	}
	offsets, err := checkpoint.DecodeOffsets(stored.Rows)
	if err != nil {
		return nil, corrupt(place, "offsets", err)
	}
	return offsets, nil
}

// LoadSessions returns the sessions that were saved last. It fails like LoadOffsets.
func (s *Store) LoadSessions(place Place) ([]checkpoint.Session, error) {
	data, err := s.db.Get(place.key(spaceRecords))
	if data == nil || err != nil {
		return nil, err
	}
	sessions, err := checkpoint.DecodeSessions(data)
	if err != nil {
		return nil, corrupt(place, "sessions", err)
	}
	return sessions.List, nil
}

// SaveSessions makes them durable before it returns. It fails with failure.StoreWrite.
func (s *Store) SaveSessions(place Place, sessions *checkpoint.Sessions) error {
	data, err := sessions.Encode()
	if err == nil {
		batch := s.db.NewBatch()
		batch.Set(place.key(spaceRecords), data)
		err = s.save(batch)
	}
	return written("the sessions of sources", err)
}
