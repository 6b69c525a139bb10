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

// crowded are the codes that fewer rows may avoid: time and memory.
var crowded = []int{159, 241}

// passing are the codes that can only concern the server: its definitions, rights, network, replicas, room and load.
var passing = []int{
	16, 44, 47, 60, 74, 75, 76, 81, 115, 164, 173, 192, 193, 194, 195, 201, 202, 203, 209, 210, 216, 225, 236, 242, 243, 244, 252, 254, 279, 285, 286,
	289, 291, 319, 341, 394, 425, 439, 452, 473, 497, 499, 500, 516, 574, 667, 745, 774, 999,
}

// ambiguous are the codes that mostly concern the server, but that a value can cause too: an early end of data, and general errors.
var ambiguous = []int{3, 32, 33, 48, 62, 290, 1000, 1001}

var (
	// An exception that comes after the status stands in the body.
	coded = regexp.MustCompile(`Code: (\d{1,6})\. DB::`)
	named = regexp.MustCompile(`\(([A-Z][A-Z0-9_]{2,60})\)(?: \(version [^\n]*\))?\s*$`)
	// pushing is the end of the text about a view. Elsewhere these words may be a value.
	pushing    = regexp.MustCompile(": while pushing to view (\\w+|`[^`]+`)\\.(\\w+|`[^`]+`)( \\([0-9a-f-]+\\))?\\. $")
	executing  = regexp.MustCompile(`: while executing 'FUNCTION (\w+)`)
	conversion = regexp.MustCompile(`^(to[A-Z]|_?CAST|accurateCast)`)
	ownMemory  = regexp.MustCompile(`Query memory limit|Memory limit \(for query\)`)
)

// exception is a refusal of the server. Its text, which repeats values, is not kept.
type exception struct {
	code int
	// function is the one that has failed in an expression of the table or a view, if any.
	name, function string
	// ofView tells that a materialized view has failed, and kept that the table may have the rows all the same.
	ofView, kept bool
	// scattered tells that the rows have too many partitions. Too many parts have the same code.
	scattered bool
	// doubtful tells that the code counts as the server's at first, and as unknown once the same rows keep getting it.
	doubtful bool
}

// exceptionOf returns nil for a success. An answer without a code is that of something in front of the server.
func exceptionOf(answer *http.Response, body []byte) error {
	code, _ := strconv.Atoi(answer.Header.Get("X-ClickHouse-Exception-Code"))
	if found := coded.FindSubmatch(body); code == 0 && found != nil && (answer.StatusCode != http.StatusOK || body[0] != '[') {
		code, _ = strconv.Atoi(string(found[1]))
	}
	switch {
	case code != 0:
		e := &exception{code: code, scattered: code == 252 && bytes.Contains(body, []byte("Too many partitions"))}
		if at := named.FindSubmatchIndex(body); at != nil {
			e.name, e.ofView = string(body[at[2]:at[3]]), pushing.Match(body[:at[0]])
		}
		if found := executing.FindSubmatch(body); found != nil {
			e.function = string(found[1])
		}
		e.doubtful = slices.Contains(ambiguous, code) && e.fault() == "" || code == 241 && ownMemory.Match(body)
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
	return e.kept || slices.Contains(passing, e.code) || slices.Contains(crowded, e.code) && !e.doubtful
}

// fault returns what is wrong with a row; empty if the exception does not tell that one is at fault.
func (e *exception) fault() string {
	if e.code == 32 && conversion.MatchString(e.function) {
		return "an expression of the table reads an empty text as a number"
	}
	return reasons[e.code]
}

// ofValues reports whether the values of the rows have caused it, so that no repetition helps. A dictionary may just be away.
func (e *exception) ofValues() bool {
	computed := e.function != "" && !strings.HasPrefix(e.function, "dict") && !slices.Contains(crowded, e.code)
	return e.fault() != "" || e.scattered || computed && !slices.Contains(passing, e.code)
}

func (e *exception) reason() string {
	text := cmp.Or(e.fault(), "the server refuses its values and takes others")
	if e.ofView {
		text = "a materialized view refuses it, though the table may have it"
	}
	return text + " (" + e.label() + ")"
}
