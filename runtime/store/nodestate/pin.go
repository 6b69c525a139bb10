package nodestate

import (
	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/checkpoint"
	"nervix/runtime/store/database"
)

// Pin is the store at one moment. It costs nothing to take, and keeps on the disk what later writes replace.
type Pin struct{ view database.Snapshot }

// Pin returns the store as it is now. Close must follow, before that of the store.
func (s *Store) Pin() *Pin { return &Pin{s.db.Snapshot()} }

// Read is Store.Read at that moment.
func (p *Pin) Read(place Place, offset uint64) (*Piece, error) { return read(p.view, place, offset) }

// Close lets the moment go.
func (p *Pin) Close() { _ = p.view.Close() } // A view has nothing to write.

// Checker reads the sections of a chain that comes from outside, as far as that needs no definition.
type Checker struct {
	Place   Place
	Meaning []byte

	number uint64
	begun  []byte // the rows of sections that are continued
}

// Add takes the next section. It fails with failure.CorruptRecord.
func (c *Checker) Add(section []byte) error {
	c.number++
	if err := c.add(section); err != nil {
		return corruptSection(c.Place, c.number-1, err)
	}
	return nil
}

func (c *Checker) add(section []byte) error {
	body, err := checked(section)
	if err != nil {
		return err
	}
	stored, err := checkpoint.DecodeSection(body)
	if err != nil {
		return err
	}
	rows := append(c.begun, stored.Rows...)
	if c.begun = nil; stored.Continued {
		c.begun = rows
		return nil
	}
	if string(c.Meaning) == offsetsMeaning {
		_, err := checkpoint.DecodeOffsets(rows)
		return err
	}
	for _, stream := range [][]byte{rows, stored.Departed} {
		if _, err := decodeTable(stream, nil, func(found *arrow.Schema) *arrow.Schema { return found }); err != nil {
			return err
		}
	}
	return nil
}

// End fails with failure.CorruptRecord for a chain that ends within a row.
func (c *Checker) End() error {
	if c.begun != nil {
		return corrupt(c.Place, "its last section is missing", nil)
	}
	return nil
}
