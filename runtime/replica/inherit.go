package replica

import (
	"context"
	"errors"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/runtime/partition"
	"nervix/runtime/store/nodestate"
)

// A new partition takes only its share of the copy of its ancestor. The first heir that needs a copy reads it for all on
// its node. Each still fences and chooses for itself, and uses its share only if that comes from the copy that it has chosen.
// A node deals one copy at a time, because a Dealer has all of it in memory.

// Deal begins to divide the chain of a place among partitions of one count.
type Deal func(source nodestate.Place, heirs []partition.Part) Dealer

// Dealer gets all sections of a chain in order, and then gives those of each heir. Add fails with failure.CorruptRecord.
type Dealer interface {
	Add(section []byte) error
	Share(heir int) ([]message.Chunk, error)
}

// heldCopy names the copy of a holder.
type heldCopy struct {
	source nodestate.Place
	from   string
	at     nodestate.Position
}

// share is what an heir gets of a copy: a whole write without a position, or the damage that was found.
type share struct {
	of     heldCopy
	write  nodestate.Piece
	damage error
}

// divide reads a copy once, and gives each heir its share.
func (deal Deal) divide(of heldCopy, read func(uint64) (*nodestate.Piece, error), heirs []nodestate.Place, give func(int, nodestate.Piece) error) error {
	parts := make([]partition.Part, len(heirs))
	for i, heir := range heirs {
		_, parts[i] = partition.Parse(heir.Name)
	}
	dealer := deal(of.source, parts)
	var write nodestate.Piece
	err := pieces(of.at, read, func(piece *nodestate.Piece) error {
		write.Fingerprint, write.Rewound, write.Restored = piece.Fingerprint, piece.Rewound, piece.Restored
		for _, section := range piece.Sections {
			if err := dealer.Add(section.Bytes); err != nil {
				return err
			}
		}
		return nil
	})
	for heir := 0; heir < len(heirs) && err == nil; heir++ {
		if write.Sections, err = dealer.Share(heir); err == nil {
			err = give(heir, write)
		}
	}
	return err
}

// inherit returns the share of the reign in the copy of an ancestor.
func (s *succession) inherit(ctx context.Context, of heldCopy, read func(uint64) (*nodestate.Piece, error)) (*nodestate.Piece, error) {
	n := s.node
	s.update(func() { s.inheritsFrom = of.from })
	defer s.update(func() { s.inheritsFrom = "" })
	select {
	case n.dealing <- struct{}{}:
		defer func() { <-n.dealing }()
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	if s.shareOf(of) == nil {
		if err := s.dealOut(ctx, of, read); err != nil {
			return nil, err
		}
	}
	own := *s.shareOf(of)
	if own.damage == nil {
		s.progressed(of.from)
	}
	return &own.write, own.damage
}

// dealOut leaves a share with this reign, and with the others of this node that may need one. The caller has the turn to deal.
func (s *succession) dealOut(ctx context.Context, of heldCopy, read func(uint64) (*nodestate.Piece, error)) error {
	n := s.node
	heirs, places := []*Reign{s.Reign}, []nodestate.Place{s.place}
	for _, r := range n.open() {
		if s.hasSibling(r, of.source) && r.shareOf(of) == nil {
			heirs, places = append(heirs, r), append(places, r.place)
		}
	}
	err := s.deal.divide(of, func(offset uint64) (*nodestate.Piece, error) {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		piece, err := read(offset)
		if err == nil {
			n.dealt.Store(new(time.Now()))
		}
		return piece, err
	}, places, func(heir int, write nodestate.Piece) error {
		n.dealt.Store(new(time.Now()))
		heirs[heir].keep(&share{of: of, write: write})
		return s.life.Err()
	})
	switch {
	case isLoss(err):
		for _, r := range heirs {
			r.keep(&share{of: of, damage: err})
		}
	case err != nil && ctx.Err() == nil:
		// The others would each wait for that holder in their turn. At the fence they do so side by side.
		for _, r := range n.open() {
			r.update(func() {
				if r != s.Reign && r.inheritsFrom == of.from {
					r.interrupt()
				}
			})
		}
	}
	return err
}

// hasSibling reports whether another reign is over a partition of the same count that has yet to inherit from a source.
func (s *succession) hasSibling(r *Reign, source nodestate.Place) bool {
	if r == s.Reign || (Source{Name: source.Name}).beside(r.place) != source {
		return false
	}
	_, own := partition.Parse(s.place.Name)
	_, other := partition.Parse(r.place.Name)
	return own.Count == other.Count && slices.ContainsFunc(r.copies().Ancestors, func(a Source) bool { return a.Name == source.Name })
}

// keep holds a share until the succession ends.
func (r *Reign) keep(dealt *share) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.succeeded {
		r.share = dealt
	}
}

func (r *Reign) shareOf(of heldCopy) *share {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.share == nil || r.share.of != of {
		return nil
	}
	return r.share
}

// Inherit gives those partitions of a step that have no copy their shares of their nearest ancestors, on a node that runs
// alone. In a cluster the succession does that. It fails like the store, and tells of each ancestor that is damaged.
func (n *Node) Inherit(partitions []nodestate.Place, deal Deal, damaged func(error)) error {
	store, heirs := n.config.Store, map[heldCopy][]nodestate.Place{}
	for _, place := range partitions {
		switch of, found, err := n.nearest(place); {
		case errors.Is(err, failure.CodeCorruptRecord):
			damaged(err)
		case err != nil:
			return err
		case found:
			heirs[of] = append(heirs[of], place)
		}
	}
	for of, places := range heirs {
		read := func(offset uint64) (*nodestate.Piece, error) { return store.Read(of.source, offset) }
		err := deal.divide(of, read, places, func(heir int, write nodestate.Piece) error {
			write.At = nodestate.Position{Reign: n.config.Log.Copies(places[heir]).Reign, Write: 1}
			return store.Put(places[heir], &write)
		})
		if errors.Is(err, failure.CodeCorruptRecord) {
			damaged(err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// nearest finds the copy on this disk that a partition without other copies has yet to inherit from.
func (n *Node) nearest(place nodestate.Place) (_ heldCopy, found bool, _ error) {
	c, store := n.config.Log.Copies(place), n.config.Store
	if n.shares(c) || len(c.Ancestors) == 0 {
		return heldCopy{}, false, nil
	}
	if own, err := store.Copy(place); own != nil || err != nil { // the load reports a failure
		return heldCopy{}, false, nil
	}
	for _, ancestor := range c.Ancestors {
		switch copied, err := store.Copy(ancestor.beside(place)); {
		case err != nil:
			return heldCopy{}, false, err
		case copied != nil:
			return heldCopy{source: ancestor.beside(place), at: copied.At}, true, nil
		}
	}
	return heldCopy{}, false, nil
}
