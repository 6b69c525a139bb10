package duration_test

import (
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"nervix/cmd/duration"
	"nervix/generated/setting"
)

func TestFlagsTakeTheDurationsOfStatements(t *testing.T) {
	const day = 24 * time.Hour
	for text, want := range map[string]time.Duration{"7d": 7 * day, "1y": 365*day + 6*time.Hour, "1d12h": 36 * time.Hour, "90min": 90 * time.Minute, "0": 0, "5µs": 5000} {
		settings, flags := setting.NewServer(), pflag.NewFlagSet("", pflag.ContinueOnError)
		settings.Register(flags)
		duration.Widen(flags)
		require.NoError(t, flags.Parse([]string{"--transaction-tombstone-retention", text}))
		require.NoError(t, settings.Load(func(name string) (string, bool) { return text, name == "NERVIX_TRANSACTION_IDLE_TIMEOUT" }))
		require.Equal(t, []time.Duration{want, want}, []time.Duration{settings.TransactionTombstoneRetention, settings.TransactionIdleTimeout})
		require.ErrorContains(t, flags.Set("drain-timeout", "7x"), "unknown unit of time")
	}
}
