package connector

import (
	"encoding/binary"
	"math/rand/v2"
	"sync/atomic"
	"time"
)

// Identity names a record for a system that can drop repetitions. Like an ObjectId of MongoDB, it begins with four bytes of
// its creation time in seconds. The rest is a number that each process counts up from a random start.
type Identity [12]byte

var (
	firstIdentity = rand.Uint64()
	identities    atomic.Uint64
)

// NewIdentity returns an identity that no other record has.
func NewIdentity() (id Identity) {
	binary.BigEndian.PutUint32(id[:], uint32(time.Now().Unix()))
	binary.BigEndian.PutUint64(id[4:], firstIdentity+identities.Add(1))
	return id
}

// Identify returns the identity of a message, and creates it at the first call. A sink calls it whenever it sends the message.
func (m *Message) Identify() Identity {
	if m.Identity == (Identity{}) {
		m.Identity = NewIdentity()
	}
	return m.Identity
}
