package output

import (
	"fmt"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
)

// Action is what apply does to one thing.
type Action string

// The actions, in the order in which they are counted.
const (
	Create  Action = "create"
	Upload  Action = "upload"
	Replace Action = "replace"
	Alter   Action = "alter"
	Drop    Action = "drop"
	Start   Action = "start"
	Stop    Action = "stop"
)

// Difference is what applying a file does to a domain.
type Difference struct {
	// Type is "difference".
	Type    string   `json:"type"`
	Domain  string   `json:"domain"`
	Changes []Change `json:"changes"`
	// Level is the quiesce level, Paused the nodes that wait while the change is made.
	Level    string    `json:"quiesce_level"`
	Paused   []Named   `json:"paused"`
	Discards []Discard `json:"discards"`
	// Replaced keep their rows, but a saved value gives way to a new one that is null in them.
	Replaced []Named `json:"replaced,omitempty"`
	// Skipped lists the forms of the statements that are not run.
	Skipped []string `json:"skipped"`
}

// Change is one part of a difference.
type Change struct {
	Action Action `json:"action"`
	Kind   string `json:"kind"`
	Name   string `json:"name"`
	Note   string `json:"note,omitempty"`
	// Diff has the lines of the definition, each behind "+ ", "- " or two blanks.
	Diff []string `json:"diff,omitempty"`
}

// Named is a model.
type Named struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
}

// String is how people read the model.
func (n Named) String() string { return n.Kind + " " + n.Name }

// Discard is a node whose state ends. Rows is what it retains now; 0 when that is none or not known.
type Discard struct {
	Named
	Rows int `json:"rows,omitempty"`
}

// String is how people read the discard.
func (d Discard) String() string {
	if d.Rows == 0 {
		return d.Named.String()
	}
	return fmt.Sprintf("%s (%d rows)", d.Named, d.Rows)
}

// Difference writes a difference. The error is that of the stream.
func (p *Printer) Difference(d Difference) error {
	if p.options.Format == JSON {
		d.Type, d.Changes, d.Paused, d.Discards, d.Skipped = "difference", listed(d.Changes), listed(d.Paused), listed(d.Discards), listed(d.Skipped)
		return p.document(&p.out, d)
	}
	if len(d.Skipped) > 0 {
		p.Remark("not run, because they are no part of a domain: " + strings.Join(d.Skipped, ", "))
	}
	if len(d.Changes) == 0 {
		return p.Text(fmt.Sprintf("domain '%s' is as the file describes it; nothing to change\n", d.Domain))
	}
	var shown strings.Builder
	line := func(content string, colors ...text.Color) {
		if content = p.visible(content); p.options.Color && len(colors) > 0 {
			content = text.Colors(colors).EscapeSeq() + content + text.EscapeReset
		}
		shown.WriteString(content + "\n")
	}
	for _, change := range d.Changes {
		line(strings.TrimSuffix(fmt.Sprintf("%s %s %s: %s", change.Action, change.Kind, change.Name, change.Note), ": "), text.Bold)
		for _, each := range change.Diff {
			line("  "+each, signColors[each[0]]...)
		}
	}
	line("")
	for _, each := range d.summary() {
		line(each)
	}
	return p.text(&p.out, shown.String())
}

var signColors = map[byte]text.Colors{'+': {text.FgGreen}, '-': {text.FgRed}}

// summary returns the lines that somebody must read before they agree.
func (d Difference) summary() []string {
	counts := map[Action]int{}
	var dropped []Named
	for _, change := range d.Changes {
		if counts[change.Action]++; change.Action == Drop {
			dropped = append(dropped, Named{change.Kind, change.Name})
		}
	}
	var parts []string
	for _, action := range []Action{Create, Upload, Replace, Alter, Drop, Start, Stop} {
		if counts[action] > 0 {
			parts = append(parts, fmt.Sprintf("%d to %s", counts[action], action))
		}
	}
	paused := Joined(d.Paused)
	if d.Level == "DOMAIN_PAUSE" {
		paused = "the whole domain"
	}
	lines := []string{
		fmt.Sprintf("domain '%s': %s", d.Domain, strings.Join(parts, ", ")),
		"drops: " + Joined(dropped), "pauses: " + paused, "discards the state of: " + Joined(d.Discards),
	}
	if len(d.Replaced) > 0 {
		lines = append(lines, "replaces saved values by null in: "+Joined(d.Replaced))
	}
	return lines
}

// Applied writes that a difference was committed. The error is that of the stream.
func (p *Printer) Applied(d Difference) error {
	if p.options.Format == JSON {
		return p.document(&p.out, struct {
			Type    string `json:"type"`
			Domain  string `json:"domain"`
			Changes int    `json:"changes"`
		}{"applied", d.Domain, len(d.Changes)})
	}
	return p.Text(fmt.Sprintf("applied %d change(s) to domain '%s'\n", len(d.Changes), d.Domain))
}

// Joined lists some things for people.
func Joined[T fmt.Stringer](list []T) string {
	if len(list) == 0 {
		return "nothing"
	}
	texts := make([]string, len(list))
	for i, each := range list {
		texts[i] = each.String()
	}
	return strings.Join(texts, ", ")
}

// listed returns a list that JSON writes as an array also when it is empty.
func listed[T any](list []T) []T { return append([]T{}, list...) }
