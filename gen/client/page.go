package client

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"text/template"
	"time"

	"nervix/gen/emit"
	"nervix/gen/frame"
)

// page fills in the template at a path.
func (f *facts) page(path string) ([]byte, error) {
	parsed, err := template.New(filepath.Base(path)).Option("missingkey=error").Funcs(template.FuncMap{
		"name": f.name, "size": f.size, "count": f.count, "values": f.values, "figure": f.figure, "bytes": byteSize,
		"flag":       f.quote(func(s setting) string { return emit.Ticks("--" + s.Flag) }),
		"setting":    f.quote(func(s setting) string { return emit.Ticks("--"+s.Flag) + " (default " + s.Default + ")" }),
		"maximum":    f.quote(func(s setting) string { return s.Maximum }),
		"send":       f.line("→"),
		"receive":    f.line("←"),
		"statements": f.ownStatements, "arrow": f.arrowTypes,
	}).ParseFiles(path)
	if err != nil {
		return nil, err
	}
	data, err := f.keepAlive()
	if err != nil {
		return nil, err
	}
	data["Identifier"], data["Fingerprint"] = f.schema.Identifier, fmt.Sprintf("%x", f.schema.Fingerprint())
	var text strings.Builder
	if err := parsed.Execute(&text, data); err != nil {
		return nil, err
	}
	page := emit.NewPage("Writing a client", "How a program in any language talks to a server.")
	page.Text(text.String())
	return page.Bytes(), nil
}

// keepAlive returns the times that follow from the default idle timeout.
func (f *facts) keepAlive() (map[string]string, error) {
	text, settingErr := f.quote(func(s setting) string { return s.Default })("session-idle-timeout")
	idle, idleErr := time.ParseDuration(text)
	answer, answerErr := f.figure("AnswerDivisor")
	ping, pingErr := f.figure("PingDivisor")
	if err := errors.Join(settingErr, idleErr, answerErr, pingErr); err != nil {
		return nil, err
	}
	seconds := func(share, of int) string { return fmt.Sprintf("%g s", idle.Seconds()*float64(share)/float64(of)) }
	return map[string]string{
		"Answer": seconds(1, answer), "Silence": seconds(answer-1, answer),
		"Ping": seconds(answer-1, answer*ping), "PingShare": fmt.Sprintf("%d/%d", answer-1, answer*ping),
	}, nil
}

func (f *facts) figure(name string) (int, error) {
	for _, figure := range f.protocol.Figures {
		if figure.Name == name {
			return figure.Value, nil
		}
	}
	return 0, fmt.Errorf("there is no figure %s", name)
}

// quote returns a function that shows something of the setting with a flag.
func (f *facts) quote(show func(setting) string) func(string) (string, error) {
	return func(flag string) (string, error) {
		at := slices.IndexFunc(f.server.Settings, func(s setting) bool { return s.Flag == flag })
		if at < 0 {
			return "", fmt.Errorf("the server has no flag --%s", flag)
		}
		return show(f.server.Settings[at]), nil
	}
}

// find checks a table, or a field that is written Table.field, and returns the field.
func (f *facts) find(path string) (*frame.Field, error) {
	name, member, dotted := strings.Cut(path, ".")
	for _, table := range f.schema.Tables {
		if table.Published != name {
			continue
		}
		if !dotted {
			return nil, nil
		}
		if at := slices.IndexFunc(table.Fields, func(field *frame.Field) bool { return field.Published == member }); at >= 0 {
			return table.Fields[at], nil
		}
	}
	return nil, fmt.Errorf("the schema has no %s", path)
}

func (f *facts) name(path string) (string, error) {
	_, err := f.find(path)
	return emit.Ticks(path), err
}

// count returns the limit of a field.
func (f *facts) count(path string) (int, error) {
	field, err := f.find(path)
	if field == nil {
		return 0, errors.Join(err, fmt.Errorf("%s has no limit", path))
	}
	return int(field.Limit), nil
}

func (f *facts) size(path string) (string, error) {
	limit, err := f.count(path)
	return byteSize(limit), err
}

func byteSize(bytes int) string {
	if bytes%(1<<20) == 0 {
		return fmt.Sprintf("%dMiB", bytes>>20)
	}
	return fmt.Sprintf("%gKiB", float64(bytes)/(1<<10))
}

// line returns a function that shows one frame of a conversation. Its fields are written name or name=value.
func (f *facts) line(arrow string) func(id int, table string, fields ...string) (string, error) {
	return func(id int, table string, fields ...string) (string, error) {
		_, err := f.find(table)
		for _, written := range fields {
			name, value, _ := strings.Cut(written, "=")
			field, missing := f.find(table + "." + name)
			if field != nil && field.Enum != nil && !slices.ContainsFunc(field.Enum.Values, func(v frame.EnumValue) bool { return v.Name == value }) {
				missing = fmt.Errorf("%s has no value %s", field.Enum.Name, value)
			}
			err = errors.Join(err, missing)
		}
		return strings.TrimSpace(fmt.Sprintf("%s %d %-18s %s", arrow, id, table, strings.Join(fields, " "))), err
	}
}

func (f *facts) values(enum string) (string, error) {
	at := slices.IndexFunc(f.schema.Enums, func(e *frame.Enum) bool { return e.Name == enum })
	if at < 0 {
		return "", fmt.Errorf("the schema has no enum %s", enum)
	}
	var rows [][]string
	for _, value := range f.schema.Enums[at].Values {
		rows = append(rows, []string{emit.Ticks(value.Name), strings.Join(value.Doc, " ")})
	}
	return table([]string{enum, "Meaning"}, rows), nil
}

func (f *facts) ownStatements() (string, error) {
	var rows [][]string
	for _, statement := range f.statements.Structs {
		if statement.Class != "CLIENT" {
			continue
		}
		request, listed := f.protocol.Statements[statement.Form]
		instead, err := "nothing: it needs no server", error(nil)
		if request != "" {
			instead, err = f.name(request)
		}
		if !listed || err != nil {
			return "", errors.Join(err, fmt.Errorf("protocol.yaml must name the request of %s", statement.Form))
		}
		rows = append(rows, []string{emit.Ticks(statement.Form), instead})
	}
	return table([]string{"Statement", "Send instead"}, rows), nil
}

func (f *facts) arrowTypes() string {
	var rows [][]string
	for _, row := range f.protocol.Arrow {
		rows = append(rows, []string{emit.Ticks(row.NSPL), emit.Ticks(row.Arrow), row.Note})
	}
	return table([]string{"NSPL", "Arrow", "Note"}, rows)
}

func table(header []string, rows [][]string) string {
	var part emit.Page
	part.Table(header, rows)
	return strings.TrimSpace(string(part.Bytes()))
}
