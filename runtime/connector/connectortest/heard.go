package connectortest

import (
	"slices"
	"sync"

	"nervix/runtime/connector"
)

// Heard keeps the gaps that connectors report. Its zero value is ready.
type Heard struct {
	mu   sync.Mutex
	gaps []connector.Notice
}

// Notices returns those for one more source.
func (h *Heard) Notices() *connector.Notices {
	return connector.NewNotices(func(notice connector.Notice) {
		h.mu.Lock()
		defer h.mu.Unlock()
		if notice.Kind == connector.NoticeGap {
			h.gaps = append(h.gaps, notice)
		}
	})
}

// Gaps lists them in order.
func (h *Heard) Gaps() []connector.Notice {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.gaps)
}

// Standing returns the text of the fact or warning about a subject; empty without one.
func Standing(notices *connector.Notices, subject string) string {
	for _, notice := range notices.List() {
		if notice.Subject == subject {
			return notice.Text
		}
	}
	return ""
}
