package connector

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Notice is a message to the operator about a connection that otherwise works.
type Notice struct {
	Kind NoticeKind
	// Subject is what a warning or a fact is about.
	Subject string
	Text    string
	// Records is the size of a gap; 0 when nobody can know it.
	Records int64
	Time    time.Time
}

// NoticeKind tells how serious a notice is.
type NoticeKind uint8

// The kinds of notices.
const (
	// NoticeFact is something that the external system has decided. It shows in DESCRIBE, and for a source in the console.
	NoticeFact NoticeKind = iota
	// NoticeWarning is a state in which records can be lost, or a guarantee is weaker than declared.
	NoticeWarning
	// NoticeGap tells of records that a source will never get although its system had them, or of records that a LossySink has lost.
	NoticeGap
)

// Notices holds the current facts and warnings of one source or sink, its lag and its last gap. A connector gets it in its
// configuration. It is safe for concurrent use, and a nil Notices discards all notices.
type Notices struct{ board atomic.Pointer[board] }

// board is shared by the Notices of all sources that have used one connection.
type board struct {
	mu       sync.Mutex
	tell     func(Notice)
	standing map[string]Notice // by subject; the last gap has none
	lag      *Lag
	measured time.Time
}

// NewNotices returns a Notices that calls tell for each gap and each new warning. tell must not block.
func NewNotices(tell func(Notice)) *Notices {
	n := &Notices{}
	n.board.Store(&board{tell: tell, standing: map[string]Notice{}})
	return n
}

// Gap reports records that are gone for good, with 0 for an unknown number. The text says which, and why.
func (n *Notices) Gap(records int64, text string) {
	n.post(Notice{Kind: NoticeGap, Text: text, Records: records})
}

// Warn sets the warning about a subject. A connector calls it again with an empty text when the cause has gone.
func (n *Notices) Warn(subject, text string) {
	n.post(Notice{Kind: NoticeWarning, Subject: subject, Text: text})
}

// Show sets a line of DESCRIBE. An empty text removes it.
func (n *Notices) Show(subject, text string) {
	n.post(Notice{Kind: NoticeFact, Subject: subject, Text: text})
}

// Remark logs an event and leaves it in DESCRIBE. A warning would stay in the status, although there is nothing to mend.
func (n *Notices) Remark(subject, text string) {
	n.Warn(subject, text)
	n.Warn(subject, "")
	n.Show(subject, text)
}

func (n *Notices) post(notice Notice) {
	if n == nil {
		return
	}
	b := n.board.Load()
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case notice.Text == "":
		delete(b.standing, notice.Subject)
	case notice.Kind == NoticeGap || b.standing[notice.Subject].Text != notice.Text:
		notice.Time = time.Now()
		if b.standing[notice.Subject] = notice; notice.Kind != NoticeFact {
			b.tell(notice)
		}
	}
}

// List returns the last gap, then the current facts and warnings in the order of their subjects.
func (n *Notices) List() (list []Notice) {
	if n == nil {
		return nil
	}
	b := n.board.Load()
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, subject := range slices.Sorted(maps.Keys(b.standing)) {
		list = append(list, b.standing[subject])
	}
	return list
}

// Inherit takes over the notices of a predecessor, including those that are posted there later. A source calls it when it
// takes over the connection of that predecessor.
func (n *Notices) Inherit(from *Notices) {
	if n == nil || from == nil {
		return
	}
	theirs := from.board.Load()
	own := n.board.Swap(theirs)
	own.mu.Lock()
	tell := own.tell
	own.mu.Unlock()
	theirs.mu.Lock()
	defer theirs.mu.Unlock()
	theirs.tell = tell
}
