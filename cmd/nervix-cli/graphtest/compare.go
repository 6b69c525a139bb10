package graphtest

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json/jsontext"
)

// tolerance is the relative difference up to which two floats are equal: the last digits of a sum depend on its order.
const tolerance = 1e-9

// mostShown bounds the rows of each kind in a difference, and mostPaired the rows that are compared with each other one.
const (
	mostShown  = 10
	mostPaired = 2000
)

// row is a record for comparing.
type row struct {
	text string
	// values are the JSON texts of the fields that are not null. A record that is no object has one without a name.
	values map[string]string
	key    string
}

func newRow(record []byte, ignore []string) row {
	r := row{text: string(record), values: map[string]string{}}
	if value := jsontext.Value(record); value.Kind() != '{' || !value.IsValid() {
		r.values[""] = canonical(bytes.TrimRight(record, "\n"))
	} else {
		decoder := jsontext.NewDecoder(bytes.NewReader(record))
		for _, _ = decoder.ReadToken(); decoder.PeekKind() == '"'; {
			token, _ := decoder.ReadToken()
			name := token.String()
			if value, _ := decoder.ReadValue(); value.Kind() != 'n' && !slices.Contains(ignore, name) {
				r.values[name] = canonical(value)
			}
		}
	}
	r.key = fmt.Sprintf("%q", r.values)
	return r
}

// canonical returns one spelling of a JSON value, and other text as it is.
func canonical(text []byte) string {
	value := jsontext.Value(text).Clone()
	if value.Canonicalize(jsontext.CanonicalizeRawInts(false)) != nil {
		return string(text)
	}
	return string(value)
}

// differing lists the fields in which two rows differ.
func differing(a, b row) (names []string) {
	all := maps.Clone(a.values)
	maps.Copy(all, b.values)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if !alike(a.values[name], b.values[name]) {
			names = append(names, name)
		}
	}
	return names
}

func alike(a, b string) bool {
	if a == b || !strings.ContainsAny(a+b, ".e") {
		return a == b
	}
	x, err := strconv.ParseFloat(a, 64)
	y, other := strconv.ParseFloat(b, 64)
	return err == nil && other == nil && math.Abs(x-y) <= tolerance*max(math.Abs(x), math.Abs(y))
}

// without returns the rows that have no partner among others.
func without(all, others []row) (left []row) {
	count := map[string]int{}
	for _, r := range others {
		count[r.key]++
	}
	for _, r := range all {
		if count[r.key]--; count[r.key] < 0 {
			left = append(left, r)
		}
	}
	return left
}

// difference describes how the rows that came differ from the wanted ones; nil when they do not.
func difference(want, got []row, ordered bool) (lines []string) {
	missing, extra := without(want, got), without(got, want)
	if len(missing) <= mostPaired && len(extra) <= mostPaired {
		missing = slices.DeleteFunc(missing, func(wanted row) bool {
			at := slices.IndexFunc(extra, func(r row) bool { return len(differing(wanted, r)) == 0 })
			if at >= 0 {
				extra = slices.Delete(extra, at, at+1)
			}
			return at >= 0
		})
	}
	if len(missing)+len(extra) == 0 {
		for i := 0; ordered && i < len(want); i++ {
			if len(differing(want[i], got[i])) > 0 {
				return []string{fmt.Sprintf("the rows came in another order, from row %d on", i+1), "- " + want[i].text, "+ " + got[i].text}
			}
		}
		return nil
	}
	lines = []string{fmt.Sprintf("%d row(s) wanted, %d came (- missing, + not wanted)", len(want), len(got))}
	for _, wanted := range missing[:min(len(missing), mostShown)] {
		lines = append(lines, "- "+wanted.text)
		if at, names := nearest(wanted, extra); at >= 0 {
			lines = append(lines, "+ "+extra[at].text)
			for _, name := range names {
				lines = append(lines, fmt.Sprintf("    %s: wanted %s, came %s", name, cmp.Or(wanted.values[name], "null"), cmp.Or(extra[at].values[name], "null")))
			}
			extra = slices.Delete(extra, at, at+1)
		}
	}
	for _, r := range extra[:min(len(extra), mostShown)] {
		lines = append(lines, "+ "+r.text)
	}
	if more := max(0, len(missing)-mostShown) + max(0, len(extra)-mostShown); more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	return lines
}

// nearest finds the row that was probably meant: it agrees in at least half of the fields.
func nearest(wanted row, among []row) (at int, names []string) {
	at = -1
	for i, r := range among[:min(len(among), mostPaired)] {
		if other := differing(wanted, r); 2*len(other) <= max(len(wanted.values), len(r.values)) && (at < 0 || len(other) < len(names)) {
			at, names = i, other
		}
	}
	return at, names
}
