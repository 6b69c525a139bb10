package planner_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/runtime/program"
)

const priced = `
CREATE SCHEMA s (gross F64, name STRING, alias STRING OPTIONAL);
CREATE RELAY r SCHEMA s UNBRANCHED;
CREATE RELAY q SCHEMA s UNBRANCHED;
CREATE UDF net ARGS (gross F64, rate F64) RETURNS F64 AS round(gross / (1.0 + rate));
CREATE UDF folded ARGS (name STRING) RETURNS STRING AS lower(trim(name));
`

func setting(assignment string) string {
	return "CREATE JUNCTION j FROM r UNBRANCHED TO q INHERIT ALL SET " + assignment + " FLUSH IMMEDIATE ON MESSAGE ERROR LOG;"
}

func nodeNamed(planned *revision.ExecutionRevision, name string) *revision.Node {
	for i := range planned.Nodes {
		if planned.Nodes[i].Identity.Name == name {
			return &planned.Nodes[i]
		}
	}
	return nil
}

func TestAnInlinedFunctionHasTheStepsOfItsExpression(t *testing.T) {
	steps := func(assignment string) (kinds []string) {
		operations := nodeNamed(plan(t, priced+setting(assignment)), "j").Plan.(*revision.Processor).Routes[0].Construction.Operations
		for _, instruction := range operations[len(operations)-1].(*revision.AssignColumn).Value.Instructions {
			kinds = append(kinds, strings.Split(step(instruction.Step), " r")[0])
		}
		return kinds
	}
	require.ElementsMatch(t, steps("gross = round(input.gross / (1.0 + 0.19))"), steps("gross = udf::net(input.gross, 0.19)"))
	require.ElementsMatch(t, steps("alias = lower(trim(input.alias))"), steps("alias = udf::folded(input.alias)"))
}

// doubled declares functions of which each calls the one before twice.
func doubled(count int, body string) string {
	text := "CREATE UDF f0 ARGS (x BOOL) RETURNS BOOL AS x AND x;"
	for i := 1; i <= count; i++ {
		text += fmt.Sprintf("CREATE UDF f%d ARGS (x BOOL) RETURNS BOOL AS %s;", i, strings.ReplaceAll(body, "udf::f", fmt.Sprint("udf::f", i-1)))
	}
	return text
}

