package operations

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func read(t *testing.T, path string) string {
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func TestAlarmsAndDashboardNameMetricsThatExist(t *testing.T) {
	reference := read(t, "../../generated/reference/metrics.md")
	for _, name := range regexp.MustCompile(`nervix_\w+`).FindAllString(read(t, "alarms.yaml")+read(t, "dashboard.json"), -1) {
		require.True(t, strings.Contains(reference, "`"+strings.TrimSuffix(name, "_bucket")+"`"), name)
	}
}

// The queries of the dashboard are checked as recording rules.
func TestPromtoolTakesAlarmsAndQueries(t *testing.T) {
	if _, err := exec.LookPath("promtool"); err != nil {
		t.Skip("promtool is not installed; the Debian package is prometheus")
	}
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	require.NoError(t, json.Unmarshal([]byte(read(t, "dashboard.json")), &dashboard))
	require.NotEmpty(t, dashboard.Panels)
	rules, queries := "groups:\n- name: dashboard\n  rules:\n", filepath.Join(t.TempDir(), "queries.yaml")
	for i, panel := range dashboard.Panels {
		rules += fmt.Sprintf("  - {record: panel%d, expr: %q}\n", i, panel.Targets[0].Expr)
	}
	require.NoError(t, os.WriteFile(queries, []byte(rules), 0o600))
	for _, arguments := range [][]string{{"check", "rules", "alarms.yaml", queries}, {"test", "rules", "alarms_test.yaml"}} {
		output, err := exec.CommandContext(t.Context(), "promtool", arguments...).CombinedOutput()
		require.NoError(t, err, "%s", output)
	}
}
