package state

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"

	"github.com/google/uuid"

	"nervix/generated/failure"
)

// Reference reads an execution reference and returns its canonical form with its creation instant
// in Unix milliseconds. It fails with failure.InvalidExecutionReference (CC-013).
func Reference(text string) (canonical string, created int64, err error) {
	id, err := uuid.Parse(text)
	if err != nil || len(text) != 36 || id.Version() != 7 || id.Variant() != uuid.RFC4122 {
		return "", 0, &failure.InvalidExecutionReference{Reason: "it is no UUIDv7"}
	}
	var wide [8]byte
	copy(wide[2:], id[:6])
	return id.String(), int64(binary.BigEndian.Uint64(wide[:])), nil
}

// NewReference returns a reference that is created at an instant in Unix milliseconds.
func NewReference(at int64) string {
	var id uuid.UUID
	binary.BigEndian.PutUint64(id[:], uint64(at)<<16)
	return Derive(id.String(), rand.Text())
}

// Derive returns the reference of one part of a request: it shares the creation instant, and equal
// references and labels give equal results, so that a repeated request repeats its parts. The
// reference must be canonical.
func Derive(reference, label string) string {
	id, err := uuid.Parse(reference)
	if err != nil {
		return ""
	}
	sum := sha256.Sum256([]byte(reference + "\x00" + label))
	copy(id[6:], sum[:10])
	id[6] = id[6]&0x0f | 0x70
	id[8] = id[8]&0x3f | 0x80
	return id.String()
}
