package connector

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Notice is something that people should know of a connection that works.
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
	// NoticeFact is something that the other side has decided.
	NoticeFact NoticeKind = iota
	// NoticeWarning is a state in which records can be lost, or a guarantee is weaker than declared.
	NoticeWarning
	// NoticeGap tells of records that the system had for a source, and that it will never get; or of those that a LossySink has lost.
	NoticeGap
)

// Notices holds those of one source or sink: the facts and warnings that stand, and the last gap. It is safe for
// concurrent use. A nil Notices tells nobody.
type Notices struct{ board atomic.Pointer[board] }

// board is shared by the Notices of all sources that have used one connection.
type board struct {
	mu       sync.Mutex
	tell     func(Notice)
	standing map[string]Notice // by subject; the last gap has none
}

// NewNotices returns notices that call tell for each gap and each new warning. It must not block.
func NewNotices(tell func(Notice)) *Notices {
	n := &Notices{}
	n.board.Store(&board{tell: tell, standing: map[string]Notice{}})
	return n
}

// Gap reports records that are gone for good, with 0 for an unknown number. The text says which, and why.
func (n *Notices) Gap(records int64, text string) {
	n.post(Notice{Kind: NoticeGap, Text: text, Records: records})
}

// Warn sets the warning about a subject. An empty text ends it.
func (n *Notices) Warn(subject, text string) {
	n.post(Notice{Kind: NoticeWarning, Subject: subject, Text: text})
}

// Show sets a line of DESCRIBE. An empty text removes it.
func (n *Notices) Show(subject, text string) {
	n.post(Notice{Kind: NoticeFact, Subject: subject, Text: text})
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

// List returns the last gap, then what stands in the order of the subjects.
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

// Inherit goes on with the notices of a source whose connection is taken over, and gets what that still posts.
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
