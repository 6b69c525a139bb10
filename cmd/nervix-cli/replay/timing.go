package replay

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/check"
	"nervix/controlplane/registry/typing"
	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/runtime/batch"
	"nervix/runtime/codec/file"
	"nervix/runtime/connector"
	"nervix/runtime/execution/offline"
	"nervix/runtime/report"
	"nervix/runtime/text/instant"
)

// timing computes the time that --set makes. An ingestor needs the time in its records, so a graph of its own runs on
// each piece before that.
type timing struct {
	graph *Graph
	// key is that under which a record gets its time.
	key string
}

// rowField numbers the records of a piece, because those that fail give no row.
const rowField = "__0_row"

// takeTiming looks for the assignment of a time that the input has not, and adds its column. Windows keep only the
// other assignments, which are aggregates.
func (s *Short) takeTiming() {
	in := s.intake()
	if _, err := in.field("--time", s.Time); err == nil {
		return
	}
	var kept []string
	for _, text := range s.Set {
		for text = in.flatten(text); text != ""; {
			name, value, rest := cutAssignment(text)
			if name == "" {
				return
			}
			timed := s.timing == "" && strings.EqualFold(name, s.Time)
			if text = rest; timed {
				s.Time, s.timing = strings.ToLower(s.Time), value
				s.columns = append(s.columns, inferred{Column: datafile.Column{Name: name, Type: datatype.Type{Kind: datatype.KindDatetime}, Lifted: true}, field: s.Time})
			}
			if !timed || !s.Aggregates() {
				kept = append(kept, name+" = "+value)
			}
		}
	}
	s.Set = kept
}

// checkTiming types the expression of the time, which reads the input.
func (s *Short) checkTiming(d *Drawn) error {
	if s.timing == "" {
		return nil
	}
	route := newRoute(d)
	if err := route.assign("--set", s.Time, s.timing); err != nil {
		return err
	}
	if !slices.ContainsFunc(route.Fields(), func(f typing.Field) bool { return f.Name == s.Time && f.Type.Kind == datatype.KindDatetime }) {
		return usage("--time names '%s', which --set makes no DATETIME; parse_time and from_epoch give one", s.Time)
	}
	return nil
}

func (d *Drawn) timingGraph() (*timing, []check.Finding) {
	s := Short{Set: []string{d.short.Time + " = " + d.short.timing}, Fields: []string{rowField, d.short.Time}, Times: d.short.Times, loose: true}
	s.columns = []inferred{{Column: datafile.Column{Name: rowField, Type: datatype.Type{Kind: datatype.KindI64}}, field: rowField}}
	made := &timing{}
	for _, column := range d.short.columns {
		if column.field == d.short.Time {
			made.key = column.Name
		} else if d.used[column.field] {
			s.columns = append(s.columns, column)
		}
	}
	drawn, err := s.draw()
	if err != nil {
		return nil, []check.Finding{{Failure: failure.Project(err)[0]}}
	}
	graph, findings := drawn.Graph()
	if made.graph = graph; graph == nil {
		return nil, findings
	}
	return made, nil
}

// apply gives the records of a cutter their times. One for which the expression fails is left out, and one for which it
// gives null gets none, so that its ingestor refuses it. end releases the graph.
func (t *timing) apply(ctx context.Context, cut datafile.Cutter, start int64, from *reader) (_ datafile.Cutter, end func(), _ error) {
	plan, err := t.graph.Plan(Selection{Inputs: []string{""}})
	if err != nil {
		return nil, nil, err
	}
	var piece datafile.Piece
	var numbered, dated, member []byte
	take := func(b *batch.Batch) error {
		rows, times := b.Columns[0].(*array.Int64), b.Columns[1].(*array.Timestamp)
		for row := range b.Rows {
			if record, from := &piece.Records[rows.Value(row)], len(dated); times.IsValid(row) {
				member = append(instant.Append(fmt.Appendf(member[:0], `%q:"`, t.key), int64(times.Value(row))), '"')
				dated = datafile.AppendWith(dated, *record, member)
				*record = slices.Clip(dated[from:])
			}
		}
		return nil
	}
	fail := func(event report.Event) {
		if _, number := offline.Locate(event.Origin); number > 0 && piece.Piece.Starts != nil {
			piece.Records[number-1] = nil
			from.records++
			from.failRow(FailureOf(event), int64(piece.Piece.Starts[number-1].Lines)+1)
		}
	}
	replay, err := offline.NewReplay(ctx, plan.Revision, offline.Config{
		Start: start, Report: fail, Relays: map[string]func(*batch.Batch) error{"result": take},
	})
	if err != nil {
		return nil, nil, err
	}
	return func() (_ datafile.Piece, err error) {
		if piece, err = cut(); err != nil {
			return piece, err
		}
		piece.Payloads, numbered, dated = piece.Single(), numbered[:0], dated[:0]
		records, numbers := make([][]byte, len(piece.Records)), make([]connector.Start, len(piece.Records))
		for i, record := range piece.Records {
			from := len(numbered)
			member = strconv.AppendInt(append(member[:0], `"`+rowField+`":`...), int64(i), 10)
			numbered = datafile.AppendWith(numbered, record, member)
			records[i], numbers[i].Lines = slices.Clip(numbered[from:]), i
		}
		if err := replay.Play(ctx, []offline.Feed{plan.Entries("")[0].Feed(file.Records(records, numbers), func(error) {})}); err != nil {
			return piece, err
		}
		now, _ := replay.Now()
		err = replay.Advance(ctx, now+int64(time.Second)) // the routes flush
		return withoutFailed(piece), err
	}, replay.Close, nil
}

// withoutFailed leaves out the records that are nil.
func withoutFailed(piece datafile.Piece) datafile.Piece {
	if !slices.ContainsFunc(piece.Records, func(record []byte) bool { return record == nil }) {
		return piece
	}
	var kept file.Collector
	for i, record := range piece.Records {
		if record != nil {
			kept.Add(record, piece.Piece.Starts[i])
		}
	}
	piece.Payloads = kept.Piece(false).Payloads
	return piece
}
