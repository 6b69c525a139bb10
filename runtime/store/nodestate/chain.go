package nodestate

import (
	"cmp"
	"errors"
	"iter"

	"nervix/generated/checkpoint"
	"nervix/generated/message"
	"nervix/runtime/store/database"
)

type (
	// Position names one write of a place. Two copies at one position of a reign above 0 hold the same.
	Position = message.StatePosition
	// Piece is consecutive sections of one write.
	Piece = message.StatePiece
)

// Compare orders positions by reign, then by write.
func Compare(a, b Position) int {
	return cmp.Or(cmp.Compare(a.Reign, b.Reign), cmp.Compare(a.Write, b.Write))
}

// Write is what an owner has captured, before it has a position.
type Write struct {
	// Whole tells that it replaces what the place holds. Only then does Fingerprint count.
	Whole       bool
	Fingerprint []byte
	Sections    []message.Chunk
}

// Following returns the write as one piece that follows a copy, which may be nil. A change of nothing starts a place
// that has no copy.
func (w Write) Following(last *Copy, at Position) *Piece {
	piece := &Piece{Fingerprint: w.Fingerprint, At: at, Sections: w.Sections}
	switch {
	case w.Whole:
	case last != nil:
		piece.After = &last.At
	case len(w.Sections) > 0:
		piece.After = &Position{} // Put refuses it
	}
	return piece
}

// Copy tells what the store has of a place.
type Copy struct {
	At Position
	// Doubted tells that the store has lost its newest writes since, so that a later one may have been confirmed.
	Doubted bool
	// Rewound tells that other steps may have seen results that this copy lacks.
	Rewound bool
	// Restored tells that it comes from an archive, so that sinks may have seen such results.
	Restored bool
}

// ErrGap tells that a piece does not follow what the store has.
var ErrGap = errors.New("the write does not follow the stored one")

// Bounds of a piece. A single section may be larger.
const (
	pieceBytes    = 1 << 20
	pieceSections = 1 << 12
)

// Full reports whether a piece takes no further section of a size.
func Full(sections, bytes, next int) bool {
	return sections > 0 && (sections == pieceSections || bytes+next > pieceBytes)
}

// Split divides a piece into those of a bounded size.
func Split(whole *Piece) iter.Seq[*Piece] {
	return func(yield func(*Piece) bool) {
		for from, more := 0, true; more; {
			to, bytes := from, 0
			for ; to < len(whole.Sections) && !Full(to-from, bytes, len(whole.Sections[to].Bytes)); to++ {
				bytes += len(whole.Sections[to].Bytes)
			}
			part := *whole
			more = to < len(whole.Sections)
			part.Offset, part.Sections, part.More, from = whole.Offset+uint64(from), whole.Sections[from:to], more || whole.More, to
			if !yield(&part) {
				return
			}
		}
	}
}

// staged is a write of which some sections lie behind the chain of its place. One position may come as a change and whole.
type staged struct {
	at       Position
	whole    bool
	sections uint64
}

// Copy returns what the store has of a place; nil for nothing. It fails with failure.CorruptRecord or failure.StoreRead.
func (s *Store) Copy(place Place) (*Copy, error) {
	header, err := headerOf(s.db.Reader, place)
	if header == nil {
		return nil, err
	}
	return &Copy{positionOf(header), header.Doubted, header.Rewound, header.Restored}, nil
}

func positionOf(header *checkpoint.Header) Position {
	return Position{Reign: header.Reign, Write: header.Write}
}

// Write stores the next write of a place that has no other copy, under a reign or the later one of its copy.
func (s *Store) Write(place Place, reign uint64, w Write) error {
	last, _ := s.Copy(place) // Put meets the failure again
	at := Position{Reign: reign, Write: 1}
	if last != nil {
		at = Position{Reign: max(reign, last.At.Reign), Write: last.At.Write + 1}
	}
	return written(place.String(), s.Put(place, w.Following(last, at)))
}

// Put stores a piece behind the chain of a place. After the last piece of a write one synced batch moves the header, so
// a place holds all of a write or nothing of it. A repeated write changes nothing, and none replaces a later one. The
// caller makes one call at a time for a place. Put fails with ErrGap, or like a commit.
func (s *Store) Put(place Place, piece *Piece) error {
	s.purging.RLock()
	defer s.purging.RUnlock()
	for part := range Split(piece) {
		if err := s.put(place, part); err != nil {
			return err
		}
	}
	return nil
}

