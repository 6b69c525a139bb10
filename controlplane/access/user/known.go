package user

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"sync"

	"nervix/generated/record"
)

// mostKnown bounds each table of what is known.
const mostKnown = 1 << 14

// digest is an HMAC under a key that never leaves the process.
type digest [sha256.Size]byte

// known remembers what hashes have shown, so that neither a user nor a flood of wrong passwords waits for
// Argon2 again. It is keyed by the stored hash: a changed password or a dropped user finds nothing.
type known struct {
	key []byte

	mu    sync.Mutex
	right map[string]digest
	wrong map[digest]bool
}

func newKnown() *known {
	return &known{key: []byte(rand.Text()), right: map[string]digest{}, wrong: map[digest]bool{}}
}

func (k *known) digest(s *record.Secret, password string) digest {
	mac := hmac.New(sha256.New, k.key)
	mac.Write(s.Hash)
	mac.Write([]byte(password))
	return digest(mac.Sum(nil))
}

// recall returns whether a password is right, if that is known.
func (k *known) recall(s *record.Secret, password string) (right, certain bool) {
	tried := k.digest(s, password)
	k.mu.Lock()
	defer k.mu.Unlock()
	if expected, found := k.right[string(s.Hash)]; found {
		return hmac.Equal(tried[:], expected[:]), true
	}
	return false, k.wrong[tried]
}

func (k *known) learn(s *record.Secret, password string, right bool) {
	tried := k.digest(s, password)
	k.mu.Lock()
	defer k.mu.Unlock()
	if right {
		put(k.right, string(s.Hash), tried)
	} else {
		put(k.wrong, tried, true)
	}
}

// put adds an entry; a full table loses an arbitrary one.
func put[K comparable, V any](table map[K]V, key K, value V) {
	for other := range table {
		if len(table) < mostKnown {
			break
		}
		delete(table, other)
	}
	table[key] = value
}
