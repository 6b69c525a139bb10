package file

import (
	"encoding/binary"
	"io"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/bitutil"
	"github.com/apache/arrow-go/v18/parquet"
	pqfile "github.com/apache/arrow-go/v18/parquet/file"
	"github.com/apache/arrow-go/v18/parquet/metadata"
	"github.com/apache/arrow-go/v18/parquet/pqarrow"

	"nervix/runtime/columnar"
)

// flatColumn reads the usual pages of a column of numbers or texts straight into the buffers of Arrow: plain values, and those
// of a dictionary. It gives up at anything else, damage too, and leaves it to the Arrow module.
type flatColumn struct {
	file       io.ReaderAt
	opened     *pqfile.Reader
	meta       *metadata.FileMetaData
	properties *parquet.ReaderProperties
	index      int
	to         arrow.DataType
	// width is that of a value; 0 for texts, of which a batch may have most bytes.
	width, most int

	// group is the next row group, and owed counts the rows that the present one has in further pages.
	group int
	owed  int64
	pages pqfile.PageReader
	// dictionary is that of the row group, and words tells where its texts lie.
	dictionary []byte
	words      []stretch
	// longest is the size of the longest of those texts.
	longest int

	// The page has left rows. Its values are plain unless coded.
	left          int
	levels, codes runs
	plain         []byte
	coded         bool

	// expected is the size of the texts of the last batch.
	expected  int
	numbers   []uint32
	stretches []stretch
}

type stretch struct{ at, size int32 }

// unusual ends the reading of a flatColumn, as an index out of range does.
const unusual = "the page is not a usual one"

// flatWidth returns the width of the values of a field that a flatColumn can read.
func flatWidth(field *pqarrow.SchemaField, meta *metadata.FileMetaData) (width int, flat bool) {
	if !field.IsLeaf() || field.LevelInfo.RepLevel > 0 || field.LevelInfo.DefLevel > 1 {
		return 0, false
	}
	stored := meta.Schema.Column(field.ColIndex).PhysicalType()
	switch t := field.Field.Type; t.ID() {
	case arrow.STRING:
		return 0, stored == parquet.Types.ByteArray
	case arrow.INT32, arrow.DATE32:
		return 4, stored == parquet.Types.Int32
	case arrow.FLOAT32:
		return 4, stored == parquet.Types.Float
	case arrow.INT64:
		return 8, stored == parquet.Types.Int64
	case arrow.FLOAT64:
		return 8, stored == parquet.Types.Double
	case arrow.TIMESTAMP:
		return 8, stored == parquet.Types.Int64 && t.(*arrow.TimestampType).Unit != arrow.Second
	}
	return 0, false
}

// next returns at most so many rows, and fewer once their texts fill the room; nil if it gives up.
func (c *flatColumn) next(most, room int) (column arrow.Array) {
	defer func() { _ = recover() }()
	var values, validity []byte
	var offsets []int32
	if c.width == 0 {
		values, offsets = make([]byte, 0, c.expected+c.expected/16+block), make([]int32, 1, most+1)
	}
	rows := 0
	for rows < most && (c.width > 0 || len(values) < room) && (c.left > 0 || c.turnPage()) {
		count := min(c.left, most-rows)
		if c.coded && c.longest > 0 {
			count = min(count, 1+(room-len(values))/c.longest)
		}
		present := count
		if !c.levels.skipOnes(count) {
			if validity == nil {
				validity = slices.Repeat([]byte{0xff}, int(bitutil.BytesForBits(int64(most))))
			}
			for i, level := range c.take(&c.levels, count) {
				if level != 1 {
					bitutil.ClearBit(validity, rows+i)
					present--
				}
			}
		}
		switch {
		case c.width == 0:
			values, offsets = c.appendTexts(values, offsets, present)
		case !c.coded:
			values, c.plain = append(values, c.plain[:present*c.width]...), c.plain[present*c.width:]
		case c.width == 4:
			values = appendCoded[uint32](values, c.dictionary, c.take(&c.codes, present))
		default:
			values = appendCoded[uint64](values, c.dictionary, c.take(&c.codes, present))
		}
		rows, c.left = rows+count, c.left-count
	}
	switch {
	case validity == nil:
	case c.width == 0:
		offsets = spreadOffsets(offsets, validity, rows)
	case c.width == 4:
		values = spread[uint32](values, validity, rows)
	default:
		values = spread[uint64](values, validity, rows)
	}
	if c.width == 0 {
		c.expected = len(values)
		return columnar.Strings(rows, validity, offsets, values)
	}
	return columnar.Fixed(c.to, rows, validity, values)
}

