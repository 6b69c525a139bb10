package clickhouse

import (
	"bytes"
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/failure"
)

// reasons has the codes that concern one row.
var reasons = map[int]string{
	6: "a text cannot be read as its type", 25: "a text has a wrong escape", 26: "a value is no text", 27: "a value does not fit its column",
	38: "a value is no date", 41: "a value is no time", 69: "a value is out of range", 72: "a value is no number", 117: "a value does not fit its column",
	130: "a value is no array", 131: "a text is too long", 153: "an expression of the table divides by zero", 190: "the arrays of a nested column differ in length",
	321: "a value is out of range", 349: "a value is null", 376: "a value is no UUID", 395: "an expression of the table throws", 407: "a decimal overflows",
	467: "a value is no boolean", 469: "it violates a constraint", 675: "a value is no IPv4 address", 676: "a value is no IPv6 address", 691: "a value is not in its enum",
}

// crowded are the codes that fewer rows may avoid: memory, time, and parts or partitions.
var crowded = []int{159, 241, 252}

// passing are the codes that concern the server: its definitions, rights, network, replicas, room and load.
var passing = []int{
	3, 16, 32, 33, 44, 47, 48, 60, 62, 74, 75, 76, 81, 115, 164, 173, 192, 193, 194, 195, 201, 202, 203, 209, 210, 216, 225, 236, 242, 243, 244, 254, 279, 285, 286,
	289, 290, 291, 319, 341, 394, 425, 439, 452, 473, 497, 499, 500, 516, 574, 667, 745, 774, 999, 1000, 1001,
}

var (
	// An exception that comes after the status stands in the body.
	coded = regexp.MustCompile(`Code: (\d{1,6})\. DB::`)
	named = regexp.MustCompile(`\(([A-Z][A-Z0-9_]{2,60})\)(?: \(version [^\n]*\))?\s*$`)
)

// exception is a refusal of the server. Its text, which repeats values, is not kept.
type exception struct {
	code int
	name string
	// ofView tells that a materialized view has failed. The table may then have the rows all the same.
	ofView bool
}

// exceptionOf returns nil for a success. An answer without a code is that of something in front of the server.
func exceptionOf(answer *http.Response, body []byte) error {
	code, _ := strconv.Atoi(answer.Header.Get("X-ClickHouse-Exception-Code"))
	if found := coded.FindSubmatch(body); code == 0 && found != nil && (answer.StatusCode != http.StatusOK || body[0] != '[') {
		code, _ = strconv.Atoi(string(found[1]))
	}
	switch {
	case code != 0:
		e := &exception{code: code, ofView: bytes.Contains(body, []byte("while pushing to view"))}
		if found := named.FindSubmatch(body); found != nil {
			e.name = string(found[1])
		}
		return e
	case answer.StatusCode == http.StatusRequestEntityTooLarge:
		return &failure.MessageTooLarge{}
	case answer.StatusCode != http.StatusOK:
		return &failure.UnwantedStatus{Status: strings.TrimSpace(strconv.Itoa(answer.StatusCode) + " " + http.StatusText(answer.StatusCode))}
	}
	return nil
}

func (e *exception) Error() string { return "the server answers with " + e.label() }

func (e *exception) label() string {
	return strings.TrimSpace("code " + strconv.Itoa(e.code) + " " + e.name)
}

func (e *exception) passes() bool {
	return slices.Contains(passing, e.code) || slices.Contains(crowded, e.code)
}

func (e *exception) reason() string {
	text := cmp.Or(reasons[e.code], "the server refuses its values and takes others")
	if e.ofView {
		text = "a materialized view refuses it, though the table may have it"
	}
	return text + " (" + e.label() + ")"
}
