package connector

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/gen/golden"
)

func TestGolden(t *testing.T) { golden.Check(t, Generate) }

func TestFaultsNamePlace(t *testing.T) {
	for name, test := range map[string]struct{ spec, want string }{
		"source twice":   {"sources:\n  - {variant: A, name: A, doc: d}\n  - {variant: A, name: A, doc: d}\n", `spec/connector/m.yaml:3:5: source "A" needs a new variant`},
		"unknown form":   {"sources:\n  - {variant: A, name: A, doc: d, quiesce: [NAP]}\n", `source "A": unknown quiesce form "NAP"`},
		"fact unstated":  {"facts: [{name: f, doc: d}]\nsources: [{variant: A, name: A, doc: d}]\n", `source "A" must state facts.f`},
		"unknown fact":   {"sources: [{variant: A, name: A, doc: d, facts: {f: true}}]\n", `source "A": unknown fact "f"`},
		"place unstated": {"sources: [{variant: A, name: A, doc: d}]\n", `source "A" must state placed`},
		"no reason":      {"sources: [{variant: A, name: A, doc: d, rewind: {to: START}}]\n", `source "A" must state rewind.reason`},
		"sink nameless":  {"sinks:\n  - {variant: A, doc: d, codec: REQUIRED, construction: FULL}\n", `sink "A" needs a new variant, a name and a doc`},
		"client twice":   {"clients: [{type: A}, {type: A}]\n", `client type "A" twice`},
		"unknown group":  {"clients: [{type: A, groups: [tls]}]\n", `client type "A": unknown group "tls"`},
		"unknown kind":   {"clients: [{type: A, settings: [{name: a, kind: colour}]}]\n", `client type "A": setting "a" has the unknown kind "colour"`},
		"number unbound": {"groups: [{name: g, settings: [{name: a, kind: number}]}]\n", `group "g": setting "a" needs most`},
		"choice empty":   {"clients: [{type: A, settings: [{name: a, kind: choice}]}]\n", `setting "a" needs choices`},
		"sink codec":     {"sinks:\n  - {variant: A, name: A, doc: d, codec: PERHAPS, construction: FULL}\n", `sink "A" needs codec REQUIRED`},
	} {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, golden.Fault(t, Generate, "connector/m.yaml", test.spec), test.want)
		})
	}
}

func TestPaths(t *testing.T) {
	require.Equal(t, "consumer_group", snake("ConsumerGroup"))
}

func TestSettingsAfterAReleaseAreUnreleased(t *testing.T) {
	root := t.TempDir()
	for _, folder := range []string{"connector", "released"} {
		require.NoError(t, os.MkdirAll(filepath.Join(root, "spec", folder), 0o755))
	}
	declare := func(settings string) {
		require.NoError(t, os.WriteFile(filepath.Join(root, "spec", "connector", "client.yaml"), []byte("clients: [{type: A, settings: ["+settings+"]}]"), 0o644))
	}
	declare("{name: mode, kind: choice, choices: [a], default: a, doc: Mode.}")
	require.NoError(t, Keep(root, 1))
	declare("{name: mode, alias: way, kind: choice, choices: [a, b], default: a, doc: Mode.}, {name: role, doc: Role.}")
	c, err := load(root)
	require.NoError(t, err)
	require.Equal(t, []string{"mode=b", "role", "way"}, c.Clients[0].Unreleased)
}
