package replay

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/registry/typing"
	clauses "nervix/generated/clause"
	"nervix/generated/failure"
	"nervix/generated/revision"
)

// ingestor declares the ingestor. --where stands in its route, where the watermark still sees the times of all records.
func (s *Short) ingestor(d *Drawn) (string, error) {
	route := "INTO records"
	if strings.TrimSpace(s.Where) != "" {
		text, _, err := newRoute(d).check("--where", s.Where, clauses.IngestorWhere, typing.Predicate)
		if mistake, is := errors.AsType[*Mistake](err); is && s.readsResult(mistake) {
			d.remark("--where tests the records of the input; --having tests the rows that are written, with the fields of --set and aggregates")
		}
		if err != nil {
			return "", err
		}
		route += " WHERE " + text
	}
	return d.input.ingestor("", route), nil
}

// readsResult reports whether --where is refused for what only --having can read.
func (s *Short) readsResult(mistake *Mistake) bool {
	unknown, is := mistake.Err.(*failure.UnknownIdentifier)
	if !is {
		return len(aggregatesOf(mistake.Text)) > 0
	}
	assigned := unknown.Name == "count" && s.Aggregates() || slices.ContainsFunc(s.computed, func(k computedKey) bool { return strings.EqualFold(k.name, unknown.Name) })
	for _, list := range s.Set {
		for list != "" {
			var name string
			name, _, list = cutAssignment(list)
			assigned = assigned || strings.EqualFold(name, unknown.Name)
		}
	}
	return assigned
}

