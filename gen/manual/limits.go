package manual

import (
	"errors"
	"fmt"
	"strings"

	"nervix/gen/emit"
)

// limits keep the manual short enough to be read. Words are counted as wc -w counts them in a UTF-8 locale, so that a
// writer can check a page without the generator.
type limits struct {
	// Words bounds the pages for users together, with their index.
	Words int `yaml:"words"`
	// CellWords bounds each table cell of every page.
	CellWords int `yaml:"cell_words"`
}

func countWords(text string) int { return len(strings.Fields(text)) }

func (l limits) judgeLength(users pages) error {
	words := 0
	for _, text := range users {
		words += countWords(text)
	}
	if words > l.Words {
		return fmt.Errorf("the pages for users have %d words, and contents.yaml allows %d: leave out corner cases and repetitions", words, l.Words)
	}
	return nil
}

func (l limits) judgeCells(all pages) error {
	var faults []error
	for _, name := range all.names() {
		// Without the header, the numbers are those of the lines in the source.
		source := strings.TrimPrefix(all[name], emit.PageHeader)
		fenced := false
		for number, line := range strings.Split(source, "\n") {
			line = strings.TrimSpace(line)
			if strings.HasPrefix(line, "```") {
				fenced = !fenced
			}
			if fenced || !strings.HasPrefix(line, "|") {
				continue
			}
			words := longestCell(line)
			if words > l.CellWords {
				faults = append(faults, fmt.Errorf("%s:%d: a table cell has %d words, and contents.yaml allows %d", name, number+1, words, l.CellWords))
			}
		}
	}
	return errors.Join(faults...)
}

func longestCell(row string) (words int) {
	// An escaped bar is text, and does not end its cell.
	row = strings.ReplaceAll(row, `\|`, "_")
	for cell := range strings.SplitSeq(row, "|") {
		words = max(words, countWords(cell))
	}
	return words
}
