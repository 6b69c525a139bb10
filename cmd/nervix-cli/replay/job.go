package replay

import (
	"context"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/batch"
	"nervix/runtime/codec/format"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
	"nervix/runtime/report"
)

// Job is one run of a graph on files.
type Job struct {
	Inputs  []Input
	Outputs []Output
	// Standard is where the outputs without a file go.
	Standard io.Writer
	// Format is that of the outputs; empty goes by their names.
	Format datafile.Format
	// Time is that of Selection, and Start that of offline.Config.
	Time  string
	Start int64
	// Sample is the number of records from which the columns of a table are inferred.
	Sample int
	// Threads is the number that read and write. More than one need inputs that are regular files.
	Threads int
	// LeakSensitive writes sensitive fields of relays. Formulas is that of datafile.Table.
	LeakSensitive, Formulas bool
	// Failed gets each record or row that no policy takes.
	Failed func(Failure)
	// Held is the most failures of an input that wait until it is known whether they are Repeated.
	Held int
	// Advised tells after a run that a remark has named a remedy for its failures.
	Advised bool
	// Remark gets what people should know about the result.
	Remark func(string)
}

// Input is an open file for an endpoint, an ingestor, a relay or a lookup.
type Input struct {
	Name string
	*datafile.Input
	// Again opens the file once more, for a further ingestor of an endpoint.
	Again func() (*datafile.Input, error)
}

// Output names a relay or an emitter, and its file.
type Output struct{ Name, Path string }

// running is a job under way.
type running struct {
	*Job
	plan    *Plan
	config  offline.Config
	outputs []*datafile.Output
	// readers has one for each feed.
	readers []*reader
	// written counts the rows of a graph that ends with its first ones.
	written uint64
	// overflowed tells that the hint for an overflow has been printed.
	overflowed bool
	// ends release what the feeds hold.
	ends []func()
	// unwritten counts the rows of the ends that no output names, by their labels.
	unwritten map[string]*int
}

// Run runs a graph to the end of its inputs. Files appear only if it gets there.
func (j *Job) Run(ctx context.Context, graph *Graph) (err error) {
	r := &running{Job: j, unwritten: map[string]*int{}}
	selection := Selection{Time: j.Time}
	for _, in := range j.Inputs {
		selection.Inputs = append(selection.Inputs, in.Name)
	}
	if r.plan, err = graph.Plan(selection); err != nil {
		return err
	}
	r.plan.threads, r.plan.guesses = datafile.NewThreads(j.Threads), true
	r.config = offline.Config{
		Content: r.plan.Content, Secrets: r.plan.Secrets, Guests: r.plan.Guests, Start: j.Start, Report: r.tell,
		Relays: map[string]func(*batch.Batch) error{}, Emitters: map[string]func([]connector.Message) error{}, Askers: r.plan.Askers(),
	}
	defer func() {
		for _, s := range r.readers {
			s.settle(r.lastLine(s))
			j.Advised = s.conclude() || j.Advised
		}
		for _, out := range r.outputs {
			out.Abandon()
		}
		for _, end := range r.ends {
			end()
		}
	}()
	feeds, err := r.feeds(ctx)
	if err != nil {
		return err
	}
	if err := r.openOutputs(); err != nil {
		return err
	}
	replay, err := offline.NewReplay(ctx, r.plan.Revision, r.config)
	if err != nil {
		return err
	}
	defer replay.Close()
	for _, warning := range graph.tableWarnings(r.plan.Revision, replay) {
		j.Remark(strings.TrimSuffix(warning.Message+"; "+warning.Hint, "; "))
	}
	if err := replay.Play(ctx, feeds); err != nil {
		return err
	}
	left, err := replay.Finish(ctx)
	if err != nil {
		return err
	}
	if err := datafile.CloseAll(r.outputs); err != nil {
		return err
	}
	r.conclude(left, feeds)
	return nil
}

