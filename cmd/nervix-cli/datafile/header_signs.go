package datafile

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"nervix/runtime/text/csv"
)

var (
	// usualNames are words of headers that are hardly ever a value.
	usualNames = strings.Fields("id name key value code type date time title city country state email text description label tags tag url category status comment count amount price quantity qty score")
	// People write absences in place of any value, and answers in place of a truth.
	absences = strings.Fields("absent missing unknown undefined unavailable invalid pending empty blank nil tbd tba n_a n_d never free err error fail failed fault timeout offline overflow down off closed halted stopped broken unreachable")
	answers  = strings.Fields("yes no y n t f on off ja nein oui non si maybe")
)

func isMarked(text string) bool { return strings.ContainsAny(text, "0123456789@/") }

func hasCapital(text string) bool { return strings.ContainsFunc(text, unicode.IsUpper) }

func hasCase(text string) bool { return strings.ToUpper(text) != strings.ToLower(text) }

func isCapitalized(text string) bool { return strings.IndexFunc(text, unicode.IsUpper) == 0 }

func isUsualName(cell string) bool {
	words := strings.Split(csv.Identifier(cell), "_")
	return len(words) <= 2 && !isMarked(cell) && slices.Contains(usualNames, words[len(words)-1])
}

// spelledUnlike reports whether a cell lacks the capitals, or the digits and signs, that all values of a column have.
func spelledUnlike(cell string, below []row, column int) bool {
	return cell != "" && len(below) > 0 && slices.ContainsFunc([]func(string) bool{isMarked, hasCapital}, func(has func(string) bool) bool {
		return !has(cell) && !slices.ContainsFunc(below, func(r row) bool { return column >= len(r.cells) || !has(r.cells[column]) })
	})
}

// hasNoWords reports whether a column has numbers, dates or truths, and no text that could pass for a name.
func hasNoWords(rows []row, column int) (typed bool) {
	for _, r := range rows {
		if column >= len(r.cells) {
			continue
		}
		if r.kinds[column] == textKind && nameLike.MatchString(r.cells[column]) {
			return false
		}
		typed = typed || r.kinds[column] > textKind
	}
	return typed
}

var letterRuns, digitRuns = regexp.MustCompile(`\pL+`), regexp.MustCompile(`\d+`)

// shapeOf is the same for sensor1 and probe22, and for ann@a.test and bob@b.test.
func shapeOf(text string) string {
	return digitRuns.ReplaceAllString(letterRuns.ReplaceAllString(text, "a"), "9")
}

// passesForValue reports whether a cell above texts is spelled as they are, and not as a name in its row is: it has the
// digits or signs of one of them, is a code of their one length, or begins with a capital or a small letter as all do, and the name does not.
func passesForValue(cell, name string, below []row, column int) bool {
	if cell == "" || commonKind(below, column) != textKind {
		return false
	}
	coded := len(below) > 1 && (isMarked(cell) || hasCase(cell) && cell == strings.ToUpper(cell))
	alike := hasCase(cell) && hasCase(name) && len(name) > 2 && isCapitalized(cell) != isCapitalized(name) // n and Q1 go with names of any kind
	for _, r := range below {
		if column >= len(r.cells) || r.kinds[column] != textKind {
			continue
		}
		value := r.cells[column]
		if isMarked(cell) && isMarked(value) && (shapeOf(cell) == shapeOf(value) || !nameLike.MatchString(cell)) {
			return true
		}
		alike = alike && isCapitalized(value) == isCapitalized(cell) && isMarked(value) == isMarked(cell)
		coded = coded && len(value) == len(cell) && isMarked(value) == isMarked(cell) && hasCapital(value) == hasCapital(cell)
	}
	return alike || coded
}

// passesForRecord reports whether a word may be a value, because its row has it twice, or has a cell that passes for one.
// The empty word stands for one whose own spelling is beyond doubt.
func (r *row) passesForRecord(word string, below []row) bool {
	for column, cell := range r.cells {
		if word != "" && cell == word && column != slices.Index(r.cells, word) || passesForValue(cell, word, below, column) {
			return true
		}
	}
	return false
}

// provesHeader reports whether a row of texts is a header beyond doubt: no cell is also a value of its column, and one
// is a name that could not be such a value, or all of several are spelled unlike their values.
func (r *row) provesHeader(below []row) (proven bool) {
	below = slices.DeleteFunc(slices.Clone(below), func(other row) bool { return slices.Equal(other.cells, r.cells) }) // files were joined
	names, unlike := 0, 0
	for column, cell := range r.cells {
		switch kind, word := commonKind(below, column), csv.Identifier(cell); {
		case !nameLike.MatchString(cell):
			continue
		case slices.ContainsFunc(below, func(other row) bool { return column < len(other.cells) && other.cells[column] == cell }):
			return false
		case slices.Contains(absences, word), kind == truthKind && slices.Contains(answers, word), slices.ContainsFunc(strings.Fields(cell), isNumber):
		case isUsualName(cell) && !r.passesForRecord("", below), hasNoWords(below, column) && !r.passesForRecord(cell, below):
			proven = true
		case len(below) > 1 && spelledUnlike(cell, below, column) && !hasLengthOfAll(cell, below, column):
			unlike++
		case len(below) == 0 && len(cell) == 1: // as in x,y
			proven = true
		}
		names++
	}
	return proven || unlike > 1 && unlike == names
}

// hasLengthOfAll reports whether a cell is as long as each value of a column that all rows have, as codes are.
func hasLengthOfAll(cell string, below []row, column int) bool {
	return !slices.ContainsFunc(below, func(r row) bool { return len(r.cells[column]) != len(cell) })
}
