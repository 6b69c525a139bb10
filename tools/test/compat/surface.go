package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nervix/tools/harness/release"
)

var (
	flagStart   = regexp.MustCompile(`^ +(?:-(\w), )?--([\w-]+)(?: (\w+))?(?:  |$)`)
	environment = regexp.MustCompile(`Environment: (\w+)`)
	standard    = regexp.MustCompile(`\(default (.*)\)$`)
	subcommand  = regexp.MustCompile(`(?m)^  (\w+) +[A-Z]`)
)

// flags lists the flags of both programs, with type, short form, environment twin and default.
func flags(ctx context.Context, p *release.Tree) ([]string, error) {
	all, err := flagsOf(ctx, p, "nervix-server")
	if err != nil {
		return nil, err
	}
	page, err := help(ctx, p, "nervix-cli")
	if err != nil {
		return nil, err
	}
	all = append(all, describe("nervix-cli", page)...)
	_, commands, _ := strings.Cut(page, "Available Commands:")
	commands, _, _ = strings.Cut(commands, "Flags:")
	for _, found := range subcommand.FindAllStringSubmatch(commands, -1) {
		of, err := flagsOf(ctx, p, "nervix-cli", found[1])
		if err != nil {
			return nil, err
		}
		all = append(all, of...)
	}
	return all, nil
}

func flagsOf(ctx context.Context, p *release.Tree, command ...string) ([]string, error) {
	page, err := help(ctx, p, command...)
	return describe(strings.Join(command, " "), page), err
}

func help(ctx context.Context, p *release.Tree, command ...string) (string, error) {
	return p.Run(ctx, filepath.Join(p.Programs, command[0]), append(command[1:], "--help")...)
}

// describe reads a help page. The text of a flag goes on until the next flag, or an empty line.
func describe(command, page string) []string {
	var found []string
	name, text := "", ""
	finish := func() {
		for _, detail := range []*regexp.Regexp{environment, standard} {
			if match := detail.FindString(text); name != "" && match != "" {
				found = append(found, name+" "+match)
			}
		}
		name, text = "", ""
	}
	for _, line := range lines(page) {
		start := flagStart.FindStringSubmatch(line)
		if start != nil || strings.TrimSpace(line) == "" {
			finish()
		}
		if start != nil {
			name = command + " --" + start[2]
			found = append(found, strings.TrimSpace(name+" "+start[3]))
			if start[1] != "" {
				found = append(found, name+" as -"+start[1])
			}
		}
		text = strings.TrimSpace(text + " " + strings.TrimSpace(line))
	}
	finish()
	return found
}

// metricRow is a row of the generated reference: name, type and labels. The reference also has the families
// that a short session does not move.
var metricRow = regexp.MustCompile("(?m)^\\| `(nervix_\\w+)` \\| (\\w+) \\| ([^|]*) \\|")

// documented lists the metrics that a product promises in its reference, like families.
func documented(p *release.Tree) ([]string, error) {
	page, err := os.ReadFile(filepath.Join(p.Source, "generated", "reference", "metrics.md"))
	if err != nil {
		return nil, err
	}
	var found []string
	for _, match := range metricRow.FindAllStringSubmatch(string(page), -1) {
		found = append(found, match[1]+" "+match[2])
		for _, name := range strings.FieldsFunc(match[3], func(r rune) bool { return r == ',' || r == ' ' }) {
			found = append(found, match[1]+" with label "+name)
		}
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%s: the reference names no metrics", p.Source)
	}
	return found, nil
}

var (
	family = regexp.MustCompile(`(?m)^# TYPE (nervix_\w+ \w+)$`)
	sample = regexp.MustCompile(`(?m)^(nervix_\w+)\{(.*)\} `)
	label  = regexp.MustCompile(`(\w+)="(?:[^"\\]|\\.)*"`)
)

// families lists the metrics of a page with their types and labels.
func families(page string) []string {
	var found []string
	for _, match := range family.FindAllStringSubmatch(page, -1) {
		found = append(found, match[1])
	}
	for _, match := range sample.FindAllStringSubmatch(page, -1) {
		for _, name := range label.FindAllStringSubmatch(match[2], -1) {
			found = append(found, match[1]+" with label "+name[1])
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}
