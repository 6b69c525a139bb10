package csv

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Identifier returns a name in lower case, with one underscore for each run of characters that NSPL has not in names.
func Identifier(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !InIdentifier(r) }), "_")
}

// InIdentifier reports whether an Identifier keeps a character.
func InIdentifier(r rune) bool { return r == '_' || r >= 'a' && r <= 'z' || r >= '0' && r <= '9' }

var respelled = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d", "ð", "d", "þ", "th", "ı", "i")

// Latin returns the Identifier of a name whose letters have lost their accents, such as groesse for Größe.
func Latin(name string) string {
	return Identifier(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) {
			return -1
		}
		return r
	}, norm.NFD.String(respelled.Replace(norm.NFC.String(strings.ToLower(name))))))
}

// Find returns the index of the column that a name means; -1 without one. Capitals, accents and punctuation do not
// matter, unless they tell two columns apart. Names with different signs, as Price ($) and Price (€), are never the same.
func Find(names []string, name string) int {
	column := slices.Index(names, name)
	for _, plain := range []func(string) string{strings.ToLower, Identifier, Latin} {
		if column < 0 && plain(name) != "" {
			wanted, own := plain(name), Signs(name)
			column = slices.IndexFunc(names, func(other string) bool {
				return plain(other) == wanted && (own == "" || Signs(other) == "" || Signs(other) == own)
			})
		}
	}
	return column
}

// Signs returns what has a meaning in a name, and no place in its Latin form: symbols, and letters of other scripts.
func Signs(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSymbol(r) || r == '%' || r == '#' || unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) {
			return r
		}
		return -1
	}, norm.NFC.String(strings.ToLower(name)))
}
