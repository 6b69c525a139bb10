package cluster

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/setting"
)

func settingsOf(t *testing.T, text string) (Settings, error) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, SettingsFile), []byte(text), 0o600))
	return ReadSettings(folder)
}

func TestSettingsAreReadAsPeopleSaveThem(t *testing.T) {
	for text, want := range map[string]string{
		"A=1":                              "1",
		"\uFEFFA=1\r\n":                    "1",
		"\xff\xfeA\x00=\x001\x00\r\x00":    "1",
		"# A=2\r; A=3\r\r  A = 1 \t\r":     "1",
		"A=2\n\uFEFFexport A=1\n":          "1",
		"A=":                               "",
		"A= # none":                        "",
		"A=x#y=z # it's a comment":         "x#y=z",
		"A=two  words":                     "two  words",
		`A=" a # 'b' \" \\ \$ \n "  # end`: ` a # 'b' " \ $ \n `,
		`A='C:\data\ "$HOME"'`:             `C:\data\ "$HOME"`,
		`A='it'\''s'\ ü`:                   "it's ü",
	} {
		got, err := settingsOf(t, text)
		require.NoError(t, err, text)
		require.Equal(t, Settings{"A": want}, got, text)
	}
}

func TestFaultsOfSettingsNameTheLineAndNoValue(t *testing.T) {
	for line, want := range map[string]string{
		"hunter2": "is not NAME=value", "A B=hunter2": "is not NAME=value", "A=hunter2\x00": "is not NAME=value",
		"A='hunter2": "has a quote that is not closed", `A="hunter2\"`: "has a quote that is not closed", `A=hunter2\`: "ends with a backslash",
	} {
		_, err := settingsOf(t, "# first\r\n"+line+"\r\n")
		require.ErrorIs(t, err, failure.CodeInvalidServerEnv, line)
		require.ErrorContains(t, err, "line 2 "+want)
		require.NotContains(t, err.Error(), "hunter2")
	}
}

func TestVariablesAreTheTwinsOfTheServer(t *testing.T) {
	for _, s := range setting.ServerSettings() {
		require.Equal(t, s.Environment, Variable(s.Flag))
	}
}
