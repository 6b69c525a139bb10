package replay

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/generated/revision"
)

// where returns the predicate of the ingestor's route. There the watermark still sees the times of all records.
func (s *Short) where(d *Drawn) (string, error) {
	if strings.TrimSpace(s.Where) == "" {
		return "", nil
	}
	text, err := newScope(d, nil).predicate(s.Where)
	return " WHERE " + text, err
}

func (s *Short) junction(d *Drawn) (string, error) {
	where, err := s.where(d)
	if err != nil {
		return "", err
	}
	scope := newScope(d, nil)
	scope.output = slices.Clone(d.input.schema)
	if err := scope.assignAll(s.Set); err != nil {
		return "", err
	}
	if s.Order != "" {
		return "", usage("--order sorts the results of --by, of --window or of aggregates in --set")
	}
	var inherited []string
	for i, field := range d.input.schema {
		if slices.Contains(scope.assigned, field.Name) {
			d.names[field.Name] = computed(d.input.wire[i].Name, &scope.output[i].Type)
		} else {
			inherited = append(inherited, field.Name)
		}
	}
	scope.spell(d.names)
	construction := clause("INHERIT", inherited) + clause("SET", scope.assignments)
	text := fmt.Sprintf("CREATE RELAY records SCHEMA records UNBRANCHED;\n%s",
		d.input.ingestor("localhost", "records INHERIT ALL"+where+" UNBRANCHED"))
	aside := func(c inferred) bool { return c.Lifted || strings.HasPrefix(c.Name, datafile.Original) }
	if len(s.Fields) == 0 && !slices.ContainsFunc(s.columns, aside) {
		return text + junction("result", "records", scope.output, construction), nil
	}
	if len(s.Fields) == 0 {
		for i, field := range scope.output {
			if i >= len(d.input.wire) || !aside(s.columns[i]) || slices.Contains(scope.assigned, field.Name) {
				s.Fields = append(s.Fields, field.Name)
			}
		}
	}
	all := intake{schema: scope.output, wire: d.input.wire, former: d.input.former}
	var kept []revision.Field
	var names []string
	for _, name := range s.Fields {
		at, err := all.field("--fields", name)
		if err != nil {
			return "", err
		}
		if at < len(s.columns) && s.columns[at].original != "" && !slices.Contains(scope.assigned, s.columns[at].field) {
			at = slices.IndexFunc(s.columns, func(c inferred) bool { return c.field == s.columns[at].original })
		}
		if field := scope.output[at]; !slices.Contains(names, field.Name) {
			kept, names = append(kept, field), append(names, field.Name)
		}
	}
	return text + junction("rewritten", "records", scope.output, construction) + junction("result", "rewritten", kept, clause("INHERIT", names)), nil
}

func clause(word string, parts []string) string {
	if len(parts) == 0 {
		return ""
	}
	return "\n    " + word + " " + strings.Join(parts, ", ")
}

// junction declares a junction with the relay and the schema of its route.
func junction(name, from string, fields []revision.Field, construction string) string {
	return fmt.Sprintf("CREATE SCHEMA %[1]s %[2]s;\nCREATE RELAY %[1]s SCHEMA %[1]s UNBRANCHED;\n"+
		"CREATE JUNCTION %[1]s FROM %[3]s UNBRANCHED\n  TO %[1]s%[4]s\n    FLUSH IMMEDIATE ON MESSAGE ERROR LOG;\n", name, declare(fields), from, construction)
}

func (s *Short) windows(d *Drawn) (string, error) {
	where, err := s.where(d)
	if err != nil {
		return "", err
	}
	if len(s.Fields) > 0 {
		return "", usage("--fields does not go with totals, which have the fields of --by and --set")
	}
	if zone := s.Times.Zone; s.Window > 0 && zone.Shifts(cmp.Or(s.Step, s.Window)) {
		d.remark("the windows begin by the clocks of UTC, and not by those of %s; without --zone, times that have no offset keep their day and hour", zone.Name())
	}
	key, extent := []revision.Field{}, "ALL"
	var sets, groups []string
	if s.Window > 0 {
		lateness := span(s.Lateness)
		if s.UntilEnd {
			lateness = "ALL"
		}
		sets = []string{"window_start = window_start()"}
		extent = fmt.Sprintf("%s DURATION STEP %s DURATION ALIGNED LATENESS %s", span(s.Window), span(cmp.Or(s.Step, s.Window)), lateness)
	}
	for _, name := range s.By {
		at, err := d.input.field("--by", name)
		if err != nil {
			return "", err
		}
		field := d.input.schema[at]
		key, groups, sets = append(key, field), append(groups, field.Name), append(sets, fmt.Sprintf("%[1]s = branch.%[1]s", field.Name))
	}
	if sets = append(sets, s.Set...); len(s.Set) == 0 {
		sets = append(sets, "count = count(*)")
	}
	scope := newScope(d, key)
	if err := scope.assignAll(sets); err != nil {
		return "", err
	}
	ranking, err := scope.ranking(s.Order, s.Limit)
	if err != nil {
		return "", err
	}
	for name := range d.names {
		if !slices.ContainsFunc(key, func(f revision.Field) bool { return f.Name == name && name != d.input.time }) {
			delete(d.names, name)
		}
	}
	scope.spell(d.names)
	if len(groups) > 0 {
		extent += " GROUP BY " + strings.Join(groups, ", ")
	}
	text := "CREATE RELAY records SCHEMA records UNBRANCHED;\n" + d.input.ingestor("localhost", "records INHERIT ALL"+where+" UNBRANCHED")
	return text + fmt.Sprintf("CREATE SCHEMA result %s;\nCREATE RELAY result SCHEMA result UNBRANCHED;\n"+
		"CREATE WINDOW PROCESSOR result FROM records\n  WIDTH %s UNBRANCHED\n  TO result%s%s\n    ON MESSAGE ERROR LOG;\n",
		declare(scope.output), extent, clause("SET", scope.assignments), ranking), nil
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
