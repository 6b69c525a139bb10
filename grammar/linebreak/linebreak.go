package linebreak

import "strings"

var unifier = strings.NewReplacer("\r\n", "\r\n", "\r", "\n")

// Unify returns a text in which every line ends with LF. Byte offsets stay the same.
func Unify(text string) string {
	if !strings.Contains(text, "\r") {
		return text
	}
	return unifier.Replace(text)
}
