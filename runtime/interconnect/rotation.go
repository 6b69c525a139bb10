package interconnect

import (
	"bytes"
	"context"
	"time"

	"nervix/generated/operation"
	"nervix/runtime/clock"
	"nervix/runtime/text/charset"
)

// generation is one publication of credentials. Each connection watches the one that it authenticated with.
type generation struct {
	*Credentials
	number   uint64
	replaced chan struct{}
}

// Rotate replaces the credentials, and all connections then drain and are set up anew. A bundle that
// does not agree with the identity of the node changes nothing.
func (h *Hub) Rotate(bundle Bundle) error {
	credentials, err := NewCredentials(h.self, bundle, h.current.Load().now)
	if err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	former := h.current.Load()
	h.current.Store(&generation{credentials, former.number + 1, make(chan struct{})})
	close(former.replaced)
	return nil
}

// Expires returns when the certificate in use, or one of its chain, stops being valid.
func (h *Hub) Expires() time.Time { return h.current.Load().expires }

// Watch reads the bundle every second until the hub closes. It rotates to a new one that is valid and
// the same in two consecutive reads, so that files in the middle of an update are never mixed (IC-557).
func (h *Hub) Watch(read func() (Bundle, error)) {
	h.spawn(func() { h.watch(h.life, read) })
}

func (h *Hub) watch(ctx context.Context, read func() (Bundle, error)) {
	var former Bundle
	var logged string
	for clock.Sleep(ctx, operation.WatchInterval) {
		candidate, err := read()
		if err != nil {
			candidate = Bundle{}
		} else if candidate.equal(former) && !candidate.equal(h.current.Load().bundle) {
			err = h.Rotate(candidate)
		}
		former = candidate
		if err == nil {
			logged = ""
		} else if err.Error() != logged {
			logged = err.Error()
			h.config.Logger.Warn("interconnect credentials were not replaced", "error", err)
		}
	}
}

func (b Bundle) equal(other Bundle) bool {
	return bytes.Equal(b.CA, other.CA) && bytes.Equal(b.Certificate, other.Certificate) && bytes.Equal(b.Key, other.Key)
}

// Files are the paths of a bundle.
type Files struct{ CA, Certificate, Key string }

// Read returns what the files hold now, without byte order marks.
func (f Files) Read(readFile func(path string) ([]byte, error)) (bundle Bundle, err error) {
	if bundle.CA, err = readFile(f.CA); err != nil {
		return Bundle{}, invalid(PartCA, FaultUnreadable)
	}
	if bundle.Certificate, err = readFile(f.Certificate); err != nil {
		return Bundle{}, invalid(PartCertificate, FaultUnreadable)
	}
	if bundle.Key, err = readFile(f.Key); err != nil {
		return Bundle{}, invalid(PartKey, FaultUnreadable)
	}
	return Bundle{charset.Joined(bundle.CA), charset.Joined(bundle.Certificate), charset.Joined(bundle.Key)}, nil
}
