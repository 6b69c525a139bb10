package app

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// conjunction is a flag whose conditions must all hold.
type conjunction struct {
	joined *string
	parts  []string
}

func (c *conjunction) String() string { return *c.joined }
func (*conjunction) Type() string     { return "string" }

func (c *conjunction) Set(text string) error {
	if strings.TrimSpace(text) != "" {
		c.parts = append(c.parts, text)
	}
	if *c.joined = strings.Join(c.parts, ") AND ("); len(c.parts) > 1 {
		*c.joined = "(" + *c.joined + ")"
	}
	return nil
}

// single is a flag of which only the last value counts.
type single struct {
	pflag.Value
	given, replaced bool
}

func (s *single) Set(text string) error {
	before := s.String()
	err := s.Value.Set(text)
	s.given, s.replaced = true, s.replaced || s.given && s.String() != before
	return err
}

// tellReplaced makes a command tell of each of its own flags that has lost a value to a later one.
func (a *application) tellReplaced(command *cobra.Command) *cobra.Command {
	command.Flags().VisitAll(func(flag *pflag.Flag) {
		switch flag.Value.(type) {
		case pflag.SliceValue, *conjunction:
		default:
			flag.Value = &single{Value: flag.Value}
		}
	})
	command.PreRun = func(c *cobra.Command, _ []string) {
		c.Flags().Visit(func(flag *pflag.Flag) {
			if s, is := flag.Value.(*single); is && s.replaced {
				a.printer.Remark(fmt.Sprintf("--%s is given more than once, and only '%s' counts", flag.Name, s))
			}
		})
	}
	return command
}
