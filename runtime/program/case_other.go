//go:build !amd64

package program

func changeCase(to, from []byte, first byte) { changeWords(to, from, first) }
