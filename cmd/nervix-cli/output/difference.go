package output

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"nervix/controlplane/apply"
	"nervix/generated/document"
)

// Difference writes a difference. The error is that of the stream.
func (p *Printer) Difference(plan *apply.Plan) error {
	d := plan.Difference
	if p.options.Format == JSON {
		return p.document(&p.out, struct {
			Type string `json:"type"`
			document.Difference
		}{"difference", d})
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
	for _, each := range conclusion(d, plan.Restarts) {
		line(each)
	}
	return p.text(&p.out, shown.String())
}

var signColors = map[byte]text.Colors{'+': {text.FgGreen}, '-': {text.FgRed}}

// conclusion returns the lines that somebody must read before they agree.
func conclusion(d document.Difference, restarts []apply.Restart) []string {
	counts := map[document.Action]int{}
	var dropped []document.Key
	for _, change := range d.Changes {
		if counts[change.Action]++; change.Action == document.ActionDrop {
			dropped = append(dropped, document.Key{Kind: change.Kind, Name: change.Name})
		}
	}
	var parts []string
	for _, action := range []document.Action{
		document.ActionCreate, document.ActionUpload, document.ActionReplace, document.ActionAlter, document.ActionDrop,
		document.ActionRewind, document.ActionStart, document.ActionStop,
	} {
		if counts[action] > 0 {
			parts = append(parts, fmt.Sprintf("%d to %s", counts[action], action))
		}
	}
	paused := Names(d.Paused)
	if d.Level == "DOMAIN_PAUSE" {
		paused = "the whole domain"
	}
	var discarded, anew []string
	if len(d.Discards) > 0 {
		discarded = append(discarded, Discards(d.Discards))
	}
	nulled := slices.Clone(d.Replaced)
	for _, each := range restarts {
		in := " in " + Names([]document.Key{each.Key})
		if anew = append(anew, strings.Join(each.Added, " and ")+in); len(each.Lost) > 0 {
			discarded = append(discarded, strings.Join(each.Lost, " and ")+in)
		}
		nulled = slices.DeleteFunc(nulled, func(key document.Key) bool { return key == each.Key })
	}
	lines := []string{
		fmt.Sprintf("domain '%s': %s", d.Domain, strings.Join(parts, ", ")),
		"drops: " + Names(dropped), "pauses: " + paused, "discards the state of: " + cmp.Or(strings.Join(discarded, ", "), "nothing"),
	}
	if len(anew) > 0 {
		lines = append(lines, "starts anew: "+strings.Join(anew, ", "))
	}
	if len(nulled) > 0 {
		lines = append(lines, "replaces saved values by null in: "+Names(nulled))
	}
	return lines
}

// Applied writes that a difference was committed. The error is that of the stream.
func (p *Printer) Applied(d document.Difference) error {
	if p.options.Format == JSON {
		return p.document(&p.out, struct {
			Type    string `json:"type"`
			Domain  string `json:"domain"`
			Changes int    `json:"changes"`
		}{"applied", d.Domain, len(d.Changes)})
	}
	return p.Text(fmt.Sprintf("applied %d change(s) to domain '%s'\n", len(d.Changes), d.Domain))
}

// Names lists some models for people.
func Names(list []document.Key) string {
	discards := make([]document.Discard, len(list))
	for i, key := range list {
		discards[i].Key = key
	}
	return Discards(discards)
}

// Discards lists for people whose state ends.
func Discards(list []document.Discard) string {
	if len(list) == 0 {
		return "nothing"
	}
	texts := make([]string, len(list))
	for i, each := range list {
		if texts[i] = each.Kind + " " + each.Name; each.Rows > 0 {
			texts[i] += fmt.Sprintf(" (%d rows)", each.Rows)
		}
	}
	return strings.Join(texts, ", ")
}
