package database

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"strconv"
	"strings"
)

// logKind is a kind of numbered file to which Pebble only appends.
type logKind struct {
	prefix, suffix string
	// mark is the name of the file with the mark of the newest one.
	mark string
}

var (
	journals  = &logKind{suffix: ".log", mark: "SYNCED-JOURNAL"}
	manifests = &logKind{prefix: "MANIFEST-", mark: "SYNCED-MANIFEST"}
)

func (k *logKind) name(number uint64) string {
	return fmt.Sprintf("%s%06d%s", k.prefix, number, k.suffix)
}

// newest returns the highest number of the kind among the names of files; 0 for none.
func (k *logKind) newest(names []string) (newest uint64) {
	for _, name := range names {
		if kind, number := logOf(name); kind == k {
			newest = max(newest, number)
		}
	}
	return newest
}

// logOf returns the kind and the number of a file; nil for other files.
func logOf(name string) (*logKind, uint64) {
	for _, kind := range []*logKind{journals, manifests} {
		number, err := strconv.ParseUint(strings.TrimSuffix(strings.TrimPrefix(name, kind.prefix), kind.suffix), 10, 64)
		if err == nil && kind.name(number) == name {
			return kind, number
		}
	}
	return nil, 0
}

// mark says that the first bytes of a file were synced. It is written after each sync and is not synced
// itself, which would double the cost of a commit. So a power cut may leave it behind its file, but
// nothing leaves it ahead.
type mark struct {
	number, size uint64
	checksum     uint32
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

const markSize = 24

func (m mark) encode() []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, markSize), m.number)
	b = binary.BigEndian.AppendUint64(b, m.size)
	b = binary.BigEndian.AppendUint32(b, m.checksum)
	return binary.BigEndian.AppendUint32(b, crc32.Checksum(b, castagnoli))
}

// readMark returns the mark of a kind. A missing or torn one is the zero mark, which claims nothing.
func (db *DB) readMark(kind *logKind) (mark, error) {
	b, err := db.readFile(kind.mark)
	if len(b) != markSize {
		return mark{}, err
	}
	m := mark{binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), binary.BigEndian.Uint32(b[16:])}
	if string(m.encode()) != string(b) {
		return mark{}, nil
	}
	return m, nil
}

// holds reports whether the content of a file begins with what was synced.
func (m mark) holds(content []byte) bool {
	return uint64(len(content)) >= m.size && crc32.Checksum(content[:m.size], castagnoli) == m.checksum
}

// readFile returns a file of the database; a missing one is empty.
func (db *DB) readFile(name string) ([]byte, error) {
	file, err := db.config.FS.Open(db.path(name))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(file)
}

func (db *DB) path(name string) string { return db.config.FS.PathJoin(db.config.Dir, name) }
