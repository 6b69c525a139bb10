package graphtest

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/replay"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/grammar/quantity"
	"nervix/runtime/batch"
	"nervix/runtime/clock"
	"nervix/runtime/codec"
	"nervix/runtime/codec/file"
	"nervix/runtime/codec/format"
	"nervix/runtime/codec/json"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
	"nervix/runtime/report"
)

// start is the time at which a test begins that tells none: 2000-01-01T00:00:00Z.
const start = 946684800 * int64(time.Second)

// Result is that of one test.
type Result struct {
	File, Name string
	Took       time.Duration
	// Differences are empty when the test has passed.
	Differences []string
	// Err tells why the test could not run.
	Err error
}

// Passed reports whether the test ran and got what it wanted.
func (r *Result) Passed() bool { return r.Err == nil && len(r.Differences) == 0 }

// run is one test under way.
type run struct {
	*Suite
	test   *Test
	plan   *replay.Plan
	replay *offline.Replay
	// outputs are those that the test compares, by the names that it uses.
	outputs     map[string]*output
	failures    []replay.Failure
	differences []string
	// given holds the keys of metadata that a source has taken.
	given map[*yaml.Node]bool
}

// output collects what has left a relay or an emitter since it was last compared.
type output struct {
	label string
	// codec and schema are nil unless the records are JSON with known fields.
	codec  *revision.Codec
	schema *revision.Schema
	binary bool
	came   [][]byte
}

// Run runs one test of the suite.
func (s *Suite) Run(ctx context.Context, graph *replay.Graph, test *Test) Result {
	began := time.Now()
	r := &run{Suite: s, test: test, outputs: map[string]*output{}, given: map[*yaml.Node]bool{}}
	err := r.run(ctx, graph)
	if usage, is := errors.AsType[*failure.UsageError](err); is {
		err = s.invalid(0, "'%s': %s", test.Name, strings.NewReplacer("--in NAME=FILE", "in: {NAME: […]}", "--out NAME=FILE", "out: {NAME: […]}").Replace(usage.Reason))
	}
	return Result{File: s.Path, Name: test.Name, Took: time.Since(began), Differences: r.differences, Err: err}
}

func (r *run) run(ctx context.Context, graph *replay.Graph) (err error) {
	steps := slices.Concat([]Step{{In: r.test.In}}, r.test.Steps)
	selection := replay.Selection{Time: r.test.Time, Node: r.test.Node}
	for i := range steps {
		for _, in := range named(&steps[i].In) {
			selection.Inputs = append(selection.Inputs, in.name)
		}
	}
	if r.plan, err = graph.Plan(selection); err != nil {
		return err
	}
	config, err := r.watch(append(steps, Step{Out: r.test.Out}))
	if err != nil {
		return err
	}
	if r.replay, err = offline.NewReplay(ctx, r.plan.Revision, config); err != nil {
		return err
	}
	defer r.replay.Close()
	for i := range steps {
		if err := r.step(ctx, &steps[i]); err != nil {
			return err
		}
	}
	if _, err := r.replay.Finish(ctx); err != nil {
		return err
	}
	if err := r.unusedMetadata(steps); err != nil {
		return err
	}
	err = r.compare(&r.test.Out)
	r.compareFailures()
	return err
}

// watch returns the configuration that collects all outputs which steps compare.
func (r *run) watch(steps []Step) (offline.Config, error) {
	config := offline.Config{
		Content: r.plan.Content, Secrets: r.plan.Secrets, Guests: r.plan.Guests, Start: start,
		Report: func(event report.Event) {
			if event.Kind != report.Caution {
				r.failures = append(r.failures, replay.FailureOf(event))
			}
		},
		Relays: map[string]func(*batch.Batch) error{}, Emitters: map[string]func([]connector.Message) error{}, Askers: r.plan.Askers(),
	}
	byLabel := map[string]*output{}
	for i := range steps {
		for _, wanted := range named(&steps[i].Out) {
			exit, err := r.plan.Exit(wanted.name)
			if err != nil {
				return config, err
			}
			if byLabel[exit.Label()] == nil {
				if byLabel[exit.Label()], err = r.collect(exit, &config); err != nil {
					return config, err
				}
			}
			r.outputs[wanted.name] = byLabel[exit.Label()]
		}
	}
	return config, nil
}

