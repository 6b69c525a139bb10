package nodestate

import "nervix/generated/checkpoint"

// LoadOffsets returns the positions of a source that were saved last; nil when none were. It fails with
// failure.CorruptRecord or failure.StoreRead.
func (s *Store) LoadOffsets(place Place) (*checkpoint.Offsets, error) {
	data, err := s.db.Get(place.key(spaceOffsets))
	if data == nil || err != nil {
		return nil, err
	}
	offsets, err := checkpoint.DecodeOffsets(data)
	if err != nil {
		return nil, corrupt(place, "offsets", err)
	}
	return offsets, nil
}

// SaveOffsets makes the positions of a source durable before it returns. It fails with
// failure.StoreWrite.
func (s *Store) SaveOffsets(place Place, offsets *checkpoint.Offsets) error {
	return written("the offsets of "+place.Kind+" '"+place.Name+"'", s.saveRecord(place, offsets.Encode))
}

// LoadSessions returns the sessions that were saved last. It fails like LoadOffsets.
func (s *Store) LoadSessions(place Place) ([]checkpoint.Session, error) {
	data, err := s.db.Get(place.key(spaceOffsets))
	if data == nil || err != nil {
		return nil, err
	}
	sessions, err := checkpoint.DecodeSessions(data)
	if err != nil {
		return nil, corrupt(place, "sessions", err)
	}
	return sessions.List, nil
}

// SaveSessions is SaveOffsets for a place that holds sessions.
func (s *Store) SaveSessions(place Place, sessions *checkpoint.Sessions) error {
	return written("the sessions of sources", s.saveRecord(place, sessions.Encode))
}

func (s *Store) saveRecord(place Place, encode func() ([]byte, error)) error {
	data, err := encode()
	if err != nil {
		return err
	}
	batch := s.db.NewBatch()
	batch.Set(place.key(spaceOffsets), data)
	return s.save(batch)
}
