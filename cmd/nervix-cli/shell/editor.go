package shell

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// undoable bounds the steps that can be taken back.
const undoable = 100

// editor applies keys to one text. It knows no terminal.
type editor struct {
	line
	// history is older texts, oldest first; recalled is the shown one, or their number for the draft.
	history  []string
	recalled int
	draft    string
	// clipboard is what was cut last.
	clipboard string
	// before are the states that undo returns to; last is the action of the previous key.
	before []line
	last   action
	// choices and search are nil unless they are shown.
	choices *choices
	search  *search
}

// search is a look through the history, backwards.
type search struct {
	wanted string
	// origin is the line to which giving up returns.
	origin line
	failed bool
}

// apply does what a key asks for, and reports whether the text is to be handed over.
func (e *editor) apply(k key) (done bool) {
	e.choices = nil
	if e.search != nil && e.searching(k) {
		return false
	}
	e.remember(k.action)
	switch k.action {
	case actionText:
		e.insert(k.text)
	case actionEnter:
		if Finished(e.String()) {
			return true
		}
		e.insert("\n")
	case actionBackspace:
		e.cut(e.left())
	case actionDelete, actionDeleteOrLeave:
		e.cut(e.right())
	case actionCutWordLeft:
		e.keep(e.wordLeft())
	case actionCutWordRight:
		e.keep(e.wordRight())
	case actionCutToHome:
		e.keep(e.home(e.cursor))
	case actionCutToEnd:
		e.keep(max(e.end(e.cursor), e.right()))
	case actionYank:
		e.insert(e.clipboard)
	case actionUndo:
		e.undo()
	case actionSearch:
		e.search = &search{origin: e.line}
	default:
		e.move(k.action)
	}
	return false
}

func (e *editor) move(a action) {
	switch a {
	case actionLeft:
		e.cursor = e.left()
	case actionRight:
		e.cursor = e.right()
	case actionWordLeft:
		e.cursor = e.wordLeft()
	case actionWordRight:
		e.cursor = e.wordRight()
	case actionHome:
		e.cursor = e.home(e.cursor)
	case actionEnd:
		e.cursor = e.end(e.cursor)
	case actionUp:
		if !e.up() {
			e.recall(e.recalled - 1)
		}
	case actionDown:
		if !e.down() {
			e.recall(e.recalled + 1)
		}
	}
}

// keep cuts into the clipboard.
func (e *editor) keep(to int) {
	if removed := e.cut(to); removed != "" {
		e.clipboard = removed
	}
}

// remember notes the state before a run of keys of one kind.
func (e *editor) remember(a action) {
	if a != e.last && a != actionUndo {
		e.before = append(e.before[max(0, len(e.before)-undoable):], line{slices.Clone(e.text), e.cursor})
	}
	e.last = a
}

// undo returns to the latest state with another text.
func (e *editor) undo() {
	for len(e.before) > 0 {
		state := e.before[len(e.before)-1]
		if e.before = e.before[:len(e.before)-1]; !slices.Equal(state.text, e.text) {
			e.line = state
			return
		}
	}
}

// recall shows a text of the history; behind the last one stands the draft.
func (e *editor) recall(i int) {
	if i < 0 || i > len(e.history) {
		return
	}
	if e.recalled == len(e.history) {
		e.draft = e.String()
	}
	if e.recalled = i; i == len(e.history) {
		e.line = lineOf(e.draft)
		return
	}
	e.line = lineOf(e.history[i])
}

// searching reports whether a key belongs to the search. Any other ends it and applies to what was found.
func (e *editor) searching(k key) bool {
	s, from := e.search, len(e.history)-1
	switch k.action {
	case actionText:
		s.wanted, from = s.wanted+k.text, min(e.recalled, from)
	case actionBackspace:
		_, size := utf8.DecodeLastRuneInString(s.wanted)
		s.wanted = s.wanted[:len(s.wanted)-size]
	case actionSearch:
		from = e.recalled - 1
	case actionCancel:
		e.line, e.recalled, e.search = s.origin, len(e.history), nil
		return true
	default:
		e.search = nil
		return false
	}
	for from >= 0 && !strings.Contains(strings.ToLower(e.history[from]), strings.ToLower(s.wanted)) {
		from--
	}
	s.failed = from < 0
	e.recall(from)
	return true
}

// indenting reports whether only blanks stand before the cursor in a further row, where a tab is text.
func (e *editor) indenting() bool {
	home := e.home(e.cursor)
	return home > 0 && strings.TrimSpace(string(e.text[home:e.cursor])) == ""
}

// complete goes on as far as all candidates agree, and offers them when there is a choice.
func (e *editor) complete(found Candidates) {
	e.remember(actionTab)
	c := &choices{Candidates: found, start: e.cursor - utf8.RuneCountInString(found.Word), chosen: -1}
	if len(found.List) > 0 {
		e.cut(c.start)
		e.insert(c.common())
	}
	if len(found.List) != 1 {
		e.choices = c
	} else if found.List[0].Group == keywords && e.cursor == len(e.text) && inWord(e.text[e.cursor-1]) {
		e.insert(" ")
	}
}

// choose puts the next or the previous of the offered candidates into the text.
func (e *editor) choose(step int) {
	c := e.choices
	c.chosen = (max(c.chosen+step, -1) + len(c.List)) % len(c.List)
	e.cut(c.start)
	e.insert(c.List[c.chosen].Value)
}

// choosing reports whether candidates are offered.
func (e *editor) choosing() bool { return e.choices != nil && len(e.choices.List) > 0 }
