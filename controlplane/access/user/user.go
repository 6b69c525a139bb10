package user

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"runtime"
	"runtime/metrics"

	"golang.org/x/crypto/argon2"
	"golang.org/x/sync/semaphore"

	"nervix/generated/failure"
	"nervix/generated/record"
)

// Parameters of new hashes: 19 MiB, 2 passes and 1 lane are the set that OWASP recommends for
// Argon2id. They cost an attacker memory for every guess, and a node some 20 ms for a login. Stored
// hashes carry their own parameters.
const (
	passes    = 2
	memoryKiB = 19 * 1024
	lanes     = 1
	saltBytes = 16
	hashBytes = 32
)

// Bounds of stored parameters: a damaged record must not cost more than this.
const (
	maxPasses    = 64
	maxMemoryKiB = 1 << 20
	maxLanes     = 16
)

// concurrent bounds the hashes that run at a time, and so their cores and memory.
const concurrent = 1

// Hasher hashes passwords, a bounded number at a time. It is safe for concurrent use.
type Hasher struct {
	slots *semaphore.Weighted
	known *known
}

// NewHasher makes a hasher.
func NewHasher() *Hasher {
	return &Hasher{slots: semaphore.NewWeighted(concurrent), known: newKnown()}
}

// Hash derives what is stored of a password, with a new salt. An empty password gives nil: such a
// user has none. It fails with the error of the context.
func (h *Hasher) Hash(ctx context.Context, password string) (*record.Secret, error) {
	if password == "" {
		return nil, nil
	}
	salt := make([]byte, saltBytes)
	// Reading random bytes never fails.
	_, _ = rand.Read(salt)
	s := &record.Secret{Salt: salt, Time: passes, Memory: memoryKiB, Threads: lanes}
	hash, err := h.derive(ctx, password, s)
	if s.Hash = hash; err == nil {
		h.known.learn(s, password, true)
	}
	return s, err
}

// Bind derives a digest of a password that depends on a context such as an execution reference:
// stored, it neither shows the password nor helps to guess it faster than a hash does.
func (h *Hasher) Bind(ctx context.Context, password, to string) ([]byte, error) {
	s := &record.Secret{Salt: []byte("nervix request binding\x00" + to), Time: passes, Memory: memoryKiB, Threads: lanes}
	return h.derive(ctx, password, s)
}

// Check compares a password with that of a user; nil is an unknown user. It fails with
// failure.AuthenticationFailed or the error of the context. Its duration depends on the user, so a
// caller must not show it to strangers.
func (h *Hasher) Check(ctx context.Context, u *record.User, name, password string) error {
	right, err := h.matches(ctx, u, password)
	if err == nil && !right {
		return &failure.AuthenticationFailed{User: name}
	}
	return err
}

func (h *Hasher) matches(ctx context.Context, u *record.User, password string) (bool, error) {
	if u == nil || u.Secret == nil {
		return u != nil && password == "", nil
	}
	s := u.Secret
	if s.Time > maxPasses || s.Memory > maxMemoryKiB || s.Threads > maxLanes || s.Time == 0 || s.Threads == 0 || len(s.Hash) != hashBytes {
		return false, nil
	}
	if right, certain := h.known.recall(s, password); certain {
		return right, nil
	}
	if err := h.slots.Acquire(ctx, 1); err != nil {
		return false, err
	}
	defer h.slots.Release(1)
	// Clients of one user come together after a restart, and one hash serves them all.
	if right, certain := h.known.recall(s, password); certain {
		return right, nil
	}
	right := subtle.ConstantTimeCompare(argon(password, s), s.Hash) == 1
	if h.known.learn(s, password, right); !right {
		reclaim()
	}
	return right, nil
}

// reclaim frees the memory of a hash before the next one takes its own, because a series of guesses would
// multiply a small heap. A large heap has room for that garbage, and costs more to collect than a hash.
func reclaim() {
	const smallHeap = 64 << 20
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	if metrics.Read(live); live[0].Value.Uint64() < smallHeap {
		runtime.GC()
	}
}

func (h *Hasher) derive(ctx context.Context, password string, s *record.Secret) ([]byte, error) {
	if err := h.slots.Acquire(ctx, 1); err != nil {
		return nil, err
	}
	defer h.slots.Release(1)
	return argon(password, s), nil
}

func argon(password string, s *record.Secret) []byte {
	return argon2.IDKey([]byte(password), s.Salt, s.Time, s.Memory, s.Threads, hashBytes)
}
