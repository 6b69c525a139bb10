package operation

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/gen/record"
	"nervix/gen/spec"
)

const small = `framing: 1
carries: [log]
crews: [{name: w, workers: 1}]
budgets: [{name: b, kib: 17, reserve_kib: 1}]
classes: [{name: c, connections: 2, crew: w, limit_kib: 8}]
quotas: [{name: q, class: c, streams: 1, admitted: 16, budget: b}]
defaults: {deadline: 10s, progress: 500ms}
operations:
  - {name: ask, doc: Asks., form: request, quota: q, limit_kib: 4, records: [A, B]}
  - {name: fetch, doc: Fetches., form: download, quota: q, limit_kib: 1, live_target: true, records: [A]}
`

// edited renders the small spec after one replacement in it and in the fingerprints of its records.
func edited(t *testing.T, from, to string) (string, error) {
	t.Helper()
	return editedAfter(t, release{}, from, to)
}

func editedAfter(t *testing.T, released release, from, to string) (string, error) {
	t.Helper()
	edit := func(text string) string { return strings.Replace(text, from, to, 1) }
	file, err := spec.Parse[contract]("o.yaml", []byte(edit(small)))
	require.NoError(t, err)
	text, err := render(file, map[string]record.Outline{
		messages: {Fingerprint: edit("message shapes"), Structs: []string{"A", "B"}},
		"log":    {Fingerprint: edit("log shapes")},
	}, len(edit("the release")), released)
	return string(text), err
}

func TestOperationsAreTypedAndHaveDefaults(t *testing.T) {
	text, err := edited(t, "", "")
	require.NoError(t, err)
	require.Contains(t, text, `var Ask = &Request[*message.A, *message.B]{
	Operation: Operation{Name: "ask", Quota: QuotaQ, Deadline: 10 * time.Second, Limit: 4 << 10},
	Request:   message.DecodeA,
	Answer:    message.DecodeB,
}`)
	require.Contains(t, text, "Progress: 500 * time.Millisecond, Limit: 1 << 10, LiveTarget: true}")
}

func TestFingerprintCoversOperationsAndShapes(t *testing.T) {
	fingerprint := func(from, to string) string {
		text, err := edited(t, from, to)
		require.NoError(t, err)
		return regexp.MustCompile(`[0-9a-f]{64}`).FindString(text)
	}
	base := fingerprint("", "")
	require.NotEqual(t, base, fingerprint("the release", "the next release"))
	require.Equal(t, base, fingerprint("Asks.", "Inquires."))
	for from, to := range map[string]string{
		"name: ask": "name: beg", "form: request": "form: delivery", "[A, B]": "[B, A]", "limit_kib: 4": "limit_kib: 3",
		"10s": "9s", "framing: 1": "framing: 2", "message shapes": "other", "log shapes": "other", "  - {name: fetch": "#",
	} {
		require.NotEqual(t, base, fingerprint(from, to), from)
	}
}

func TestCapacitiesMustFitTogether(t *testing.T) {
	for _, test := range []struct{ from, to, want string }{
		{"limit_kib: 4", "limit_kib: 5", `o.yaml:9:.*"ask" needs a budget that holds two messages`},
		{"limit_kib: 4", "limit_kib: 9", "within that of its class"},
		{"admitted: 16", "admitted: 15", "the streams of eight peers"},
		{"name: fetch", "name: ask", "a new snake_case name"},
		{"[A, B]", "[A]", "the records of its form"},
		{"[A, B]", "[A, C]", "the records of its form"},
		{"form: request", "form: letter", "needs a form"},
		{"form: request", "form: request, progress: 1s", "exactly if it streams"},
		{"budget: b", "budget: x", "a declared budget"},
		{"[log]", "[x]", "no record package"},
	} {
		_, err := edited(t, test.from, test.to)
		require.Error(t, err, test.to)
		require.Regexp(t, test.want, err.Error())
	}
}

func TestContractOfAReleaseOnlyGrows(t *testing.T) {
	file, err := spec.Parse[contract]("o.yaml", []byte(small))
	require.NoError(t, err)
	released := parseRelease("2.wire", strings.ReplaceAll(releaseText(2, "abc", file.Content), "\n", "\r\n"))

	for from, to := range map[string]string{
		"Asks.": "Inquires.", "10s": "9s", "message shapes": "grown",
		"  - {name: fetch": "  - {name: tell, doc: Tells., form: event, quota: q, limit_kib: 1, records: [B]}\n  - {name: fetch",
	} {
		text, err := editedAfter(t, released, from, to)
		require.NoError(t, err, to)
		require.Contains(t, text, `const Contract = "abc"`)
	}
	for _, test := range []struct{ from, to, want string }{
		{"name: ask", "name: beg", "operation ask request"},
		{"[A, B]", "[B, A]", "operation ask request"},
		{"limit_kib: 4", "limit_kib: 3", "operation ask request"},
		{"  - {name: fetch", "#", "operation fetch download"},
		{"framing: 1", "framing: 2", "framing 1"},
		{"connections: 2", "connections: 1", "class c"},
	} {
		_, err := editedAfter(t, released, test.from, test.to)
		require.ErrorContains(t, err, `2.wire has "`+test.want, test.to)
	}
}

// TestCapacitiesMustFitTogether holds every operation to these.
func TestPayloadLimitsOfTheClasses(t *testing.T) {
	text, err := os.ReadFile("../../spec/wire/interconnect/operation.yaml")
	require.NoError(t, err)
	file, err := spec.Parse[contract]("operation.yaml", text)
	require.NoError(t, err)
	kib := map[string]int{}
	for _, c := range file.Content.Classes {
		kib[c.Name] = c.Limit
	}
	require.Equal(t, map[string]int{"management": 1 << 10, "commands": 8 << 10, "replication": 8 << 10, "relay": 32 << 10, "bulk": 8 << 10, "state": 9 << 10}, kib)
}
