package fileset

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"io"
	"math"

	"nervix/generated/failure"
	"nervix/generated/manifest"
)

// A packed content is one stream: the length of its manifest in eight bytes, the manifest, and the bytes of all files.

// MaximumManifest bounds the bytes of a stored manifest; its encoding has the same bound.
const MaximumManifest = 16 << 20

// unlimited takes a content of any size. The limits of uploads may have been higher when it was admitted.
var unlimited = Limits{Files: math.MaxUint64, Bytes: math.MaxInt64}

// DecodeManifest reads that of a root. It fails with failure.CorruptRecord.
func DecodeManifest(data, root []byte) (*Manifest, error) {
	m, err := manifest.DecodeManifest(data)
	if err != nil {
		return nil, new(failure.CorruptRecord{Record: "manifest", Reason: "it does not decode"}).WithCause(err)
	}
	if !bytes.Equal(Root(m), root) {
		return nil, &failure.CorruptRecord{Record: "manifest", Reason: "it is that of another content"}
	}
	return m, nil
}

// ReadManifest reads the beginning of a packed content. It fails like DecodeManifest, Limits.Check or the stream.
func ReadManifest(from io.Reader, root []byte) (*Manifest, error) {
	var length uint64
	if err := binary.Read(from, binary.BigEndian, &length); err != nil {
		return nil, err
	}
	if length > MaximumManifest {
		return nil, &failure.CorruptRecord{Record: "manifest", Reason: "it is too large"}
	}
	data := make([]byte, length)
	if _, err := io.ReadFull(from, data); err != nil {
		return nil, err
	}
	m, err := DecodeManifest(data, root)
	if err != nil {
		return nil, err
	}
	return m, unlimited.Check(m)
}

// Unpack verifies a packed content, and gives each file to take, which must read all of it. What take has got counts only
// if Unpack succeeds. It fails like ReadManifest or take.
func Unpack(from io.Reader, root []byte, take func(path string, content io.Reader) error) (*Manifest, error) {
	m, err := ReadManifest(from, root)
	if err != nil {
		return nil, err
	}
	for _, file := range m.Files {
		hash, content := sha256.New(), &io.LimitedReader{R: from, N: int64(file.Size)}
		if err := take(file.Path, io.TeeReader(content, hash)); err != nil {
			return nil, err
		}
		if content.N > 0 || !bytes.Equal(hash.Sum(nil), file.SHA256) {
			return nil, &failure.CorruptRecord{Record: "content of a resource", Reason: "a file does not match its digest"}
		}
	}
	switch n, err := io.ReadFull(from, make([]byte, 1)); {
	case n > 0:
		return nil, &failure.CorruptRecord{Record: "content of a resource", Reason: "bytes follow its last file"}
	case err != io.EOF:
		return nil, err
	}
	return m, nil
}
