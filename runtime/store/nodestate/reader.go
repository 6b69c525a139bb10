package nodestate

import "github.com/apache/arrow-go/v18/arrow"

// Reader decodes the sections of a chain in order, whatever they mean.
type Reader struct {
	place  Place
	decode decoder
	apply  func(Section) error
	number uint64
}

// NewReader returns one that takes all tables with the columns that they have, but for those that named knows.
func NewReader(place Place, named func(name string, found *arrow.Schema) *arrow.Schema, apply func(Section) error) *Reader {
	return &Reader{place: place, decode: decoder{shape: Shape{Named: named}, takesAll: true}, apply: apply}
}

// Add applies the next section. It fails with failure.CorruptRecord.
func (r *Reader) Add(data []byte) error {
	r.number++
	section, err := r.decode.section(data)
	if err == nil {
		err = r.apply(section)
	}
	if err != nil {
		return corruptSection(r.place, r.number-1, err)
	}
	return nil
}
