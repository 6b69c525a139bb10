package duration

import (
	"fmt"
	"time"

	"github.com/spf13/pflag"

	"nervix/grammar/quantity"
)

// Widen lets the duration flags of a set, and their environment variables, also take the units of NSPL, such as 7d.
func Widen(flags *pflag.FlagSet) {
	flags.VisitAll(func(flag *pflag.Flag) {
		if flag.Value.Type() == "duration" {
			flag.Value = value{flag.Value}
			if flag.DefValue == "0s" {
				flag.DefValue = "0" // by which help knows a default that it need not show
			}
		}
	})
}

// value takes what the flag itself takes, such as 0, and then what NSPL does.
type value struct{ pflag.Value }

func (v value) Set(text string) error {
	if v.Value.Set(text) == nil {
		return nil
	}
	span, err := quantity.Duration(text)
	if err != nil {
		return fmt.Errorf("it is no duration such as 30s or 7d: %w", err)
	}
	return v.Value.Set(time.Duration(span.Nanoseconds).String())
}
