package main

import (
	"bytes"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/setting"
)

// logged returns what a debug and an info line look like, without the digits of their time.
func logged(t *testing.T, settings *setting.Server) string {
	t.Helper()
	var text bytes.Buffer
	log := newLogger(settings, &text)
	log.Debug("detail")
	log.Info("event")
	return digits.ReplaceAllString(text.String(), "0")
}

var digits = regexp.MustCompile(`[0-9]+`)

func TestSettingsOfTheLogCount(t *testing.T) {
	level, format := setting.NewServer(), setting.NewServer()
	level.LogLevel, format.LogFormat = "debug", "json"
	require.NotEqual(t, logged(t, setting.NewServer()), logged(t, level))
	require.NotEqual(t, logged(t, setting.NewServer()), logged(t, format))
}