// Empty ends a job whose inputs have no record: its outputs become empty too.
func (j *Job) Empty() error {
	for _, output := range j.Outputs {
		out, err := datafile.Create(output.Path, j.Standard, j.Format)
		if err == nil {
			err = out.Close()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *running) feeds(ctx context.Context) (feeds []offline.Feed, err error) {
	for _, input := range r.Inputs {
		if answers := r.plan.Answers(input.Name); answers != nil {
			if err := answers.Read(input.Values(true)); err != nil {
				return nil, err
			}
		}
		for i, entry := range r.plan.Entries(input.Name) {
			in := input.Input
			if i > 0 {
				if in, err = input.Again(); err != nil {
					return nil, err
				}
			}
			cut, converted, err := r.plan.Cut(&entry, in, r.Sample)
			if err != nil {
				return nil, err
			}
			from := &reader{job: r, in: in, converted: converted, declared: !converted && !entry.added() && r.plan.graph.unnamed == ""}
			if from.declared && in.Formatted() && !in.Empty() {
				r.Remark(in.Name + ": " + datafile.OwnTimes)
			}
			r.readers = append(r.readers, from)
			if timing := r.plan.graph.timing; timing != nil {
				var end func()
				if cut, end, err = timing.apply(ctx, cut, r.Start, from); err != nil {
					return nil, err
				}
				r.ends = append(r.ends, end)
			}
			feed := entry.Feed(r.flushing(cut, from), from.refuse)
			feed.Decoded = func(rows int) { from.records += rows }
			feeds = append(feeds, feed)
		}
	}
	return feeds, nil
}

// enough reports whether a graph that ends with its first rows has written them.
func (r *running) enough() bool { return r.plan.graph.first > 0 && r.written >= r.plan.graph.first }

// lastLine returns that up to which the failures of a reader count.
func (r *running) lastLine(s *reader) int64 {
	if r.enough() {
		return s.written
	}
	return math.MaxInt64
}

// countFirst notes the rows of a graph that ends with its first ones.
func (r *running) countFirst(b *batch.Batch) error {
	r.written += uint64(b.Rows)
	for row := range b.Rows {
		feed, line := offline.Locate(b.Origins.At(row))
		r.readers[feed].written = line
	}
	return nil
}

// flushing hands on what is written and what has failed before each read, which may wait for long. It reads no more than is needed.
func (r *running) flushing(cut datafile.Cutter, from *reader) datafile.Cutter {
	return func() (datafile.Piece, error) {
		if r.enough() {
			return datafile.Piece{}, io.EOF
		}
		if from.settle(math.MaxInt64); !from.in.Regular() && !from.alike() {
			from.release(false)
		}
		for _, out := range r.outputs {
			if err := out.Flush(); err != nil {
				return datafile.Piece{}, err
			}
		}
		return cut()
	}
}

func (r *running) openOutputs() error {
	for _, output := range r.Outputs {
		exit, err := r.plan.Exit(output.Name)
		if err != nil {
			return err
		}
		out, err := datafile.Create(output.Path, r.Standard, r.Format)
		if err != nil {
			return err
		}
		if r.outputs = append(r.outputs, out); exit.Table != nil {
			err = r.writeRelay(exit, out)
		} else {
			err = r.writeEmitter(exit, out)
		}
		if err != nil {
			return err
		}
	}
	if r.plan.graph.first > 0 {
		r.config.Relays["result"] = both(r.config.Relays["result"], r.countFirst)
	}
	for _, end := range r.plan.Ends() {
		count := new(int)
		switch {
		case end.Table != nil && r.config.Relays[end.Name] == nil:
			r.config.Relays[end.Name] = func(b *batch.Batch) error { *count += b.Rows; return nil }
		case end.Table == nil && r.config.Emitters[end.Name] == nil:
			r.config.Emitters[end.Name] = func(messages []connector.Message) error { *count += len(messages); return nil }
		}
		r.unwritten[end.Label()] = count
	}
	return nil
}

func (r *running) writeRelay(exit Exit, out *datafile.Output) error {
	table := *exit.Table
	table.Formulas = r.Formulas
	table.Refused = func(err error) { r.Failed(Failure{In: out.Name, Rows: 1, Projection: failure.Project(err)[0]}) }
	take := func(b *batch.Batch) error { return out.Rows(b.Columns, b.Rows) }
	if !r.LeakSensitive && slices.ContainsFunc(table.Schema.Fields, func(f revision.Field) bool { return f.Sensitive }) {
		mask := columnar.NewMask(table.Schema)
		table.Schema, table.Fields = &revision.Schema{Fields: slices.Clone(table.Schema.Fields)}, slices.Clone(table.Fields)
		for i := range table.Fields {
			if field := &table.Schema.Fields[i]; field.Sensitive {
				field.Type, field.Document = datatype.Type{Kind: datatype.KindString}, false
				table.Fields[i] = datafile.WireOf(field.Name, &field.Type)
			}
		}
		take = func(b *batch.Batch) error { return out.Rows(mask.Record(b.Columns, b.Rows).Columns(), b.Rows) }
	}
	r.config.Relays[exit.Name] = both(r.config.Relays[exit.Name], take)
	return out.Begin(table, r.plan.threads)
}

func (r *running) writeEmitter(exit Exit, out *datafile.Output) error {
	if out.Format != datafile.JSON {
		return usage("emitter '%s' writes the records of its codec, and no %s; name its relay instead", exit.Name, out.Format)
	}
	textual := format.Textual(exit.Codec)
	r.config.Emitters[exit.Name] = both(r.config.Emitters[exit.Name], func(messages []connector.Message) error { return out.Messages(messages, textual) })
	return nil
}

// both calls two functions; the first may be nil.
func both[T any](first, second func(T) error) func(T) error {
	if first == nil {
		return second
	}
	return func(value T) error {
		if err := first(value); err != nil {
			return err
		}
		return second(value)
	}
}

// conclude tells of rows that are in no output.
func (r *running) conclude(left []offline.Leftover, feeds []offline.Feed) {
	for _, end := range r.plan.Ends() {
		if count := *r.unwritten[end.Label()]; count > 0 {
			r.Remark(fmt.Sprintf("%d row(s) reached %s, which no --out names", count, end.Label()))
		}
	}
	for _, node := range left {
		if node.Retained > 0 {
			why := "for windows that more rows would fill"
			if node.Node.Kind == revision.NodeKindWasmProcessor {
				why = "that its guest has kept through the last flush"
			}
			r.Remark(fmt.Sprintf("%s still holds %d row(s) %s", report.Name(node.Node), node.Retained, why))
		}
		if node.Missing > 0 && dropsMissing(r.plan.Revision, node.Node) {
			r.Remark(fmt.Sprintf("%s has dropped %d row(s) without a partner", report.Name(node.Node), node.Missing))
		}
		if node.Waiting > 0 {
			r.Remark(fmt.Sprintf("%s still holds %d row(s) that wait for materialized state", report.Name(node.Node), node.Waiting))
		}
	}
	if !slices.ContainsFunc(feeds, func(feed offline.Feed) bool { return feed.Time != nil }) && measuresTime(r.plan.Revision) {
		r.Remark("all records arrived at the same instant, because no field tells their time; --time FIELD names one")
	}
}

func dropsMissing(graph *revision.ExecutionRevision, step revision.Identity) bool {
	for i := range graph.Nodes {
		if plan, is := graph.Nodes[i].Plan.(*revision.Processor); is && graph.Nodes[i].Identity == step {
			switch join := plan.Operation.(type) {
			case *revision.Join:
				return !join.KeepsMissing && join.MissingRelay == nil
			case *revision.Lookup:
				return !join.KeepsMissing && join.MissingRelay == nil
			}
		}
	}
	return false
}

// measuresTime reports whether a graph has a node whose results depend on the time between records.
func measuresTime(graph *revision.ExecutionRevision) bool {
	for _, plan := range nodes[*revision.Processor](graph) {
		switch operation := plan.Operation.(type) {
		case *revision.Junction, *revision.Reingest, *revision.Lookup:
		case *revision.WindowProcessor:
			if operation.Width.Duration > 0 || operation.Emit != nil && operation.Emit.TTL > 0 {
				return true
			}
		case *revision.Join:
			if operation.Match != revision.JoinMatchLatest || operation.TTL > 0 {
				return true
			}
		case *revision.Deduplicator, *revision.Reorderer, *revision.Correlator, *revision.Generator, *revision.Guest, *revision.Inference:
			return true
		}
	}
	return false
}
