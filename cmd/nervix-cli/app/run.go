package app

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/replay"
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/check"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/grammar/quantity"
	"nervix/runtime/guest"
	"nervix/runtime/store/content"
)

const aboutReplay = `Run runs a graph on files, in this process. It connects to no server and no broker.

Records are replayed by their timestamps, and the clock jumps from one record to the next,
so an hour of data does not take an hour. At the end of the input, all time windows close.
Several inputs are merged in timestamp order. A server does not merge its sources, so a
correlator or materialized state can give other results there.

Without a graph, --where and --set describe one junction. --window makes it a window
processor, and --by or an aggregate alone gives the totals of the whole input. The schema is
inferred from the first records.

Files are JSON lines, CSV, TSV, Arrow or Parquet, by their names or their content. Access logs
of web servers and plain lines can be read. Files may be compressed: .gz, .zst, .xz and .lz4,
and .bz2 for reading. Without a file, standard input is read and standard output written.

The header, the separator, the encoding, the types and the time of a file are guessed. When a guess
could be wrong, a notice on standard error names the flag that corrects it.

Exit codes: 0 done; 1 some records failed, and the others are written; 2 the command line, the
graph or a file is unusable; 6 the graph needs a feature that is not implemented;
130 interrupted.`

const replayExamples = `  nervix-cli run --where 'amount > 100' --set 'item = upper(item)' < orders.jsonl
  nervix-cli run access.log.gz --where 'status >= 500' --window 1m --by host
  nervix-cli run orders.csv --by item --set 'total = sum(amount)' --order 'total DESC' --limit 5
  nervix-cli run orders.csv --order 'amount DESC' --limit 3
  nervix-cli run orders.csv --by 'floor(amount)' --having 'count(*) > 10'
  nervix-cli run orders.csv --window month --zone Europe/Berlin --set 'total = sum(amount)'
  nervix-cli run orders.csv --out orders.parquet
  nervix-cli run graph.nspl orders.jsonl --out large_orders
  nervix-cli run graph.nspl --in prices=prices.csv --in orders=- --out totals=totals.csv`

// running is one run of run.
type running struct {
	*application
	job                     replay.Job
	short                   replay.Short
	in, out                 []string
	reading                 reading
	outFormat               string
	start                   string
	window, step, lateness  string
	derive                  bool
	printSchema, printGraph bool
	// shown is the most failures that are printed; failed counts all, by their codes.
	shown, printed int
	failed         map[failure.Code]int
	options        datafile.Options
	inputs         []*datafile.Input
	// sampled counts the records from which a schema was inferred.
	sampled int
}

// shortFlags describe the graph of the short form.
var shortFlags = []string{"where", "set", "fields", "window", "step", "lateness", "by", "having", "order", "limit", "type", "print-schema", "print-graph"}

