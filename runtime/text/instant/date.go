package instant

const dateSize = len("2006-01-02")

// ParseDate reads a day such as 2026-03-01 as its first instant in UTC.
func ParseDate(text []byte) (int64, bool) {
	if len(text) != dateSize {
		return 0, false
	}
	var room [dateSize + len("T00:00:00Z")]byte
	return Parse(append(append(room[:0], text...), "T00:00:00Z"...))
}

// AppendDate writes the day in UTC of an instant.
func AppendDate(to []byte, nanoseconds int64) []byte {
	return Append(to, nanoseconds)[:len(to)+dateSize]
}
