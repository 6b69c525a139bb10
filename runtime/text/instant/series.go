package instant

// Reader is Parse for the times of a stream, which mostly share their minute with the one before. The zero Reader is ready.
type Reader struct {
	// text spells minute, if known.
	text   [len("2006-01-02T15:04")]byte
	minute int64
	known  bool
}

// Parse gives what the function Parse gives.
func (r *Reader) Parse(text []byte) (int64, bool) {
	if len(text) < shortest {
		return 0, false
	}
	if leading := [len(r.text)]byte(text); leading != r.text || !r.known {
		r.text = leading
		if r.minute, r.known = minuteOf(text); !r.known {
			return 0, false
		}
	}
	return within(r.minute, text)
}

// Writer is Append for the times of a stream, which mostly share their second with the one before. The zero Writer is ready.
type Writer struct {
	// text spells second, unless it begins with 0.
	text   [19]byte
	second int64
}

// Append writes what the function Append writes.
func (w *Writer) Append(to []byte, nanoseconds int64) []byte {
	second, fraction := nanoseconds/1_000_000_000, nanoseconds%1_000_000_000
	if fraction < 0 {
		second, fraction = second-1, fraction+1_000_000_000
	}
	if second != w.second || w.text[0] == 0 {
		w.second, w.text = second, spell(second)
	}
	to = append(to, w.text[:]...)
	if fraction != 0 {
		to = appendFraction(append(to, '.'), uint32(fraction))
	}
	return append(to, "+00:00"...)
}