func TestACorrelatorFindsKeysInsideOfFunctions(t *testing.T) {
	shared := "CREATE UDF both ARGS (x BOOL) RETURNS BOOL AS x AND x;"
	condition := "udf::folded(left.alias) = udf::folded(right.name)"
	graph := priced + shared + "CREATE RELAY other SCHEMA s UNBRANCHED; CREATE CORRELATOR c LEFT FROM r RIGHT FROM other CORRELATE WHERE udf::both(" + condition + `)
		MATCH EARLIEST MAX TIME 5s ON CORRELATION TIMEOUT DROP, DROP UNBRANCHED TO q SET gross = left.gross, name = right.name FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
	left, right := program.EqualityKeys(&nodeNamed(plan(t, graph), "c").Plan.(*revision.Processor).Operation.(*revision.Correlator).Where)
	require.Len(t, left.Blocks, 1)
	require.Len(t, right.Blocks, 1)
}

func refusal(t *testing.T, base *registry.Graph, text string) error {
	_, err := base.Apply(registrytest.Statements(t, text), registry.Options{})
	return err
}

// What is accepted plans and compiles, up to the bounds.
func TestBoundsOfInlining(t *testing.T) {
	calling := func(count int) string { return setting(fmt.Sprintf("gross = (udf::f%d(input.alias = 'a') AND false) AS F64 WHERE true", count)) }
	optional := strings.Replace(priced, "gross F64,", "gross F64 OPTIONAL,", 1)
	for _, c := range []struct {
		body string
		most int
		code failure.Code
	}{
		{"udf::f(udf::f(x))", 11, failure.CodeCallsTooLarge},
		{"udf::f(coalesce(nullif(x, true), false)) OR x", 99, failure.CodeExpressionTooDeep},
	} {
		require.NotZero(t, compile(t, plan(t, optional+doubled(c.most, c.body)+calling(c.most))))
		require.ErrorIs(t, refusal(t, registrytest.Empty(t), optional+doubled(c.most+1, c.body)+calling(c.most+1)), c.code)
	}
	require.ErrorIs(t, refusal(t, registrytest.Empty(t), doubled(90, "udf::f(udf::f(x))")), failure.CodeCallsTooLarge)
}

func TestStateIsNamedByWhatItsFunctionsCompute(t *testing.T) {
	const keyed = `CREATE UDF key ARGS (name STRING) RETURNS STRING AS udf::folded(name);
		CREATE DEDUPLICATOR d FROM r DEDUPLICATE ON udf::key(input.name) MAX TIME 1m UNBRANCHED TO q INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`
	before := registrytest.Graph(t, priced+keyed)
	for change, continues := range map[string]bool{
		"CREATE OR REPLACE UDF folded ARGS (other STRING) RETURNS STRING AS lower(trim(other));":                                     true,
		"CREATE OR REPLACE UDF folded ARGS (name STRING) RETURNS STRING AS upper(trim(name));":                                       false,
		"CREATE OR REPLACE UDF folded WITH ROTO_0_13 ARGS (name STRING) RETURNS STRING CODE 'fn folded(s: String) -> String { s }';": false,
	} {
		_, goesOn := planner.Continues(before, registrytest.Apply(t, before, change), model.Key{Kind: model.KindDeduplicator, Name: "d"})
		require.Equal(t, continues, goesOn, change)
	}
}

// A release has stored code unchecked. Such a domain opens and can be changed; only a step that calls the code is refused.
func TestStoredCodeThatCannotRun(t *testing.T) {
	const function = "UDF bad WITH ROTO_0_11 ARGS (a F64) RETURNS F64 CODE "
	stored := func(text string) *registry.Graph {
		models := registrytest.Graph(t, priced).Models()
		for _, s := range registrytest.Statements(t, "CREATE "+function+"'\nno code at all';"+text) {
			models = append(models, s.(*statement.CreateModel).Model)
		}
		graph, err := registry.NewGraph("shop", models)
		require.NoError(t, err)
		require.NoError(t, graph.Validate(registry.Options{}))
		return graph
	}
	caller := setting("gross = udf::bad(input.gross)")

	unused := stored("")
	_, err := planner.Plan(schedule(t, unused, record.DomainStatusRunning), 7, nil)
	require.NoError(t, err)
	require.ErrorIs(t, refusal(t, unused, caller), failure.CodeFunctionUnusable)
	require.ErrorIs(t, refusal(t, unused, "CREATE UDF g ARGS (a F64) RETURNS F64 AS udf::bad(a);"), failure.CodeFunctionUnusable)
	_, err = planner.Subscription(unused, "r", registrytest.Statements(t, "CREATE SUBSCRIPTION s TO r WHERE udf::bad(gross) > 1.0;")[0].(*statement.CreateSubscription).Where)
	require.ErrorIs(t, err, failure.CodeFunctionUnusable)

	used := registrytest.Apply(t, stored(caller), "ALTER SCHEMA s ADD FIELD more I64 OPTIONAL; ALTER JUNCTION j SET FILTER WHERE gross > 1.0;")
	passive, err := planner.Plan(schedule(t, used, record.DomainStatusStopped), 7, nil)
	require.NoError(t, err)
	require.Nil(t, nodeNamed(passive, "j"))
	require.EqualError(t, errors.Join(planner.Missing(used)...),
		`junction 'j': the stored code of udf 'bad' cannot run: line 2: unexpected "no", expected fn, const or test`)
	require.Empty(t, planner.Missing(registrytest.Apply(t, used, "CREATE OR REPLACE "+function+"'fn bad(a: f64) -> f64 { a }';")))
}
