package manpage

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"nervix/generated/failure"
)

// Offer gives a program the hidden flag --write-manual DIR, which writes a page for each command instead of
// running the program.
func Offer(root *cobra.Command) {
	const flag = "write-manual"
	folder := root.Flags().String(flag, "", "")
	_ = root.Flags().MarkHidden(flag)
	run := root.RunE
	root.RunE = func(c *cobra.Command, arguments []string) error {
		if *folder == "" {
			return run(c, arguments)
		}
		return write(root, *folder)
	}
}

func write(c *cobra.Command, folder string) error {
	path := filepath.Join(folder, name(c)+".1")
	if err := os.WriteFile(path, []byte(page(c)), 0o644); err != nil {
		return (&failure.WriteFailed{Path: path}).WithCause(failure.Safe(err))
	}
	for _, below := range commands(c) {
		if err := write(below, folder); err != nil {
			return err
		}
	}
	return nil
}

func name(c *cobra.Command) string { return strings.ReplaceAll(c.CommandPath(), " ", "-") }

func commands(c *cobra.Command) (shown []*cobra.Command) {
	for _, below := range c.Commands() {
		if below.IsAvailableCommand() {
			shown = append(shown, below)
		}
	}
	return shown
}

func page(c *cobra.Command) string {
	c.InitDefaultHelpFlag()
	var out strings.Builder
	section := func(title, body string) {
		if body != "" {
			fmt.Fprintf(&out, ".SH %s\n%s", title, body)
		}
	}
	fmt.Fprintf(&out, ".TH %s 1 \"\" \"Nervix %s\" \"Nervix manual\"\n.nh\n.ad l\n", strings.ToUpper(name(c)), escape(c.Root().Version))
	section("NAME", escape(name(c)+" - "+c.Short)+"\n")
	section("SYNOPSIS", escape(c.UseLine())+"\n")
	section("DESCRIPTION", prose(c.Long))
	var list strings.Builder
	for _, below := range commands(c) {
		fmt.Fprintf(&list, ".TP\n\\fB%s\\fR(1)\n%s\n", escape(name(below)), escape(below.Short))
	}
	section("COMMANDS", list.String())
	section("OPTIONS", options(c.LocalFlags()))
	section("EXAMPLES", prose(c.Example))
	if c.HasParent() {
		section("SEE ALSO", fmt.Sprintf("\\fB%s\\fR(1) has the options of all commands.\n", escape(name(c.Root()))))
	}
	return out.String()
}

func options(flags *pflag.FlagSet) string {
	var out strings.Builder
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		names := "--" + f.Name
		if f.Shorthand != "" {
			names = "-" + f.Shorthand + ", " + names
		}
		value, usage := pflag.UnquoteUsage(f)
		switch f.DefValue {
		case "", "false", "0", "0s", "[]":
		default:
			usage += " (default " + f.DefValue + ")"
		}
		fmt.Fprintf(&out, ".TP\n\\fB%s\\fR \\fI%s\\fR\n%s\n", escape(names), escape(value), escape(usage))
	})
	return out.String()
}

// prose fills paragraphs. One with an indented line is a table or an example, and keeps its lines.
func prose(text string) string {
	var paragraphs []string
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		switch paragraph = strings.Trim(paragraph, "\n"); {
		case paragraph == "":
		case strings.Contains("\n"+paragraph, "\n ") || strings.Contains(paragraph, "\t"):
			paragraphs = append(paragraphs, ".nf\n"+escape(paragraph)+"\n.fi\n")
		default:
			paragraphs = append(paragraphs, escape(paragraph)+"\n")
		}
	}
	return strings.Join(paragraphs, ".PP\n")
}

// escape keeps text from being read as requests, and keeps dashes and quotes fit to be copied.
func escape(text string) string {
	var out strings.Builder
	last := '\n'
	for _, r := range text {
		switch special, is := specials[r]; {
		case is:
			out.WriteString(special)
		case r == '.' && last == '\n':
			out.WriteString(`\&.`)
		case r > '~':
			fmt.Fprintf(&out, `\[u%04X]`, r)
		default:
			out.WriteRune(r)
		}
		last = r
	}
	return out.String()
}

var specials = map[rune]string{'\\': `\e`, '-': `\-`, '\'': `\(aq`, '"': `\(dq`, '`': `\(ga`, '~': `\(ti`, '^': `\(ha`}