func (s *Short) junction(d *Drawn) (string, error) {
	route := newRoute(d)
	if err := route.assignAll(s.Set); err != nil {
		return "", err
	}
	having, err := route.having(s.Having)
	if err != nil {
		return "", err
	}
	selection, err := route.ranking(s.Order, s.Limit)
	if err != nil {
		return "", err
	}
	all := intake{wire: d.input.wire, former: d.input.former}
	for i, field := range route.Fields() {
		if all.schema = append(all.schema, revision.Field{Name: field.Name}); i < len(all.wire) && slices.Contains(route.assigned, field.Name) {
			d.names[field.Name] = computed(all.wire[i].Name, &field.Type)
		}
	}
	route.spell(d.names)
	construction := ""
	if len(route.assignments) > 0 {
		construction = " INHERIT ALL" + clause("SET", route.assignments)
	}
	construction += having
	nodes, from := junction("rewritten", "records", construction), "rewritten"+selection
	if construction == "" && selection != "" {
		nodes, from = "", "records"+selection
	}
	aside := func(c inferred) bool { return c.Lifted || strings.HasPrefix(c.Name, datafile.Original) }
	if len(s.Fields) == 0 && !slices.ContainsFunc(s.columns, aside) {
		if selection == "" {
			return junction("result", "records", construction), nil
		}
		return nodes + junction("result", from, ""), nil
	}
	if len(s.Fields) == 0 {
		for i, field := range all.schema {
			if i >= len(d.input.wire) || !aside(s.columns[i]) || slices.Contains(route.assigned, field.Name) {
				s.Fields = append(s.Fields, field.Name)
			}
		}
	}
	var names []string
	for _, name := range s.Fields {
		at, err := all.field("--fields", name)
		if err != nil {
			return "", err
		}
		if at < len(s.columns) && s.columns[at].original != "" && !slices.Contains(route.assigned, s.columns[at].field) {
			at = slices.IndexFunc(s.columns, func(c inferred) bool { return c.field == s.columns[at].original })
		}
		if name := all.schema[at].Name; !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return nodes + junction("result", from, clause("INHERIT", names)), nil
}

func clause(word string, parts []string) string {
	if len(parts) == 0 {
		return ""
	}
	return "\n  " + word + " " + strings.Join(parts, ", ")
}

// junction declares a junction, which has the name of its relay.
func junction(name, from, construction string) string {
	return fmt.Sprintf("CREATE JUNCTION %[1]s FROM %[2]s INTO %[1]s%[3]s;\n", name, from, construction)
}

func (s *Short) windows(d *Drawn) (string, error) {
	if len(s.Fields) > 0 {
		return "", usage("--fields does not go with totals, which have the fields of --by and --set")
	}
	if zone := s.Times.Zone; s.Window > 0 && zone.Shifts(cmp.Or(s.Step, s.Window)) {
		advice := "without --zone, times that have no offset keep their day and hour"
		if s.Window%(24*time.Hour) == 0 {
			advice = "--window day and --window week follow the zone"
		}
		d.remark("the windows begin by the clocks of UTC, and not by those of %s; %s", zone.Name(), advice)
	}
	if week := 7 * 24 * time.Hour; s.Window > 0 && cmp.Or(s.Step, s.Window)%week == 0 {
		d.remark("the windows begin on Thursdays, because 1970 did; --window week begins on Mondays")
	}
	keyed, err := s.keyed(d)
	if err != nil {
		return "", err
	}
	extent := "ALL"
	var sets, groups []string
	if s.Windowed() {
		lateness := span(s.Lateness)
		if s.UntilEnd {
			lateness = "ALL"
		}
		extent, sets = s.width()+" LATENESS "+lateness, []string{"window_start = window_start()"}
	}
	for _, name := range s.By {
		if own := strings.ToLower(d.input.flatten(strings.TrimSpace(name))); slices.Contains(keyed.assigned, own) {
			name = own
		} else if at, err := d.input.field("--by", name); err != nil {
			return "", err
		} else {
			d.notePadding(at)
			name = d.input.schema[at].Name
		}
		groups, sets = append(groups, name), append(sets, fmt.Sprintf("%[1]s = branch.%[1]s", name))
	}
	if sets = append(sets, s.Set...); len(s.Set) == 0 {
		sets = append(sets, "count = count(*)")
	}
	route := keyed.window(groups)
	if err := route.assignAll(sets); err != nil {
		return "", err
	}
	having, err := route.having(s.Having)
	if err != nil {
		return "", err
	}
	ranking, err := route.ranking(s.Order, s.Limit)
	if err != nil {
		return "", err
	}
	for name := range d.names {
		if !slices.Contains(groups, name) || name == d.input.time {
			delete(d.names, name)
		}
	}
	route.spell(d.names)
	if len(groups) > 0 {
		extent += " GROUP BY " + strings.Join(groups, ", ")
	}
	before, from, into, after := "", "records", "result", ""
	if len(keyed.assignments) > 0 {
		before, from = junction("keyed", from, " INHERIT ALL"+clause("SET", keyed.assignments)), "keyed"
	}
	// A route has no LIMIT without ORDER BY, and writes all that it assigns.
	limit := ""
	if strings.TrimSpace(s.Order) == "" {
		limit, ranking = ranking, ""
	}
	if limit != "" || route.hidden != nil {
		into, after = "grouped", junction("result", "grouped"+limit, clause("INHERIT", route.assigned[:len(route.assigned)-len(route.hidden)]))
	}
	window := fmt.Sprintf("CREATE WINDOW PROCESSOR %[1]s FROM %[2]s WIDTH %[3]s INTO %[1]s%[4]s;\n", into, from, extent, clause("SET", route.assignments)+having+ranking)
	return before + window + after, nil
}

// width writes the windows of time as they stand behind WIDTH.
func (s *Short) width() string {
	switch {
	case s.Calendar != "" && s.Times.Zone != nil:
		return s.Calendar + " IN '" + s.Times.Zone.Name() + "'"
	case s.Calendar != "":
		return s.Calendar
	case s.Step != 0:
		return span(s.Window) + " STEP " + span(s.Step) + " ALIGNED"
	}
	return span(s.Window) + " ALIGNED"
}

// span writes a duration in its largest unit.
func span(d time.Duration) string {
	for _, unit := range []struct {
		name string
		size time.Duration
	}{{"h", time.Hour}, {"m", time.Minute}, {"s", time.Second}, {"ms", time.Millisecond}} {
		if d%unit.size == 0 {
			return fmt.Sprintf("%d%s", d/unit.size, unit.name)
		}
	}
	return fmt.Sprintf("%dns", d)
}
