package replay

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/controlplane/registry/typing"
	clauses "nervix/generated/clause"
	"nervix/generated/revision"
)

// ingestor declares the ingestor. --where stands in its route, where the watermark still sees the times of all records.
func (s *Short) ingestor(d *Drawn) (string, error) {
	route := "INTO records"
	if strings.TrimSpace(s.Where) != "" {
		text, _, err := newRoute(d, clauses.RouteSet).check("--where", s.Where, clauses.IngestorWhere, typing.Predicate)
		if err != nil {
			return "", err
		}
		route += " WHERE " + text
	}
	return d.input.ingestor("", route), nil
}

func (s *Short) junction(d *Drawn) (string, error) {
	route := newRoute(d, clauses.RouteSet)
	if err := route.assignAll(s.Set); err != nil {
		return "", err
	}
	if s.Order != "" {
		return "", usage("--order sorts the results of --by, of --window or of aggregates in --set")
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
	aside := func(c inferred) bool { return c.Lifted || strings.HasPrefix(c.Name, datafile.Original) }
	if len(s.Fields) == 0 && !slices.ContainsFunc(s.columns, aside) {
		return junction("result", "records", construction), nil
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
	return junction("rewritten", "records", construction) + junction("result", "rewritten", clause("INHERIT", names)), nil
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
		at, err := d.input.field("--by", name)
		if err != nil {
			return "", err
		}
		d.notePadding(at)
		name = d.input.schema[at].Name
		groups, sets = append(groups, name), append(sets, fmt.Sprintf("%[1]s = branch.%[1]s", name))
	}
	if sets = append(sets, s.Set...); len(s.Set) == 0 {
		sets = append(sets, "count = count(*)")
	}
	route := newRoute(d, clauses.WindowSet, groups...)
	if err := route.assignAll(sets); err != nil {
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
	return fmt.Sprintf("CREATE WINDOW PROCESSOR result FROM records WIDTH %s INTO result%s%s;\n", extent, clause("SET", route.assignments), ranking), nil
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
