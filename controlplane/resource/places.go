package resource

import (
	"slices"
	"sync"
	"time"

	"nervix/generated/failure"
)

const (
	// leastProgress is the bytes that an upload must receive in every idle time.
	leastProgress = 64 << 10
	// fileProgress is what a complete file adds to its bytes.
	fileProgress = 4 << 10
)

// Uploads bounds the open uploads of a store.
type Uploads struct {
	// Places is how many are open at a time.
	Places int
	// Idle is how long one keeps its place without progress.
	Idle time.Duration
}

// places shares the room for uploads among users.
type places struct {
	Uploads
	mu   sync.Mutex
	open []*Upload // the oldest first
}

// take gives an upload a place. When all are taken, a user who has at least two more than its owner loses the
// newest one; the caller must end it. It fails with failure.UploadBusy.
func (p *places) take(u *Upload) (displaced *Upload, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.open) >= p.Places {
		held := map[string]int{}
		for _, other := range p.open {
			held[other.owner]++
		}
		for _, other := range p.open {
			if held[other.owner] > held[u.owner]+1 {
				displaced = other
			}
		}
		if displaced == nil {
			return nil, p.busy()
		}
		p.remove(displaced)
	}
	p.open = append(p.open, u)
	return displaced, nil
}

func (p *places) busy() error { return &failure.UploadBusy{Limit: uint64(p.Places)} }

func (p *places) release(u *Upload) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.remove(u)
}

func (p *places) remove(u *Upload) {
	p.open = slices.DeleteFunc(p.open, func(other *Upload) bool { return other == u })
}

// renew gives an upload another idle time. It is called with the lock of the upload.
func (u *Upload) renew() {
	idle := u.store.places.Idle
	u.progress, u.deadline = 0, time.Now().Add(idle)
	if u.timer == nil {
		u.timer = time.AfterFunc(idle, u.expire)
	} else {
		u.timer.Reset(idle)
	}
}

// expire ends an upload, unless a write that ran meanwhile has renewed it.
func (u *Upload) expire() {
	u.mu.Lock()
	defer u.mu.Unlock()
	if !time.Now().Before(u.deadline) {
		u.discard(&failure.UploadStalled{Bytes: leastProgress, Within: u.store.places.Idle})
	}
}