// turnPage goes to the next page with values, and reports whether there is one.
func (c *flatColumn) turnPage() bool {
	for c.left == 0 {
		if c.owed == 0 && !c.openChunk() {
			return false
		}
		if c.owed == 0 {
			continue
		}
		if !c.pages.Next() {
			panic(unusual)
		}
		data, optional := slices.Clip(c.pages.Page().Data()), c.meta.Schema.Column(c.index).MaxDefinitionLevel() > 0
		begin, end := 0, 0
		switch page := c.pages.Page().(type) {
		case *pqfile.DictionaryPage:
			c.readDictionary(page, data)
			continue
		case *pqfile.DataPageV1:
			if optional {
				begin, end = 4, 4+int(binary.LittleEndian.Uint32(data))
				expect(page.DefinitionLevelEncoding() == parquet.Encodings.RLE)
			}
		case *pqfile.DataPageV2:
			end = int(page.DefinitionLevelByteLen())
			expect(page.RepetitionLevelByteLen() == 0)
		}
		c.left, c.levels, c.plain = int(c.pages.Page().NumValues()), runs{data: data[begin:end:end], width: 1}, data[end:]
		c.owed -= int64(c.left)
		if !optional {
			c.levels = runs{left: c.left, value: 1}
		}
		encoding := parquet.Encoding(c.pages.Page().Encoding())
		c.coded = encoding == parquet.Encodings.RLEDict || encoding == parquet.Encodings.PlainDict
		c.codes = runs{}
		if c.coded && len(c.plain) > 0 { // a page of only nulls may have none
			c.codes = runs{data: c.plain[1:], width: int(c.plain[0])}
		}
		expect(c.owed >= 0 && c.codes.width <= 32 && (c.coded || encoding == parquet.Encodings.Plain))
	}
	return true
}

func expect(usual bool) {
	if !usual {
		panic(unusual)
	}
}

// openChunk goes to the next row group, if there is one. The buffers of the pages serve all of them.
func (c *flatColumn) openChunk() bool {
	if c.group == c.meta.NumRowGroups() {
		return false
	}
	chunk, err := c.meta.RowGroup(c.group).ColumnChunk(c.index)
	expect(err == nil && chunk.CryptoMetadata() == nil && chunk.NumValues() >= 0)
	c.group, c.owed, c.dictionary, c.words = c.group+1, chunk.NumValues(), nil, c.words[:0]
	stream, err := c.properties.GetStream(c.file, startOf(chunk), chunk.TotalCompressedSize())
	if err == nil && c.pages == nil {
		c.pages, err = c.opened.RowGroup(c.group - 1).GetColumnPageReader(c.index)
	}
	expect(err == nil)
	c.pages.Reset(stream, c.owed, chunk.Compression(), nil)
	expect(c.pages.Err() == nil)
	return true
}

func (c *flatColumn) readDictionary(page *pqfile.DictionaryPage, data []byte) {
	encoding, count := parquet.Encoding(page.Encoding()), int(page.NumValues())
	expect(c.dictionary == nil && (encoding == parquet.Encodings.Plain || encoding == parquet.Encodings.PlainDict))
	if c.width > 0 {
		c.dictionary = data[: count*c.width : count*c.width]
		return
	}
	c.words, _ = findTexts(c.words[:0], data, count)
	c.longest = 0
	for _, word := range c.words {
		c.longest = max(c.longest, int(word.size))
	}
	c.dictionary = append(data, make([]byte, block)...)
}

// findTexts appends where some plain texts lie, and returns their end.
func findTexts(to []stretch, data []byte, count int) ([]stretch, int) {
	at := 0
	for range count {
		size := int(binary.LittleEndian.Uint32(data[at:]))
		to, at = append(to, stretch{int32(at + 4), int32(size)}), at+4+size
	}
	expect(at <= len(data))
	return to, at
}

// block is the size up to which a text is copied with what lies behind it, which takes no call.
const block = 16