func (s *Store) put(place Place, piece *Piece) error {
	header, err := headerOf(s.db.Reader, place)
	whole := piece.After == nil
	switch {
	case header == nil && whole: // also an unreadable one is replaced
		header = &checkpoint.Header{}
	case header == nil:
		return errors.Join(err, ErrGap)
	case positionOf(header) == piece.At && !header.Doubted:
		return s.db.InPlace()
	case positionOf(header) == piece.At:
		piece, whole = &Piece{At: piece.At}, false // it has the last write after all
	case Compare(positionOf(header), piece.At) > 0, !whole && *piece.After != positionOf(header):
		return ErrGap
	}
	if before, _ := s.staged.LoadAndDelete(place); piece.Offset > 0 && before != (staged{piece.At, whole, piece.Offset}) {
		return ErrGap
	}
	batch, end, sections := s.db.NewBatch(), header.First+header.Sections, piece.Offset+uint64(len(piece.Sections))
	for i, section := range piece.Sections {
		batch.Set(place.section(end+piece.Offset+uint64(i)), section.Bytes)
	}
	if piece.More {
		s.staged.Store(place, staged{piece.At, whole, sections})
		return batch.CommitUnsynced()
	}
	if whole {
		s.dropOthers(batch, place, header.First, end, end+sections)
		header = &checkpoint.Header{Fingerprint: piece.Fingerprint, First: end, Rewound: piece.Rewound, Restored: piece.Restored}
	}
	header.Sections, header.Reign, header.Write, header.Doubted = header.Sections+sections, piece.At.Reign, piece.At.Write, false
	encoded, err := header.Encode()
	if err != nil {
		return err
	}
	batch.Set(place.key(spaceHeaders), encoded)
	return s.save(batch)
}

// shortChain is the most sections that are deleted one by one.
const shortChain = 64

// dropOthers deletes the chain from first to end, and what writes that never ended have left from next on. It spares deletions
// of ranges: Pebble sorts all of those in its memory anew after each one, at a cost that is quadratic where they overlap.
func (s *Store) dropOthers(batch *database.Batch, place Place, first, end, next uint64) {
	if end-first > shortChain {
		batch.DeleteRange(place.section(first), place.section(end))
	} else {
		for number := first; number < end; number++ {
			batch.Delete(place.section(number))
		}
	}
	// Behind a header that was unreadable, sections may lie anywhere.
	if left, err := s.db.Get(place.section(next)); left != nil || err != nil || end == 0 {
		batch.DeleteRange(place.section(next), after(place.key(spaceSections)))
	}
}

// Read returns a piece of the chain of a place, as that of a whole write; nil without a copy. The pieces belong together
// if they have one position. It fails with failure.CorruptRecord or failure.StoreRead.
func (s *Store) Read(place Place, offset uint64) (*Piece, error) {
	view := s.db.Snapshot()
	defer view.Close()
	return read(view, place, offset)
}

func read(view database.Snapshot, place Place, offset uint64) (*Piece, error) {
	header, err := headerOf(view.Reader, place)
	if header == nil {
		return nil, err
	}
	piece, bytes := &Piece{Fingerprint: header.Fingerprint, At: positionOf(header), Offset: offset, Rewound: header.Rewound, Restored: header.Restored}, 0
	for number := offset; number < header.Sections; number++ {
		data, err := view.Get(place.section(header.First + number))
		if err != nil {
			return nil, err
		}
		if piece.More = Full(len(piece.Sections), bytes, len(data)); piece.More {
			break
		}
		piece.Sections, bytes = append(piece.Sections, message.Chunk{Bytes: data}), bytes+len(data)
	}
	if err := Verify(place, piece); err != nil {
		return nil, err
	}
	return piece, nil
}

// Verify fails with failure.CorruptRecord unless the sections of a piece match their checksums.
func Verify(place Place, piece *Piece) error {
	for i, section := range piece.Sections {
		if _, err := checked(section.Bytes); err != nil {
			return corruptSection(place, piece.Offset+uint64(i), err)
		}
	}
	return nil
}
