package inspect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/inspect/diagram"
	"nervix/generated/model"
	"nervix/grammar"
	"nervix/runtime/text/instant"
)

func (d *description) window(m *model.WindowProcessor) {
	d.head("window processor")
	d.placement()
	d.line("from", from(m.Inputs))
	d.line("mode", attachment(m.Detached))
	d.extent(m)
	d.line("filter-where", presence(m.Filter != nil))
	d.line("branch-local", true)
	structures := structuresOf(m)
	d.line("aggregate structures", len(structures))
	d.line("outputs", len(m.Routes))
	for i, route := range m.Routes {
		d.output(i, route.Relay, "present", routeBranch(m.Branching), nil)
		if route.Ranking != nil {
			d.line(fmt.Sprintf("output %d ranking", i), grammar.RenderRanking(route.Ranking))
		}
	}
	for i, s := range structures {
		d.lines = append(d.lines, fmt.Sprintf("structure %d:", i))
		d.line("  functions", strings.Join(s.functions, ","))
		d.line("  storage", s.storage)
		d.line("  references", s.references)
		d.line("  input", s.input)
		for i, value := range s.histogram {
			d.line("  "+histogram[i], value)
		}
	}
	d.retained()
	local, _ := d.local()
	for _, notice := range local.Notices {
		d.line("warning", notice.Text)
	}
	if local.Running && (m.Width.Duration != nil || m.Calendar != nil) {
		d.line("late_rows", local.Late)
		if local.Watermark != nil {
			d.line("watermark", string(instant.Append(nil, *local.Watermark)))
		}
	}
	d.localMetrics()
}

func (d *description) extent(m *model.WindowProcessor) {
	switch {
	case m.All:
		d.line("width", "ALL")
	case m.Calendar != nil:
		d.line("width", m.Calendar.Unit.String())
		d.line("zone", *cmp.Or(m.Calendar.Zone, new("UTC")))
	case m.Session != nil:
		d.line("gap", m.Session.Gap.Text)
		d.line("width", diagram.Bound(m.Width))
		d.line("lateness", m.Session.Lateness.Text)
	default:
		d.line("width", diagram.Bound(m.Width))
		d.line("step", diagram.Bound(m.Step))
	}
	if aligned := m.Alignment; aligned != nil {
		none := &model.Duration{Text: "0s"}
		lateness := cmp.Or(aligned.Lateness, none).Text
		if aligned.LatenessAll {
			lateness = "ALL"
		}
		if m.Calendar != nil {
			d.line("lateness", lateness)
		} else {
			d.line("aligned", "OFFSET "+cmp.Or(aligned.Offset, none).Text+" LATENESS "+lateness)
		}
	}
	if m.Latest != nil {
		d.line("latest by", strings.Join(m.Latest.Keys, ", "))
		if m.Latest.Delete != nil {
			d.line("delete when", grammar.RenderExpr(m.Latest.Delete))
		}
	}
	if len(m.Groups) > 0 {
		d.line("group by", strings.Join(m.Groups, ", "))
	}
	if m.Emit != nil {
		d.line("emit each", m.Emit.Each.Text)
		if m.Emit.TTL != nil {
			d.line("ttl", m.Emit.TTL.Text)
		}
	}
	if m.TimestampAtEnd {
		d.line("timestamp", "AT END")
	}
}

// structure is one shared accumulator of a window processor.
type structure struct {
	storage, input string
	functions      []string
	references     int
	// histogram holds what a histogram is configured by, in the order of its names.
	histogram []string
}

// histogram names the arguments of a percentile behind the percent.
var histogram = [4]string{"buckets", "min", "max", "delay"}

// storages names what an aggregate keeps.
var storages = map[string]string{
	"count": "counter", "sum": "sum", "min": "sorted map", "max": "sorted map", "first": "sequence", "last": "sequence",
	"percentile_linear_histogram": "linear histogram", "avg": "sum", "stddev": "sequence", "count_distinct": "sorted map",
	"count_if": "counter", "bool_and": "sorted map", "bool_or": "sorted map", "arg_min": "sorted map", "arg_max": "sorted map",
	"var_pop": "sequence", "var_samp": "sequence", "stddev_pop": "sequence", "stddev_samp": "sequence", "median": "sequence", "percentile": "sequence", "collect": "sequence",
	"approx_count_distinct": "hyperloglog", "approx_percentile": "logarithmic histogram", "corr": "moments", "covar_samp": "moments",
}

// structuresOf lists the accumulators that the aggregates of all routes share, in order of first
// use.
func structuresOf(m *model.WindowProcessor) []*structure {
	var list []*structure
	model.Expressions(m, func(_ string, e model.Expression) {
		model.WalkExpression("", e, func(_ string, inner model.Expression) bool {
			call, isCall := inner.(*model.Call)
			if !isCall || storages[call.Function] == "" {
				return true
			}
			used := &structure{storage: storages[call.Function], input: "*"}
			if len(call.Arguments) > 0 {
				used.input = grammar.RenderExpr(call.Arguments[0])
			}
			switch {
			case used.storage == "moments" && len(call.Arguments) > 1:
				used.input += ", " + grammar.RenderExpr(call.Arguments[1])
			case m.Emit != nil && m.Latest == nil && (used.storage == "sequence" || used.storage == "sorted map" && call.Function != "count_distinct"):
				used.storage = "summary" // no row leaves such a window, so it keeps none
			}
			for _, argument := range call.Arguments[min(2, len(call.Arguments)):] {
				used.histogram = append(used.histogram, constant(argument))
			}
			at := slices.IndexFunc(list, func(s *structure) bool {
				return s.storage == used.storage && s.input == used.input && slices.Equal(s.histogram, used.histogram)
			})
			if at < 0 {
				at = len(list)
				list = append(list, used)
			}
			list[at].references++
			if name := strings.ToUpper(call.Function); !slices.Contains(list[at].functions, name) {
				list[at].functions = append(list[at].functions, name)
			}
			return true
		})
	})
	return list
}

// constant writes a constant argument; texts stand without their quotes.
func constant(e model.Expression) string {
	if text, is := e.(*model.StringLiteral); is {
		return text.Value
	}
	return grammar.RenderExpr(e)
}
