package nodestate

import (
	"nervix/generated/checkpoint"
	"nervix/generated/message"
)

// offsetsMeaning is the fingerprint of all positions.
const offsetsMeaning = "offsets"

// OffsetsWrite returns the write of the positions of a source. Its sections have records in place of rows. Only the
// digests of files take more than one section, or follow an earlier write.
func OffsetsWrite(offsets *checkpoint.Offsets) (Write, error) {
	parts, files := []checkpoint.Offsets{*offsets}, offsets.Files
	if files != nil {
		last := *files
		for parts = nil; len(last.Digests) > pieceBytes; last.Digests, last.Follows = last.Digests[pieceBytes:], true {
			parts = append(parts, checkpoint.Offsets{Files: &checkpoint.Files{Digests: last.Digests[:pieceBytes], Follows: last.Follows}})
		}
		parts = append(parts, *offsets)
		parts[len(parts)-1].Files = &last
	}
	var records [][]byte
	for i := range parts {
		data, err := parts[i].Encode()
		if err != nil {
			return Write{}, err
		}
		records = append(records, data)
	}
	w, err := offsetsWrite(records...)
	w.Whole = files == nil || !files.Follows
	return w, err
}

func offsetsWrite(records ...[]byte) (Write, error) {
	w := Write{Whole: true, Fingerprint: []byte(offsetsMeaning)}
	for _, record := range records {
		section, err := encodeSection(checkpoint.Section{Rows: record})
		if err != nil {
			return Write{}, err
		}
		w.Sections = append(w.Sections, message.Chunk{Bytes: section})
	}
	return w, nil
}

// FollowOffsets returns the positions after a write. The former ones, which may be nil, must get no other successor.
func FollowOffsets(former, written *checkpoint.Offsets) *checkpoint.Offsets {
	if written.Files == nil || !written.Files.Follows || former == nil || former.Files == nil {
		return written
	}
	joined, files := *written, *written.Files
	joined.Files, files.Digests, files.Follows = &files, append(former.Files.Digests, files.Digests...), false
	return &joined
}

// LoadOffsets returns the positions of a source that were written last; nil when none were. No write of the place runs
// meanwhile. It fails with failure.CorruptRecord or failure.StoreRead.
func (s *Store) LoadOffsets(place Place) (*checkpoint.Offsets, error) {
	header, err := headerOf(s.db.Reader, place)
	if header == nil || header.Sections == 0 {
		return nil, err
	}
	var offsets *checkpoint.Offsets
	for number := range header.Sections {
		stored, err := s.section(place, header.First+number)
		if err != nil {
			return nil, err
		}
		written, err := checkpoint.DecodeOffsets(stored.Rows)
		if err != nil {
			return nil, corrupt(place, "offsets", err)
		}
		offsets = FollowOffsets(offsets, written)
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
