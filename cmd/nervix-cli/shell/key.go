package shell

import (
	"bytes"
	"strings"
	"unicode/utf8"
)

// action is what a key asks for.
type action uint8

const (
	actionNone action = iota
	actionText
	actionEnter
	actionTab
	actionBackTab
	actionInterrupt
	actionSuspend
	actionDeleteOrLeave
	actionDelete
	actionBackspace
	actionLeft
	actionRight
	actionUp
	actionDown
	actionWordLeft
	actionWordRight
	actionHome
	actionEnd
	actionCutWordLeft
	actionCutWordRight
	actionCutToHome
	actionCutToEnd
	actionYank
	actionUndo
	actionSearch
	actionCancel
	actionClear
)

// key is one keystroke, or a run of typed or pasted text.
type key struct {
	action action
	text   string
}

const (
	escape     = '\x1b'
	pasteBegin = "\x1b[200~"
	pasteEnd   = "\x1b[201~"
	// longestSequence bounds the parameters of an escape sequence.
	longestSequence = 32
)

// bindings are the keys of Emacs and readline, in the spellings of common terminals.
var bindings = map[string]action{
	"\r": actionEnter, "\n": actionEnter, "\t": actionTab, "\x1b[Z": actionBackTab,
	"\x03": actionInterrupt, "\x1a": actionSuspend, "\x04": actionDeleteOrLeave,
	"\x1b[3~": actionDelete, "\x7f": actionBackspace, "\x08": actionBackspace,
	"\x02": actionLeft, "\x1b[D": actionLeft, "\x1bOD": actionLeft,
	"\x06": actionRight, "\x1b[C": actionRight, "\x1bOC": actionRight,
	"\x10": actionUp, "\x1b[A": actionUp, "\x1bOA": actionUp,
	"\x0e": actionDown, "\x1b[B": actionDown, "\x1bOB": actionDown,
	"\x1bb": actionWordLeft, "\x1b[1;5D": actionWordLeft, "\x1b[1;3D": actionWordLeft,
	"\x1bf": actionWordRight, "\x1b[1;5C": actionWordRight, "\x1b[1;3C": actionWordRight,
	"\x01": actionHome, "\x1b[H": actionHome, "\x1bOH": actionHome, "\x1b[1~": actionHome, "\x1b[7~": actionHome,
	"\x05": actionEnd, "\x1b[F": actionEnd, "\x1bOF": actionEnd, "\x1b[4~": actionEnd, "\x1b[8~": actionEnd,
	"\x17": actionCutWordLeft, "\x1b\x7f": actionCutWordLeft, "\x1bd": actionCutWordRight,
	"\x15": actionCutToHome, "\x0b": actionCutToEnd, "\x19": actionYank, "\x1f": actionUndo,
	"\x12": actionSearch, "\x07": actionCancel, "\x0c": actionClear,
}

// decoder turns bytes into keys. The keys do not depend on how the bytes are cut or when they arrive.
type decoder struct {
	pending []byte
	pasting bool
	// returned tells that the last byte was a carriage return, to which a line feed belongs.
	returned bool
}

// decode returns the keys that further bytes complete.
func (d *decoder) decode(more []byte) (keys []key) {
	d.pending = append(d.pending, more...)
	var text strings.Builder
	flush := func() {
		if text.Len() > 0 {
			keys = append(keys, key{actionText, text.String()})
			text.Reset()
		}
	}
	for size := d.unit(); size > 0; size = d.unit() {
		k := d.key(string(d.pending[:size]))
		d.pending = d.pending[size:]
		if text.WriteString(k.text); k.action > actionText {
			flush()
			keys = append(keys, k)
		}
	}
	flush()
	return keys
}

// unit is the length of the first character or escape sequence; 0 while it is incomplete.
func (d *decoder) unit() int {
	b := d.pending
	switch {
	case !utf8.FullRune(b):
		return 0
	case b[0] != escape:
		_, size := utf8.DecodeRune(b)
		return size
	case len(b) == 1:
		return 0
	case d.pasting && bytes.HasPrefix(b, []byte(pasteEnd)):
		return len(pasteEnd)
	case d.pasting && strings.HasPrefix(pasteEnd, string(b[:min(len(b), len(pasteEnd))])):
		return 0
	case d.pasting:
		return 1
	case b[1] == '[' || b[1] == 'O':
		return sequence(b)
	case bindings[string(b[:2])] != actionNone:
		return 2
	}
	// The key after a lone Escape counts as itself.
	return 1
}

// sequence is the length of an escape sequence: parameters, then one final character.
func sequence(b []byte) int {
	for i := 2; i < len(b); i++ {
		switch {
		case b[i] >= '@' && b[i] <= '~':
			return i + 1
		case b[i] < ' ' || b[i] > '~' || i == longestSequence:
			return i
		}
	}
	return 0
}

// key gives the meaning of a unit. Sequences without a binding, such as answers of the terminal, have none.
func (d *decoder) key(unit string) key {
	returned := d.returned
	d.returned = unit == "\r"
	bound := bindings[unit]
	switch {
	case unit == "\n" && returned:
		return key{}
	case unit == pasteBegin || unit == pasteEnd:
		d.pasting = unit == pasteBegin
		return key{}
	case bound == actionInterrupt:
		// Ctrl-C is the way out of a paste whose end was lost.
		d.pasting = false
	case d.pasting && bound == actionEnter:
		return key{actionText, "\n"}
	case d.pasting || bound == actionNone && unit[0] >= ' ':
		return key{actionText, strings.ToValidUTF8(unit, "\ufffd")}
	}
	return key{action: bound}
}