func (c *flatColumn) appendTexts(text []byte, offsets []int32, count int) ([]byte, []int32) {
	from, found, end := c.plain, c.stretches[:0], 0
	if c.coded {
		from, found = c.dictionary, slices.Grow(found, count)[:count]
		for i, code := range c.take(&c.codes, count) {
			found[i] = c.words[code]
		}
	} else {
		found, end = findTexts(found, from, count)
		c.plain = from[end:]
	}
	c.stretches, end = found, len(text)
	for _, s := range found {
		end += int(s.size)
		offsets = append(offsets, int32(end))
	}
	expect(end <= c.most-block)
	at := len(text)
	text = slices.Grow(text, end-at+block)[:end+block]
	for _, s := range found {
		if s.size <= block && int(s.at)+block <= len(from) {
			*(*[block]byte)(text[at:]) = [block]byte(from[s.at:])
		} else {
			copy(text[at:], from[s.at:][:s.size])
		}
		at += int(s.size)
	}
	return text[:end], offsets
}

func appendCoded[T uint32 | uint64](to, dictionary []byte, codes []uint32) []byte {
	words, values := arrow.GetData[T](dictionary), arrow.GetData[T](to)
	at := len(values)
	values = slices.Grow(values, len(codes))[:at+len(codes)]
	for i, code := range codes {
		values[at+i] = words[code]
	}
	return arrow.GetBytes(values)
}

// spread gives each of some rows its value, and zero to a null.
func spread[T uint32 | uint64](present, validity []byte, rows int) []byte {
	from, values := arrow.GetData[T](present), make([]T, rows)
	for row := range values {
		if bitutil.BitIsSet(validity, row) {
			values[row], from = from[0], from[1:]
		}
	}
	return arrow.GetBytes(values)
}

// spreadOffsets gives each null an empty text.
func spreadOffsets(offsets []int32, validity []byte, rows int) []int32 {
	at := len(offsets) - 1
	offsets = offsets[:rows+1]
	for row := rows; row > 0; row-- {
		offsets[row] = offsets[at]
		if bitutil.BitIsSet(validity, row-1) {
			at--
		}
	}
	return offsets
}

// take returns the next numbers of some runs, until the next call.
func (c *flatColumn) take(r *runs, count int) []uint32 {
	c.numbers = slices.Grow(c.numbers[:0], count)[:count]
	for to := c.numbers; len(to) > 0; {
		r.begin()
		some := to[:min(len(to), r.left)]
		if r.packed == nil {
			for i := range some {
				some[i] = r.value
			}
		} else {
			r.unpack(some)
		}
		to, r.left = to[len(some):], r.left-len(some)
	}
	return c.numbers
}

// runs are numbers of some bits in the hybrid encoding of Parquet: a run repeats a value, or packs several.
type runs struct {
	data  []byte
	width int
	// The present run has left numbers: value, unless they are packed from a bit on.
	left, bit int
	value     uint32
	packed    []byte
}

// begin reads the header of the next run, when the present one is used up.
func (r *runs) begin() {
	if r.left > 0 {
		return
	}
	header, size := binary.Uvarint(r.data)
	expect(size > 0 && header > 1 && header < 1<<32)
	r.data, r.left, r.bit, r.value, r.packed = r.data[size:], int(header>>1), 0, 0, nil
	if header&1 == 0 {
		size = (r.width + 7) / 8
		for i, b := range r.data[:size] {
			r.value |= uint32(b) << (8 * i)
		}
		expect(uint64(r.value) < 1<<r.width)
	} else {
		size, r.left, r.packed = min(r.left*r.width, len(r.data)), 8*r.left, r.data // some writers cut the last run short
	}
	r.data = r.data[size:]
}

func (r *runs) unpack(to []uint32) {
	packed, bit, mask := r.packed, r.bit, uint64(1)<<r.width-1
	r.bit += len(to) * r.width
	expect(r.bit <= 8*len(packed))
	if len(packed) < r.bit/8+8 {
		packed = append(slices.Clip(packed[bit/8:]), make([]byte, 8)...)
		bit %= 8
	}
	for i := range to {
		to[i] = uint32(binary.LittleEndian.Uint64(packed[bit>>3:]) >> (bit & 7) & mask)
		bit += r.width
	}
}

// skipOnes passes some numbers if they are a run of ones, as the levels of rows without a null are.
func (r *runs) skipOnes(count int) bool {
	r.begin()
	if r.packed != nil || r.value != 1 || r.left < count {
		return false
	}
	r.left -= count
	return true
}
