package connectortest

import (
	"slices"
	"sync"

	"nervix/runtime/connector"
)

// Heard keeps the notices that connectors report. Its zero value is ready.
type Heard struct {
	mu   sync.Mutex
	told []connector.Notice
}

// Notices returns those for one more source.
func (h *Heard) Notices() *connector.Notices {
	return connector.NewNotices(func(notice connector.Notice) {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.told = append(h.told, notice)
	})
}

// Gaps lists them in order.
func (h *Heard) Gaps() []connector.Notice { return h.of(connector.NoticeGap) }

// Warnings lists them in order, also those that have ended.
func (h *Heard) Warnings() []connector.Notice { return h.of(connector.NoticeWarning) }

func (h *Heard) of(kind connector.NoticeKind) []connector.Notice {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(h.told), func(notice connector.Notice) bool { return notice.Kind != kind })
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
