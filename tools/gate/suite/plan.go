package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"
)

// plan writes what a run of the tier "ci" or "full" does. Each line begins with its kind:
//
//	debian PACKAGE
//	alone|waiting|computing TARGET [VARIABLE=VALUE]
//	left TEXT
func (t *tiers) plan(out io.Writer, tier string, changed []string) {
	var debian []string
	for _, p := range t.parts {
		runs, sample := p.Tier == tier, ""
		if tier == "ci" {
			runs, sample = runs || p.Tier == "test" || p.calledFor(changed), p.Sample
		}
		if runs {
			debian = append(debian, p.Debian...)
			fmt.Fprintln(out, strings.TrimSpace(cmp.Or(p.Lane, "alone")+" "+p.Target+" "+sample))
		}
		switch {
		case p.Tier == "own":
			fmt.Fprintf(out, "left make %s, which runs only when asked for\n", p.Target)
		case p.Tier == "full" && !runs:
			fmt.Fprintf(out, "left make %s, since nothing has changed in %s\n", p.Target, strings.Join(p.When, ", "))
		case runs && sample != "":
			fmt.Fprintf(out, "left the rest of make %s, which ran with %s\n", p.Target, sample)
		}
	}
	slices.Sort(debian)
	for _, name := range slices.Compact(debian) {
		fmt.Fprintln(out, "debian", name)
	}
}

func (p part) calledFor(changed []string) bool {
	return slices.ContainsFunc(p.When, func(folder string) bool {
		return folder == "." || slices.ContainsFunc(changed, func(file string) bool {
			return below(file, folder) && path.Ext(file) != ".md" && path.Base(file) != "doc.go"
		})
	})
}

// seriesSeconds is how far back the commits of one series reach, where nothing tells at which commit a change began.
const seriesSeconds = 4 * 60 * 60

// ask returns an answer of git, which is empty if git cannot give it.
func ask(root string, arguments ...string) string {
	text, _ := output(root, "git", arguments...)
	return strings.TrimSpace(text)
}

// changeBase returns the commit before the change: $CI_BASE, or else the point where the branch left origin/main.
// On origin/main itself the change is the latest series of commits. Without that history the result is empty.
func changeBase(root string) string {
	base := os.Getenv("CI_BASE")
	if base == "" && ask(root, "for-each-ref", "refs/remotes/origin/main") != "" {
		base = ask(root, "merge-base", "HEAD", "origin/main")
	}
	if base == "" || base == ask(root, "rev-parse", "HEAD") {
		var latest int64
		_, _ = fmt.Sscan(ask(root, "log", "-1", "--format=%ct"), &latest) // Without a commit the next command finds none either.
		base = ask(root, "rev-list", "-1", "--first-parent", fmt.Sprintf("--before=@%d", latest-seriesSeconds), "HEAD")
	}
	return base
}

// changedFiles lists the files that differ from changeBase. Without a base every file counts as changed.
func changedFiles(root string) ([]string, error) {
	base := changeBase(root)
	arguments := []string{"ls-files"}
	if base != "" {
		arguments = []string{"diff", "--name-only", "--no-renames", base, "--"}
	}
	text, err := output(root, "git", arguments...)
	return strings.Split(text, "\n"), err
}
