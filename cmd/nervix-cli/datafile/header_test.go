package datafile

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/generated/failure"
	"nervix/generated/revision"
)

var skippedLines = regexp.MustCompile(`its first (\d+) line\(s\) .*--skip`)

// Each line of a table is a record, the header, a failure, or named by a notice, unless the whole file is refused.
func TestNoLineOfATableVanishes(t *testing.T) {
	// Each line gets a word of its own at the @.
	starts := []string{"@", "@", "#@", "# @", "#@: x", `"@"`, `"@" x`, `"@`, `@"`}
	cells := []string{"1", "2.5", "2026-03-01", "name", "x", "<5", "", `"q"`, `"q" `}
	rapid.Check(t, func(r *rapid.T) {
		for range 20 {
			separator := rapid.SampledFrom([]string{",", ";", "\t", " "}).Draw(r, "separator")
			width := rapid.IntRange(0, 2).Draw(r, "width")
			lines := make([]string, rapid.IntRange(1, 6).Draw(r, "lines"))
			word := func(line int) string { return "w" + string(rune('a'+line)) + "w" }
			for i := range lines {
				start := strings.Replace(rapid.SampledFrom(starts).Draw(r, "start"), "@", word(i), 1)
				lines[i] = strings.Join(append([]string{start}, rapid.SliceOfN(rapid.SampledFrom(cells), max(width-1, 0), width).Draw(r, "cells")...), separator)
			}
			var told, kept string
			options := Options{Format: CSV, Notice: func(notice string) { told += notice + "\n" }}
			options.Header = rapid.SampledFrom([]*bool{nil, nil, new(true), new(false)}).Draw(r, "header")
			options.Skip = rapid.SampledFrom([]*int{nil, nil, new(0)}).Draw(r, "skip")
			in, err := options.Open(t.Context(), Standard, strings.NewReader(strings.Join(lines, "\n")+"\n"))
			require.NoError(r, err)
			table, err := in.openTable(nil)
			if err != nil {
				in.Close()
				require.ErrorIs(r, err, failure.ClassConfiguration)
				continue
			}
			var fields []revision.WireField
			for _, name := range table.names {
				fields, kept = append(fields, WireOf(name, &text)), kept+name
			}
			var failed []int
			cut, err := in.Objects(fields)
			for err == nil {
				var piece Piece
				piece, err = cut()
				kept += fmt.Sprintf("%s", piece.Records)
				for _, refusal := range piece.Refused {
					at, _ := errors.AsType[*failure.InPayload](refusal)
					failed = append(failed, at.Line-1)
				}
			}
			in.Close()
			require.ErrorIs(r, err, io.EOF)
			skipped := 0
			if found := skippedLines.FindStringSubmatch(told); found != nil {
				skipped, _ = strconv.Atoi(found[1])
			}
			for i := range lines {
				// A row that fails is named by its first line, and its quotes may hold further ones.
				inFailed := slices.ContainsFunc(failed, func(first int) bool { return first == i || first < i && strings.Count(lines[first], `"`)%2 == 1 })
				require.True(r, i < skipped || inFailed || strings.Contains(kept, word(i)), "line %d of %q\n%s", i+1, lines, told)
			}
		}
	})
}