func (r *run) collect(exit replay.Exit, config *offline.Config) (*output, error) {
	out := &output{label: exit.Label()}
	if exit.Table == nil {
		if wire, is := exit.Codec.Wire.(*revision.FieldWire); is && wire.Format == revision.FieldFormatJson {
			out.codec, out.schema = exit.Codec, &r.plan.Revision.Schemas[exit.Codec.Schema]
		}
		out.binary = !format.Textual(exit.Codec)
		config.Emitters[exit.Name] = func(messages []connector.Message) error {
			for _, message := range messages {
				out.came = append(out.came, out.shown(message.Payload))
			}
			return nil
		}
		return out, nil
	}
	out.codec, out.schema = exit.Table.Codec(true), exit.Table.Schema
	encoder, err := json.NewEncoder(out.codec, out.schema)
	config.Relays[exit.Name] = func(b *batch.Batch) error {
		text, ends, failed := encoder.Encode(b.Columns, b.Rows, nil)
		for _, row := range failed {
			r.failures = append(r.failures, replay.Failure{In: out.label, Rows: 1, Projection: failure.Project(row.Err)[0]})
		}
		from := int32(0)
		for _, end := range ends {
			if end > from {
				out.came, from = append(out.came, slices.Clone(text[from:end])), end
			}
		}
		return nil
	}
	return out, err
}

// shown returns a copy of a payload that people can read.
func (o *output) shown(payload []byte) []byte {
	if o.binary {
		return base64.StdEncoding.AppendEncode([]byte("!!binary "), payload)
	}
	return slices.Clone(payload)
}

func (r *run) step(ctx context.Context, step *Step) error {
	timed, err := r.pass(ctx, step)
	if err != nil {
		return err
	}
	var feeds []offline.Feed
	for _, in := range named(&step.In) {
		if answers := r.plan.Answers(in.name); answers != nil {
			if err := r.readAnswers(ctx, answers, in.Node); err != nil {
				return err
			}
		}
		for _, entry := range r.plan.Entries(in.name) {
			if timed {
				entry.Time = nil // the step says when they arrive
			}
			cut, where, end, err := r.cut(ctx, &entry, in.Node)
			if err != nil {
				return err
			}
			defer end()
			feed := entry.Feed(cut, func(err error) {
				r.failures = append(r.failures, replay.Failure{In: where, Rows: 1, Projection: failure.Project(err)[0]})
			})
			if feed, err = r.withMetadata(feed, step, &entry); err != nil {
				return err
			}
			feeds = append(feeds, r.withHeaders(feed, step))
		}
	}
	if len(feeds) > 0 {
		if err := r.replay.Play(ctx, feeds); err != nil {
			return err
		}
	}
	return r.compare(&step.Out)
}

// withHeaders gives all records of a feed the headers of their step.
func (r *run) withHeaders(feed offline.Feed, step *Step) offline.Feed {
	given := step.Headers
	if given == nil {
		given = r.test.Headers
	}
	var list []connector.Header
	for _, name := range slices.Sorted(maps.Keys(given)) {
		list = append(list, connector.Header{Name: name, Value: given[name]})
	}
	next := feed.Next
	feed.Next = func() (connector.Payloads, bool, error) {
		payloads, idle, err := next()
		payloads.Headers = [][]connector.Header{list}
		return payloads, idle, err
	}
	return feed
}

// pass moves the clock as a step says, and reports whether it says anything.
func (r *run) pass(ctx context.Context, step *Step) (bool, error) {
	now, begun := r.replay.Now()
	if !begun {
		now = start
	}
	switch at, after := resolved(&step.At), resolved(&step.After); {
	case at.Kind != 0 && after.Kind != 0:
		return false, r.invalid(after.Line, "a step has at or after, not both")
	case at.Kind != 0:
		to, is := datafile.ParseInstant([]byte(at.Value))
		if !is {
			return false, r.invalid(at.Line, "at takes an instant, such as 2026-01-01T10:00:00Z; after takes a duration")
		}
		if begun && to < now {
			return false, r.invalid(at.Line, "the clock is at %s already, and never goes back", time.Unix(0, now).UTC().Format(time.RFC3339Nano))
		}
		return true, r.replay.Advance(ctx, to)
	case after.Kind != 0:
		span, err := quantity.Duration(after.Value)
		if err != nil {
			return false, r.invalid(after.Line, "after takes a duration, such as 30s")
		}
		return true, errors.Join(r.replay.Advance(ctx, now), r.replay.Advance(ctx, clock.Add(now, span.Nanoseconds)))
	}
	return false, nil
}

// cut returns the records of a list of rows, or of the file that a text names, and the name of their file.
func (r *run) cut(ctx context.Context, entry *replay.Entry, node *yaml.Node) (_ datafile.Cutter, where string, end func(), _ error) {
	if namesFile(node) {
		in, err := datafile.Open(ctx, r.beside(node.Value), strings.NewReader(""), "")
		if err != nil {
			return nil, "", nil, err
		}
		cut, _, err := r.plan.Cut(entry, in, replay.DefaultSample)
		if err != nil {
			in.Close()
		}
		return cut, in.Name, in.Close, err
	}
	cut, err := r.listed(node, entry.Fields())
	return cut, r.Path, func() {}, err
}

func (r *run) listed(node *yaml.Node, fields []revision.WireField) (datafile.Cutter, error) {
	records, err := r.payloads(node, fields)
	starts := make([]connector.Start, len(records))
	for i := range starts {
		starts[i].Lines = node.Content[i].Line - 1
	}
	return file.Records(records, starts), err
}

