package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// providers are the Debian packages that are not named like their program.
var providers = map[string]string{
	"initdb": "postgresql", "postgres": "postgresql", "mariadb-install-db": "mariadb-server", "mariadbd": "mariadb-server",
	"mosquitto_passwd": "mosquitto", "flatc": "flatbuffers-compiler", "node": "nodejs", "dpkg-deb": "dpkg",
}

var (
	logged  = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: (.*)$`)
	missing = regexp.MustCompile(`^(\S+) is not installed$`)
	// cause is the failed assertion of testify or the failed line of a script.
	cause = regexp.MustCompile(`(?m)^\s+(Error Trace:.*(\n +\t.*){0,15}|FAIL: .*)`)
)

// event is a line of go test -json. Test is empty when it is about a whole package.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

// report is the writer for the output of go test -json.
type report struct {
	out io.Writer
	// verbose shows the output of tests that pass, such as measurements.
	verbose bool
	// partial is a line whose end has not come yet.
	partial []byte
	// said is the output of what still runs, by package and test.
	said map[string]map[string][]byte
	// counts are the tests by their result; skipped has the package of each skipped test, by the reason.
	counts  map[string]int
	skipped map[string][]string
	failed  []string
	// unrun are the whole tests that were skipped for another reason than the machine.
	unrun           []string
	packages, tests []event
}

func newReport(out io.Writer) *report {
	return &report{out: out, said: map[string]map[string][]byte{}, counts: map[string]int{}, skipped: map[string][]string{}}
}

func (r *report) Write(text []byte) (int, error) {
	lines := bytes.Split(append(r.partial, text...), []byte("\n"))
	r.partial = lines[len(lines)-1]
	for _, line := range lines[:len(lines)-1] {
		var e event
		if json.Unmarshal(line, &e) != nil {
			e = event{Action: "build-output", Output: string(line) + "\n"}
		}
		r.take(e)
	}
	return len(text), nil
}

func (r *report) take(e event) {
	e.Package = strings.TrimPrefix(e.Package, "nervix/")
	if r.said[e.Package] == nil {
		r.said[e.Package] = map[string][]byte{}
	}
	said := r.said[e.Package]
	switch {
	case e.Action == "build-output":
		fmt.Fprint(r.out, e.Output)
	case e.Action == "output" && !strings.HasPrefix(e.Output, "=== "):
		said[e.Test] = append(said[e.Test], e.Output...)
	case e.Action != "pass" && e.Action != "fail" && e.Action != "skip":
	case e.Test != "":
		r.endTest(e, string(said[e.Test]))
		delete(said, e.Test)
	case e.Action == "pass":
		r.packages = append(r.packages, e)
		fmt.Fprintf(r.out, "ok    %-50s %6.1fs\n", e.Package, e.Elapsed)
	case e.Action == "fail":
		r.packages, r.failed = append(r.packages, e), append(r.failed, e.Package)
		// A panic or a timeout leaves tests without a result, and its trace is in their output.
		for _, test := range slices.Backward(slices.Sorted(maps.Keys(said))) {
			fmt.Fprintf(r.out, "%s", said[test])
		}
	}
}

func (r *report) endTest(e event, said string) {
	r.counts[e.Action]++
	whole := !strings.Contains(e.Test, "/")
	if whole {
		r.tests = append(r.tests, e)
	}
	switch e.Action {
	case "pass":
		if r.verbose {
			fmt.Fprint(r.out, said)
		}
	case "fail":
		// The logs of servers bury the cause, so the summary repeats it.
		r.failed = append(r.failed, strings.TrimSpace(e.Package+" "+e.Test+"\n"+cause.FindString(said)))
		fmt.Fprint(r.out, said)
	case "skip":
		reason := "no reason is given"
		if found := logged.FindAllStringSubmatch(said, -1); found != nil {
			reason = found[len(found)-1][1]
		}
		if whole && !strings.HasPrefix(reason, "this machine") {
			r.unrun = append(r.unrun, e.Package+" "+e.Test)
		}
		if found := missing.FindStringSubmatch(reason); found != nil {
			reason += ": apt-get install " + cmp.Or(providers[found[1]], found[1])
		}
		r.skipped[reason] = append(r.skipped[reason], e.Package)
	}
}

func (r *report) slowest(kind string, ended []event) {
	slices.SortStableFunc(ended, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	fmt.Fprintf(r.out, "\nThe slowest %s:\n", kind)
	for _, e := range ended[:min(10, len(ended))] {
		fmt.Fprintf(r.out, "      %-50s %6.1fs\n", e.Package+" "+e.Test, e.Elapsed)
	}
}

func (r *report) sumUp() {
	r.slowest("tests", r.tests)
	r.slowest("packages", r.packages)
	fmt.Fprintf(r.out, "\n%d packages: %d tests passed, %d failed, %d skipped\n", len(r.packages), r.counts["pass"], r.counts["fail"], r.counts["skip"])
	for _, reason := range slices.Sorted(maps.Keys(r.skipped)) {
		packages := slices.Compact(slices.Sorted(slices.Values(r.skipped[reason])))
		fmt.Fprintf(r.out, "skipped %d in %s: %s\n", len(r.skipped[reason]), strings.Join(packages, ", "), reason)
	}
	for _, name := range r.failed {
		fmt.Fprintln(r.out, "FAILED", name)
	}
}
