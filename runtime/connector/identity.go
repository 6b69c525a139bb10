package connector

import (
	"encoding/binary"
	"math/rand/v2"
	"sync/atomic"
	"time"
)

// Identity names a record for a system that can drop repetitions. It has the second of its making in four bytes, as an
// ObjectId of MongoDB has, and then a number that each process counts up from a random start.
type Identity [12]byte

var (
	firstIdentity = rand.Uint64()
	identities    atomic.Uint64
)

// NewIdentity returns one that no other record has.
func NewIdentity() (id Identity) {
	binary.BigEndian.PutUint32(id[:], uint32(time.Now().Unix()))
	binary.BigEndian.PutUint64(id[4:], firstIdentity+identities.Add(1))
	return id
}

// Identify returns the identity of a message, which gets one at its first sending.
func (m *Message) Identify() Identity {
	if m.Identity == (Identity{}) {
		m.Identity = NewIdentity()
	}
	return m.Identity
}