// readAnswers gives a lookup those of a list, or of the file that a text names.
func (r *run) readAnswers(ctx context.Context, answers *replay.Answers, node *yaml.Node) error {
	if namesFile(node) {
		in, err := datafile.Open(ctx, r.beside(node.Value), strings.NewReader(""), "")
		if err != nil {
			return err
		}
		defer in.Close()
		return answers.Read(in.Values(true))
	}
	cut, err := r.listed(node, nil)
	if err != nil {
		return err
	}
	return answers.Read(cut)
}

func namesFile(node *yaml.Node) bool { return node.Kind == yaml.ScalarNode && node.Tag != "!!null" }

func (r *run) payloads(node *yaml.Node, fields []revision.WireField) ([][]byte, error) {
	if node.Kind != yaml.SequenceNode && node.Tag != "!!null" {
		return nil, r.invalid(node.Line, "rows are a list, such as [{id: 1}]")
	}
	records, size := make([][]byte, len(node.Content)), 0
	for i, item := range node.Content {
		record, err := payload(item, fields)
		if size += len(record); err == nil && size > 4*maximumFile {
			err = errHuge
		}
		if err != nil {
			return nil, r.invalid(item.Line, "%s", err)
		}
		records[i] = record
	}
	return records, nil
}

func (r *run) compare(node *yaml.Node) error {
	for _, wanted := range named(node) {
		out := r.outputs[wanted.name]
		want, err := r.wanted(out, wanted.Node)
		if err != nil {
			return err
		}
		got := make([]row, len(out.came))
		for i, record := range out.came {
			got[i] = newRow(record, r.test.Ignore)
		}
		if lines := difference(want, got, r.test.Ordered); lines != nil {
			r.differences = append(r.differences, fmt.Sprintf("%s:%d: %s: %s", r.Path, wanted.Line, out.label, strings.Join(lines, "\n  ")))
		}
		out.came = nil
	}
	return nil
}

// wanted returns the rows of a list as the output would write them, so that 120 is 120.0 and every instant is UTC.
func (r *run) wanted(out *output, node *yaml.Node) (want []row, err error) {
	var fields []revision.WireField
	rewrite := func(record []byte) ([]byte, error) { return out.shown(record), nil }
	if out.codec != nil {
		if fields, rewrite, err = rewriter(out.codec, out.schema); err != nil {
			return nil, err
		}
	}
	records, err := r.payloads(node, fields)
	for i, record := range records {
		written, err := rewrite(record)
		if located, is := errors.AsType[*failure.InPayload](err); is {
			err = located.Unwrap()
		}
		if err != nil {
			return nil, r.invalid(node.Content[i].Line, "%s cannot give this row: %s", out.label, err)
		}
		want = append(want, newRow(written, r.test.Ignore))
	}
	return want, err
}

// rewriter decodes and encodes records that may lack any field, but have no unknown one.
func rewriter(of *revision.Codec, schema *revision.Schema) ([]revision.WireField, func([]byte) ([]byte, error), error) {
	of, schema = of.Clone(), schema.Clone()
	wire := of.Wire.(*revision.FieldWire)
	wire.Strict = true
	for i := range wire.Fields {
		wire.Fields[i].Optional, schema.Fields[i].Nullable = true, true
	}
	var decoder codec.Decoder
	decoder, err := json.NewDecoder(of, schema)
	encoder, other := json.NewEncoder(of, schema)
	return wire.Fields, func(record []byte) ([]byte, error) {
		if err := decoder.Append(record); err != nil {
			return nil, err
		}
		columns, rows := decoder.Finish()
		text, _, _ := encoder.Encode(columns, rows, nil)
		return text, nil
	}, errors.Join(err, other)
}

// compareFailures holds the failures against the codes of errors. A code may also be that of a cause.
func (r *run) compareFailures() {
	wanted, unexpected := slices.Clone(r.test.Errors), 0
	for _, f := range r.failures {
		innermost, text := f.Projection, f.Message
		codes := []failure.Code{f.Code}
		for len(innermost.Causes) > 0 {
			innermost = innermost.Causes[0]
			codes, text = append(codes, innermost.Code), text+": "+innermost.Message
		}
		if at := slices.IndexFunc(wanted, func(code string) bool { return slices.Contains(codes, failure.Code(code)) }); at >= 0 {
			wanted = slices.Delete(wanted, at, at+1)
		} else if unexpected++; unexpected <= mostShown {
			r.differences = append(r.differences, fmt.Sprintf("a failure that errors does not list: %s: %s: %s", innermost.Code, f.In, text))
		}
	}
	if unexpected > mostShown {
		r.differences = append(r.differences, fmt.Sprintf("and %d more failures", unexpected-mostShown))
	}
	for _, code := range wanted {
		r.differences = append(r.differences, "errors lists a failure that did not come: "+code)
	}
}