func (a *application) replayCommand() *cobra.Command {
	r := &running{application: a, failed: map[failure.Code]int{}}
	command := &cobra.Command{
		Use: "run [GRAPH.nspl...] [FILE...]", Short: "Run a graph on files, without a server", Long: aboutReplay, Example: replayExamples,
		RunE: func(c *cobra.Command, arguments []string) error {
			ctx, stop := a.Interruptible(c.Context())
			defer stop()
			err := r.run(ctx, arguments, c.Flags().Changed)
			if errors.Is(err, context.Canceled) {
				a.printer.Remark("interrupted; no file was written")
				return ended(output.ExitInterrupted)
			}
			return err
		},
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.StringArrayVar(&r.in, "in", nil, "NAME=FILE reads a file into an endpoint, an ingestor or a relay, or has the answers of a lookup; - is standard input. May be repeated.")
	flags.StringArrayVar(&r.out, "out", nil, "NAME=FILE writes a relay or an emitter to a file; either may be left out. May be repeated.")
	flags.StringVar(&r.reading.format, "in-format", "", "Format of the inputs: "+formats(datafile.Read)+".")
	flags.StringVar(&r.outFormat, "out-format", "", "Format of the outputs: "+formats(datafile.Written)+".")
	flags.StringVar(&r.job.Time, "time", "", "Field with the timestamp of a record. Without a graph, it may also be DATE,TIME or a field of --set. Default: the field of TIMESTAMP AT.")
	r.reading.declare(flags)
	flags.StringVar(&r.start, "start", "", "Time at which records without a timestamp arrive. Default: now.")
	flags.Var(&conjunction{joined: &r.short.Where}, "where", "Keeps the records for which this expression is true. May be repeated; all must be true.")
	flags.StringArrayVar(&r.short.Set, "set", nil, "Assignments, such as 'total = price * 2', or of aggregates, such as 'n = count(*)'. May be repeated.")
	flags.StringSliceVar(&r.short.Fields, "fields", nil, "Writes only these fields, in this order.")
	flags.StringVar(&r.window, "window", "", "Width of windows at full units of time, such as 1m; or day, week, month or year in the zone of --zone. Without --set they count records.")
	flags.StringVar(&r.step, "step", "", "Time from the start of one window to that of the next. Default: the width.")
	flags.StringVar(&r.lateness, "lateness", "1m", "How long a window stays open after its end for records that are out of order. Without this flag, no record of a regular file is late.")
	flags.StringSliceVar(&r.short.By, "by", nil, "Fields, fields of --set or expressions to group by, in every window or, without --window, over the whole input.")
	flags.Var(&conjunction{joined: &r.short.Having}, "having", "Keeps the groups, or the rows after --set, for which this expression is true, such as 'count(*) > 10'. May be repeated.")
	flags.StringVar(&r.short.Order, "order", "", "Sorts the rows, or those of each window, by output fields, such as 'count DESC, host'.")
	flags.Uint64Var(&r.short.Limit, "limit", 0, "Number of rows to keep. With --window it counts those of each window, and needs --order.")
	flags.IntVar(&r.job.Sample, "sample", replay.DefaultSample, "Records of each file from which the schema is inferred.")
	flags.BoolVar(&r.printSchema, "print-schema", false, "Prints the inferred schema as NSPL instead of running.")
	flags.BoolVar(&r.printGraph, "print-graph", false, "Prints the graph that the flags stand for instead of running.")
	flags.IntVar(&r.shown, "failures", 20, "Number of failed records to print. All failed records are counted.")
	flags.IntVar(&r.job.Threads, "threads", 0, "Threads that work on regular files; the output is the same with any number. Default: the cores, at most 8, for inputs from 16 MiB on.")
	flags.BoolVar(&r.job.LeakSensitive, "leak-sensitive", false, "Writes the sensitive fields of relays unmasked.")
	flags.BoolVar(&r.job.Formulas, "csv-formulas", false, "Writes strings such as =1+1 to CSV without the apostrophe that keeps spreadsheets from running them.")
	flags.BoolVar(&r.derive, "derive-quiesce", false, aboutDerive)
	flags.StringVar(&a.secrets, "secrets-dir", "", aboutSecrets)
	a.declareParameters(flags)
	return a.tellReplaced(command)
}

func formats(list []datafile.Format) string {
	return strings.ReplaceAll(strings.Trim(fmt.Sprint(list), "[]"), " ", ", ")
}

func misuse(format string, arguments ...any) error {
	return &failure.UsageError{Reason: fmt.Sprintf(format, arguments...)}
}

func (r *running) run(ctx context.Context, arguments []string, given func(flag string) bool) error {
	var graph *replay.Graph
	scripts := 0
	for scripts < len(arguments) && strings.EqualFold(filepath.Ext(arguments[scripts]), ".nspl") {
		scripts++
	}
	if scripts == 0 && len(r.parameters) > 0 {
		return misuse("--param needs a graph")
	}
	if scripts > 0 {
		if at := slices.IndexFunc(shortFlags, given); at >= 0 {
			return misuse("--%s describes a graph, and %s is one already", shortFlags[at], arguments[0])
		}
		var err error
		if graph, err = r.graph(arguments[:scripts], r.parameters, check.Options{DeriveQuiesce: r.derive}); err != nil {
			return err
		}
		if err := r.parameters.unknown("--param", r.declared); err != nil {
			return err
		}
		arguments = arguments[scripts:]
	}
	if err := r.configure(given); err != nil {
		return err
	}
	defer func() {
		for _, in := range r.inputs {
			in.Close()
		}
	}()
	if err := r.open(ctx, arguments); err != nil {
		return err
	}
	if graph == nil {
		r.short.UntilEnd = !given("lateness") && !slices.ContainsFunc(r.inputs, func(in *datafile.Input) bool { return !in.Regular() })
		var err error
		if graph, err = r.draw(given("sample")); graph == nil {
			return err
		}
	}
	return r.execute(ctx, graph)
}

// graph loads a script. Its mistakes go to standard error, because standard output is for rows.
func (a *application) graph(paths []string, values parameters, options check.Options) (*replay.Graph, error) {
	files, err := a.scripts(paths, values, nil)
	if err != nil {
		return nil, err
	}
	graph, findings := replay.Load(files, options)
	if graph == nil {
		return nil, a.mistakes(files, findings)
	}
	config := guest.Config{Output: a.Err}
	if caches, err := os.UserCacheDir(); err == nil {
		config.Cache = filepath.Join(caches, "nervix", "guests")
	}
	graph.Guests, graph.Secrets = guest.NewEngine(config), content.Secrets(a.secrets)
	return graph, nil
}

func (a *application) mistakes(files script.Files, findings []check.Finding) error {
	problem := &output.Problem{}
	for _, finding := range findings {
		problem.Failures = append(problem.Failures, finding.Failure)
	}
	a.show(files, problem)
	return exitUnusable
}

// configure reads the flags that are text.
func (r *running) configure(given func(flag string) bool) (err error) {
	r.job.Standard, r.job.Start, r.job.Remark = r.Out, time.Now().UnixNano(), r.printer.Remark
	if r.start != "" {
		var is bool
		if r.job.Start, is = datafile.ParseInstant([]byte(r.start)); !is {
			return misuse("--start takes an instant, such as 2026-01-01T00:00:00Z")
		}
	}
	if r.options, err = r.reading.options(given); err != nil {
		return err
	}
	r.options.Notice, r.short.Formatted, r.short.Times = r.printer.Remark, given("time-format"), r.options.Times
	if r.job.Format, err = formatOf("--out-format", r.outFormat, datafile.Written); err != nil {
		return err
	}
	if unit, is := model.ParseCalendarUnit(strings.ToUpper(r.window)); is {
		r.short.Calendar = unit.String()
	}
	for _, span := range []struct {
		flag, text string
		to         *time.Duration
	}{{"window", r.window, &r.short.Window}, {"step", r.step, &r.short.Step}, {"lateness", r.lateness, &r.short.Lateness}} {
		if span.flag == "window" && r.short.Calendar != "" {
			continue
		}
		parsed, err := quantity.Duration(span.text)
		if *span.to = time.Duration(parsed.Nanoseconds); given(span.flag) && (err != nil || quantity.IsCalendar(span.text) || *span.to == 0 && span.flag != "lateness" || *span.to > mostSpan) {
			return misuse("--%s takes a duration such as 30s, 5m or 7d, of at most 50 years; months and years have no fixed length, and are written --window month or --window year", span.flag)
		}
	}
	switch {
	case !r.short.Windowed() && (given("step") || given("lateness")):
		return misuse("--step and --lateness need --window")
	case r.short.Calendar != "" && given("step"):
		return misuse("--step does not go with the windows of a calendar; give --window a duration such as 7d")
	case given("limit") && (r.short.Limit == 0 || r.short.Windowed() && strings.TrimSpace(r.short.Order) == ""):
		return misuse("--limit is at least 1, and with --window it needs --order")
	case r.short.Windowed() && given("fields"):
		return misuse("--fields does not go with --window, which writes the fields of --by and --set")
	case given("threads") && (r.job.Threads < 1 || r.job.Threads > mostThreads):
		return misuse("--threads is from 1 to %d", mostThreads)
	case r.job.Sample < 1:
		return misuse("--sample is at least 1")
	}
	return nil
}

const mostSpan = 50 * 365 * 24 * time.Hour

func formatOf(flag, text string, known []datafile.Format) (datafile.Format, error) {
	named := datafile.Format(strings.ToLower(text))
	if named == "jsonl" || named == "ndjson" {
		named = datafile.JSON
	}
	if named != "" && !slices.Contains(known, named) {
		return "", misuse("%s is one of %s", flag, formats(known))
	}
	return named, nil
}

// draw returns the graph of the short form; nil when there is nothing to run.
func (r *running) draw(patient bool) (*replay.Graph, error) {
	r.short.Time, r.job.Time = r.job.Time, ""
	inference := datafile.Inference{Paths: r.short.Paths(), Named: r.short.Names, Patient: patient}
	var written []datafile.Format
	for _, out := range r.job.Outputs {
		format := datafile.FormatOf(out.Path, r.job.Format)
		written = append(written, format)
		r.short.Stored = r.short.Stored || format == datafile.Arrow || format == datafile.Parquet
		inference.Spelled = inference.Spelled || format == datafile.JSON
	}
	writesAll := !r.short.Aggregates() && len(r.short.Fields) == 0
	inference.Typed, inference.Spelled = writesAll && r.short.Stored || r.printSchema || r.printGraph, writesAll && inference.Spelled
	for _, in := range r.inputs {
		if err := inference.Sample(in, r.job.Sample); err != nil {
			return nil, err
		}
	}
	r.short.Passing, r.sampled = r.commonFormat(), inference.Sampled
	if len(inference.Columns) == 0 {
		return nil, r.job.Empty()
	}
	if err := r.reading.declareTypes(&inference); err != nil {
		return nil, err
	}
	inference.Carry(r.inputs, written)
	drawn, err := r.short.Draw(inference.Columns)
	if errors.Is(err, replay.ErrNoValue) {
		return nil, r.job.Empty()
	}
	unknown := errors.Is(err, failure.CodeUnknownIdentifier)
	if mistake, is := errors.AsType[*replay.Mistake](err); is {
		problem := output.Because(mistake.Text, mistake.Err)
		problem.Where = mistake.Flag + "; --print-schema shows the fields of the first records"
		r.printer.Problem(problem)
		r.remark(drawn)
		err = exitUnusable
	}
	if usage, is := errors.AsType[*failure.UsageError](err); inference.List != "" && (unknown || is && strings.Contains(usage.Reason, "names no field")) {
		r.printer.Remark(fmt.Sprintf("'%s' is a list of objects; --each %[1]s reads them as the records", inference.List))
	}
	switch {
	case r.printSchema && drawn != nil && (err == nil || errors.Is(err, exitUnusable) || drawn.Declared):
		return nil, r.printer.Text(drawn.Schema)
	case err != nil:
		return nil, err
	case r.printGraph:
		return nil, r.printer.Text(drawn.Script)
	}
	lean, err := drawn.Lean(inference.Columns)
	if err != nil {
		return nil, err
	}
	r.remark(drawn)
	inference.Named = drawn.Reads
	graph, findings := lean.Graph()
	if graph == nil {
		return nil, r.mistakes(script.Files{{Name: "the graph of the flags", Text: lean.Script}}, findings)
	}
	return graph, nil
}

func (r *running) remark(drawn *replay.Drawn) {
	for _, remark := range drawn.Remarks {
		r.printer.Remark(remark)
	}
}

const (
	// The graph has one thread, and cannot keep more than usualThreads busy.
	usualThreads, mostThreads = 8, 64
	// threadedBytes is the size of the inputs from which further threads save time that people notice.
	threadedBytes = 16 << 20
)

// threads returns the number of those that work. The records of a pipe go on as they come, so nothing reads ahead there.
func (r *running) threads() int {
	size := int64(0)
	for _, in := range r.inputs {
		if size += in.Size; in.Size == 0 && (!in.Empty() || !in.Regular()) {
			return 1
		}
	}
	if r.job.Threads == 0 && size >= threadedBytes {
		return min(runtime.GOMAXPROCS(0), usualThreads)
	}
	return max(1, r.job.Threads)
}

func (r *running) execute(ctx context.Context, graph *replay.Graph) error {
	r.job.Threads = r.threads()
	// On processors without other work the collector spins, and costs a fifth more CPU time.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(r.job.Threads))
	// Where no remark is shown, none can speak for other failures.
	total, each := 0, r.settings.Quiet || output.Format(r.settings.Output) == output.JSON
	if !each {
		r.job.Held = r.shown
	}
	r.job.Failed = func(f replay.Failure) {
		code := f.Code
		if len(f.Causes) > 0 {
			code = f.Causes[0].Code
		}
		r.failed[code], total = r.failed[code]+f.Rows, total+f.Rows
		if !f.Repeated || each {
			r.print(f)
		}
	}
	rowsOnTerminal := r.OutTerminal && slices.ContainsFunc(r.job.Outputs, func(o replay.Output) bool { return o.Path == datafile.Standard })
	end := r.feeding(r.inputs, rowsOnTerminal)
	err := r.job.Run(ctx, graph)
	if end(); err != nil && !errors.Is(err, context.Canceled) && output.Because("", err).ExitCode() == 1 {
		r.printer.Problem(output.Because("", err))
		return exitUnusable // 1 promises that the other records are written
	}
	if err != nil || total == 0 {
		return err
	}
	r.advise()
	return &failure.RecordsFailed{Count: total}
}

func (r *running) print(f replay.Failure) {
	switch r.printed++; {
	case r.printed > r.shown:
	case f.Source == nil:
		r.printer.Record(f.In, f.Projection)
	case f.Source.Format == datafile.Arrow || f.Source.Format == datafile.Parquet:
		r.printer.Row(output.Origin{File: f.Source.Name, Row: f.Line}, f.In, f.Projection)
	default:
		r.printer.Row(output.Origin{File: f.Source.Name, Line: f.Line}, f.In, f.Projection)
	}
}

// advise tells what helps against the failures that the short form and unsorted files bring.
func (r *running) advise() {
	if count := r.failed[failure.CodeLateRow]; count > 0 {
		r.printer.Remark(fmt.Sprintf("%d row(s) were late: sort the input by time, or allow more lateness", count))
	}
	if r.failed[failure.CodeMalformedPayload] > 0 && slices.ContainsFunc(r.inputs, (*datafile.Input).MayBeLegacy) {
		r.printer.Remark("an input is not UTF-8; --encoding windows-1252 reads what Windows calls ANSI")
	}
	if r.sampled > 0 && !r.job.Advised && r.failed[failure.CodeUndeclaredField]+r.failed[failure.CodeFieldType] > 0 {
		r.printer.Remark(fmt.Sprintf("the schema was inferred from the first %d record(s); --sample N looks at more, and --type, --null and --time-format say how to read a column", r.sampled))
	}
}
