package program

// changeCase is changeWords, sixteen bytes at a time.
func changeCase(to, from []byte, first byte) {
	whole := len(from) &^ 15
	changeBlocks(to[:whole], from[:whole], first)
	changeWords(to[whole:], from[whole:], first)
}

// changeBlocks takes as much room as text, a multiple of sixteen bytes. It uses SSE2, which every amd64 has.
//
//go:noescape
func changeBlocks(to, from []byte, first byte)
