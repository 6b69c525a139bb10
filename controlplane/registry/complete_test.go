package registry_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

const ordersRelay = `
CREATE BRANCH by_tenant (tenant STRING) TTL 1h;
CREATE RELAY orders (tenant STRING, amount I32, note STRING OPTIONAL, card STRING SENSITIVE) BRANCHED BY by_tenant;
CREATE CLIENT db TYPE POSTGRES CONFIG {};
CREATE CLIENT web TYPE HTTP CONFIG {};
`

func texts(g *registry.Graph) (all []string) {
	for _, m := range g.Models() {
		all = append(all, grammar.Render(m))
	}
	return all
}

func TestShortStatementsAreTheirFullForms(t *testing.T) {
	const branched, batch = " BRANCHED BY by_tenant", " BATCH MAX MESSAGES 1000 MAX SIZE 1MiB"
	const inferencer = "CREATE INFERENCER n FROM orders USING RESOURCE m FILE 'n' INPUTS {'x' DENSE TENSOR<F32>[] = amount AS F32} OUTPUT SCHEMA {'Y:0' DENSE TENSOR<F32>[DYNAMIC]}"
	derived := func(fields string) string { return "CREATE RELAY r (" + fields + ")" + branched + ";" }
	for short, full := range map[string]string{
		"CREATE JUNCTION j FROM orders INTO r WHERE amount > 1": derived("tenant STRING, amount I32, note STRING OPTIONAL, card STRING SENSITIVE") +
			"CREATE JUNCTION j FROM orders" + branched + " TO r INHERIT ALL WHERE amount > 1",
		// A bare name reads the input until the route has set it, and nothing is widened.
		"CREATE JUNCTION j FROM orders INTO r SET a = amount, b = a * a, n = lower(note), c = upper(card) WHERE tenant != 'x' AND b > 1": derived("a I32, b I32, n STRING OPTIONAL, c STRING SENSITIVE") +
			"CREATE JUNCTION j FROM orders" + branched + " TO r SET a = input.amount, b = a * a, n = lower(input.note), c = upper(input.card) WHERE input.tenant != 'x' AND b > 1",
		// An inherited field keeps its place when it changes its type.
		"CREATE JUNCTION j FROM orders INTO r INHERIT ALL EXCEPT card SET amount = amount AS F64, note = coalesce(note, tenant), tenant = upper(tenant)": derived("tenant STRING, amount F64, note STRING") +
			"CREATE JUNCTION j FROM orders" + branched + " TO r INHERIT ALL EXCEPT card, amount, note SET amount = input.amount AS F64, note = coalesce(input.note, input.tenant), tenant = upper(input.tenant)",
		"CREATE DEDUPLICATOR d FROM orders DEDUPLICATE ON amount MAX TIME 1h INTO r INHERIT card LEAK SENSITIVE, amount": derived("card STRING, amount I32") +
			"CREATE DEDUPLICATOR d FROM orders DEDUPLICATE ON amount MAX TIME 1h" + branched + " TO r INHERIT card LEAK SENSITIVE, amount",
		"CREATE WINDOW PROCESSOR w FROM orders WIDTH 2 MESSAGES STEP 2 MESSAGES INTO r SET amount = max(amount), least = min(amount), span = amount - least, note = last(note)": derived("amount I32, least I32, span I32, note STRING OPTIONAL") +
			"CREATE WINDOW PROCESSOR w FROM orders WIDTH 2 MESSAGES STEP 2 MESSAGES" + branched + " TO r SET amount = max(input.amount), least = min(input.amount), span = amount - least, note = last(input.note)",
		"CREATE WINDOW PROCESSOR w FROM orders WIDTH 1m ALIGNED GROUP BY note, card, tenant INTO r SET n = sum(amount), tenant = length(tenant) ORDER BY n DESC RANK AS place": derived("note STRING OPTIONAL, card STRING SENSITIVE, n I32, tenant I64, place I64") +
			"CREATE WINDOW PROCESSOR w FROM orders WIDTH 1m ALIGNED GROUP BY note, card, tenant" + branched + " TO r SET n = sum(input.amount), tenant = length(tenant) ORDER BY n DESC RANK AS place",
		"CREATE BRANCH b (amount I32) TTL 1h; CREATE REINGESTOR m FROM orders INTO r MATERIALIZED INHERIT amount BRANCHED BY b; CREATE GENERATOR g USING MATERIALIZED STATE r EACH 1s INTO q SET n = relay_state.r.amount": `
			CREATE BRANCH b (amount I32) TTL 1h; CREATE RELAY r (amount I32) BRANCHED BY b WITH MATERIALIZED STATE LAST BY TIMESTAMP; CREATE RELAY q (n I32) BRANCHED BY b;
			CREATE REINGESTOR m FROM orders TO r INHERIT amount BRANCHED BY b SET amount = output.amount;
			CREATE GENERATOR g USING MATERIALIZED STATE r EACH 1s BRANCHED BY b TO q SET n = relay_state.r.amount`,
		"CREATE INGESTOR i FROM ENDPOINT '/in' DECODE JSON (tenant STRING NAMED 'Tenant', at DATETIME, due DATETIME AS EPOCH_MS OPTIONAL) TO orders INHERIT tenant SET amount = 1, card = '' INTO r": `
			CREATE VHOST localhost localhost; CREATE ENDPOINT i ON localhost PATH '/in' TYPE HTTP;
			CREATE SCHEMA i (tenant STRING, at DATETIME, due DATETIME OPTIONAL); CREATE RELAY r (tenant STRING, at DATETIME, due DATETIME OPTIONAL);
			CREATE WIRE JSON SCHEMA i MODE LOOSE (tenant STRING NAMED 'Tenant', at STRING, due NUMBER OPTIONAL);
			CREATE CODEC i FROM WIRE JSON SCHEMA i TO SCHEMA i ENCODE at AS RFC3339, due AS EPOCH_MS;
			CREATE INGESTOR i FROM ENDPOINT i DECODE USING i TO orders INHERIT tenant SET amount = 1, card = ''` + branched + ` SET tenant = output.tenant TO r INHERIT ALL UNBRANCHED`,
		"CREATE INGESTOR i FROM ENDPOINT '/in' DECODE JSON STRICT (a STRING) INTO i" + branched + " SET tenant = lower(a); CREATE VHOST site example.com, localhost": `
			CREATE VHOST site example.com, localhost; CREATE ENDPOINT i ON site PATH '/in' TYPE HTTP; CREATE RELAY i (a STRING)` + branched + `;
			CREATE WIRE JSON SCHEMA i MODE STRICT (a STRING); CREATE CODEC i FROM WIRE JSON SCHEMA i TO SCHEMA i;
			CREATE INGESTOR i FROM ENDPOINT i DECODE USING i TO i INHERIT ALL` + branched + ` SET tenant = lower(output.a)`,
		"CREATE JUNCTION j FROM orders INTO r INHERIT amount, note; CREATE EMITTER e FROM r TO POSTGRES db INSERT TO TABLE t ON CONFLICT ('amount') DO UPDATE": derived("amount I32, note STRING OPTIONAL") +
			"CREATE JUNCTION j FROM orders" + branched + " TO r INHERIT amount, note;" +
			"CREATE EMITTER e FROM r TO POSTGRES db INSERT TO TABLE t VALUES {'amount' = input.amount, 'note' = input.note} ON CONFLICT ('amount') DO UPDATE",
		"CREATE HASH MAP h KEY k FROM RESOURCE m PATH 'f.csv' DECODE CSV SEPARATOR ';' (k STRING, cents I64 AS DECIMAL 2, at DATETIME)": `
			CREATE SCHEMA h (k STRING, cents I64, at DATETIME); CREATE CODEC h FROM CSV SEPARATOR ';' TO SCHEMA h ENCODE cents AS DECIMAL 2;
			CREATE HASH MAP h KEY k FROM RESOURCE m PATH 'f.csv' DECODE USING h`,
		"CREATE INGESTOR i FROM ENDPOINT '/' REQUIRE SIGNATURE HEADER 'x-s' SECRET key DECODE JSON (cents I64 PATH '$.a.b' AS DECIMAL 2, day DATETIME AS DATE, more JSON REST) INTO i;" +
			"CREATE EMITTER e FROM i TO HTTP web PATH '/' ENCODE JSON REST more INHERIT more": `
			CREATE VHOST localhost localhost; CREATE ENDPOINT i ON localhost PATH '/' TYPE HTTP REQUIRE SIGNATURE HEADER 'x-s' SECRET key;
			CREATE RELAY i (cents I64, day DATETIME, more JSON); CREATE WIRE JSON SCHEMA i MODE LOOSE (cents NUMBER PATH '$.a.b', day STRING, more OBJECT REST);
			CREATE CODEC i FROM WIRE JSON SCHEMA i TO SCHEMA i ENCODE day AS DATE, cents AS DECIMAL 2;
			CREATE INGESTOR i FROM ENDPOINT i DECODE USING i TO i INHERIT ALL UNBRANCHED;
			CREATE SCHEMA e (more JSON); CREATE WIRE JSON SCHEMA e MODE LOOSE (more OBJECT REST); CREATE CODEC e FROM WIRE JSON SCHEMA e TO SCHEMA e;
			CREATE EMITTER e FROM i TO HTTP web PATH '/' ENCODE USING e INHERIT more`,
		"CREATE EMITTER e FROM orders TO HTTP web PATH concat('/', tenant) ENCODE JSON SET at = now(), n = amount": `
			CREATE SCHEMA e (at DATETIME, n I32); CREATE WIRE JSON SCHEMA e MODE LOOSE (at STRING, n INTEGER);
			CREATE CODEC e FROM WIRE JSON SCHEMA e TO SCHEMA e ENCODE at AS RFC3339;
			CREATE EMITTER e FROM orders TO HTTP web PATH concat('/', input.tenant) ENCODE USING e SET at = now(), n = input.amount`,
		"CREATE INGESTOR i FROM CLIENT (a I64, b STRING) INTO r; CREATE EMITTER e FROM r TO CLIENT; CREATE SCHEMA s (b STRING); CREATE EMITTER f FROM r TO CLIENT SCHEMA s" + batch: `
			CREATE SCHEMA i (a I64, b STRING); CREATE RELAY r (a I64, b STRING); CREATE INGESTOR i FROM CLIENT SCHEMA i TO r INHERIT ALL UNBRANCHED;
			CREATE SCHEMA e (a I64, b STRING); CREATE EMITTER e FROM r TO CLIENT SCHEMA e INHERIT ALL` + batch + `;
			CREATE SCHEMA s (b STRING); CREATE EMITTER f FROM r TO CLIENT SCHEMA s INHERIT ALL EXCEPT a` + batch,
		"CREATE WASM PROCESSOR g FROM orders USING RESOURCE m FILE 'g' INTO r (sum I64) INTO q": derived("sum I64") +
			"CREATE RELAY q (tenant STRING, amount I32, note STRING OPTIONAL, card STRING SENSITIVE)" + branched + ";" +
			"CREATE WASM PROCESSOR g FROM orders USING RESOURCE m FILE 'g' MAX FUEL 1000000000 MAX MEMORY 64MiB" + branched + " TO r TO q",
		inferencer + " INTO r": derived("y_0 VEC<F32>") + inferencer + branched + " TO r SET y_0 = y_0",
		// The relay keeps a name that it shares with a step of other fields.
		"CREATE INGESTOR r FROM ENDPOINT '/' DECODE TEXT (a STRING) INTO r INHERIT ALL SET n = length(a); CREATE EMITTER r FROM r TO CLIENT INHERIT n": `
			CREATE VHOST localhost localhost; CREATE ENDPOINT r ON localhost PATH '/' TYPE HTTP;
			CREATE SCHEMA r_source (a STRING); CREATE CODEC r FROM TEXT TO SCHEMA r_source; CREATE RELAY r (a STRING, n I64);
			CREATE INGESTOR r FROM ENDPOINT r DECODE USING r TO r INHERIT ALL SET n = length(a) UNBRANCHED;
			CREATE SCHEMA r_sink (n I64); CREATE EMITTER r FROM r TO CLIENT SCHEMA r_sink INHERIT n` + batch,
		"CREATE INGESTOR r FROM CLIENT (a STRING) INTO r INHERIT ALL SET a = lower(a)": `
			CREATE RELAY r (a STRING); CREATE INGESTOR r FROM CLIENT SCHEMA r TO r INHERIT ALL SET a = lower(input.a) UNBRANCHED`,
		"CREATE OR REPLACE JOIN orders FROM orders WITH HTTP web PATH '/' DECODE TEXT (tier STRING) ON MISSING DROP INTO r SET tier = right.tier": derived("tier STRING") + `
			CREATE SCHEMA orders_source (tier STRING); CREATE CODEC orders FROM TEXT TO SCHEMA orders_source;
			CREATE JOIN orders FROM orders WITH HTTP web PATH '/' DECODE USING orders ON MISSING DROP` + branched + " TO r SET tier = right.tier",
	} {
		expanded := registrytest.Graph(t, ordersRelay+short)
		require.Equal(t, texts(registrytest.Graph(t, ordersRelay+full)), texts(expanded), short)
		require.Equal(t, texts(expanded), texts(registrytest.Graph(t, strings.Join(texts(expanded), ";"))), "the full form stands by itself")
	}
}

func TestALongStatementThatSendsNullsToAClientKeepsItsMeaning(t *testing.T) {
	inherit := func(batch string) model.Inherit {
		graph := registrytest.Graph(t, "CREATE RELAY r (a I64 OPTIONAL); CREATE EMITTER e FROM r TO CLIENT SCHEMA r"+batch)
		m, _ := graph.Find(model.Key{Kind: model.KindEmitter, Name: "e"})
		return m.(*model.Emitter).Construction.Inherit
	}
	require.Nil(t, inherit(" BATCH MAX MESSAGES 1 MAX SIZE 1MiB"))
	require.Equal(t, &model.InheritAll{}, inherit(""))
}

const shortGraph = ordersRelay + `
CREATE INGESTOR posts FROM ENDPOINT '/posts' DECODE JSON (tenant STRING, amount I32) INTO posts BRANCHED BY by_tenant;
CREATE INGESTOR more FROM ENDPOINT '/more' DECODE USING posts TO late INHERIT ALL;
CREATE DEDUPLICATOR once FROM posts DEDUPLICATE ON amount MAX TIME 1h INTO firsts;
CREATE JUNCTION split FROM firsts INTO late WHERE amount < 0 INTO latest MATERIALIZED;
CREATE JUNCTION priced FROM orders USING MATERIALIZED STATE latest REQUIRED SKIP INTO priced SET n = relay_state.latest.amount;
CREATE EMITTER out FROM late TO POSTGRES db INSERT TO TABLE t;
CREATE EMITTER hook FROM priced TO HTTP web PATH '/' ENCODE JSON;
CREATE INGESTOR sales FROM CLIENT (cents I64) INTO sales INHERIT ALL SET euros = cents / 100;
CREATE EMITTER sales FROM sales TO CLIENT INHERIT euros;
CREATE EMITTER firsts FROM firsts TO CLIENT;
`

func TestOrderOfShortStatementsDoesNotMatter(t *testing.T) {
	want, statements := texts(registrytest.Graph(t, shortGraph)), registrytest.Statements(t, shortGraph)
	rapid.Check(t, func(rt *rapid.T) {
		shuffled := rapid.Permutation(statements).Draw(rt, "order")
		candidate, err := registrytest.Empty(t).Apply(shuffled, registry.Options{})
		require.NoError(rt, err)
		require.Equal(rt, want, texts(candidate.Graph))

		run := registrytest.Empty(t).Run(registry.Options{})
		for i, s := range shuffled {
			run.Add(s.(statement.ModelStatement))
			_, err := registrytest.Empty(t).Apply(shuffled[:i+1], registry.Options{Provisional: true})
			require.NoError(rt, err, "a transaction takes each statement before those that it needs")
		}
		require.Equal(rt, want, texts(run.Graph()))
	})
}

func TestNewFieldFlowsThroughReplacedSteps(t *testing.T) {
	base := registrytest.Graph(t, shortGraph)
	replace := func(text string) []statement.Statement {
		statements := registrytest.Statements(t, strings.ReplaceAll(text, "CREATE ", "CREATE OR REPLACE "))
		slices.Reverse(statements)
		return statements
	}
	same, err := base.Apply(replace(shortGraph), registry.Options{})
	require.NoError(t, err)
	for _, outcome := range same.Outcomes {
		require.True(t, outcome.Unchanged, "%v", outcome)
	}
	wider := strings.Replace(shortGraph, "JSON (tenant STRING,", "JSON (tenant STRING, fresh BOOL,", 1)
	changed, err := base.Apply(replace(wider), registry.Options{})
	require.NoError(t, err)
	require.Equal(t, texts(registrytest.Graph(t, wider)), texts(changed.Graph))
}

func TestMistakesOfShortStatementsPointToTheirClauses(t *testing.T) {
	type mistake struct {
		code failure.Code
		at   string
	}
	for text, want := range map[string]mistake{
		"CREATE JUNCTION j FROM orders INTO r SET a = NULL":                                                            {failure.CodeUntypedNull, "NULL"},
		"CREATE JUNCTION j FROM orders INTO r SET a = amont, b = a; CREATE JUNCTION k FROM r INTO q":                   {failure.CodeUnknownIdentifier, "amont"},
		"CREATE JUNCTION j FROM order INTO r; CREATE JUNCTION k FROM r INTO q":                                         {failure.CodeUnknownReference, "order"},
		"CREATE JUNCTION j FROM orders INTO r SET a = udf::f(amount)":                                                  {failure.CodeUnknownReference, "f"},
		"CREATE WINDOW PROCESSOR w FROM orders WIDTH 1m ALIGNED GROUP BY note INTO r SET n = count(*) ORDER BY 2 DESC": {failure.CodeMisplacedClause, "2"},
		`CREATE WINDOW PROCESSOR w FROM orders WIDTH 1m ALIGNED GROUP BY note INTO r SET n = count(*) ORDER BY n, "n"`: {failure.CodeMisplacedClause, `"n"`},
		"CREATE WINDOW PROCESSOR w FROM orders WIDTH 1m ALIGNED GROUP BY nope INTO r SET t = input.tenant":             {failure.CodeUnknownIdentifier, "nope"},
		"CREATE JUNCTION j FROM a INTO b; CREATE JUNCTION k FROM b INTO a":                                             {failure.CodeCircularInto, "j"},
		"CREATE SCHEMA r (a I64); CREATE JUNCTION j FROM orders INTO r":                                                {failure.CodeImpliedConflict, "r"},
		"CREATE OR REPLACE JUNCTION j FROM orders INTO r INTO r SET a = 1":                                             {failure.CodeImpliedConflict, "r"},
		"CREATE EMITTER e FROM orders TO HTTP web PATH '/' ENCODE JSON INHERIT card":                                   {failure.CodeSensitiveLeak, "card"},
		"CREATE EMITTER e FROM orders TO POSTGRES db INSERT TO TABLE t":                                                {failure.CodeSensitiveLeak, "POSTGRES db INSERT TO TABLE t"},
		"CREATE INGESTOR i FROM ENDPOINT '/in' ON site DECODE JSON (a I64) INTO r":                                     {failure.CodeUnknownReference, "site"},
		"CREATE INGESTOR i FROM ENDPOINT '/in' DECODE JSON (a I64 AS EPOCH) INTO r":                                    {failure.CodeCodecEncoding, "AS EPOCH"},
		"CREATE INGESTOR i FROM ENDPOINT '/in' DECODE JSON (a I64) INTO r BRANCHED BY by_tenant":                       {failure.CodeMissingSet, "BRANCHED BY by_tenant"},
		"CREATE INGESTOR i FROM ENDPOINT '/in' DECODE JSON (a I64 AS EPOCH) INTO i SET b = a":                          {failure.CodeCodecEncoding, "AS EPOCH"},
		"CREATE RELAY r (end I64, a I64); CREATE SCHEMA s (a I64); CREATE EMITTER e FROM r TO CLIENT SCHEMA s":         {failure.CodeInvalidName, "CLIENT SCHEMA s"},
		"CREATE EMITTER e FROM orders TO CLIENT":                                                                       {failure.CodeSensitiveLeak, "CLIENT"},
		"CREATE JUNCTION j FROM later INTO r; ALTER JUNCTION j SET DETACHED; CREATE RELAY later (a I64)":               {failure.CodeUnknownReference, "later"},
	} {
		request, err := grammar.Parse(text)
		require.NoError(t, err, text)
		_, err = registrytest.Graph(t, ordersRelay).Apply(registrytest.Statements(t, text), registry.Options{})
		found := violation.All(err)
		require.Len(t, found, 1, "%s: %v", text, err)
		start, end := request.Statements[found[0].Statement-1].Spans.Locate(found[0].Failure.Where().Path)
		require.Equal(t, want, mistake{found[0].Failure.Code(), text[start:end]}, "%s: %v", text, err)
	}
}

func TestImpliedModelsHaveNoOwner(t *testing.T) {
	graph := registrytest.Graph(t, "CREATE INGESTOR i FROM ENDPOINT '/in' DECODE JSON (a I64) INTO r; ALTER RELAY r SET CAPACITY 4")
	dropped, err := graph.Apply(registrytest.Statements(t, "DROP INGESTOR i"), registry.Options{})
	require.NoError(t, err)
	require.Len(t, dropped.Graph.Models(), len(graph.Models())-1)
	require.ElementsMatch(t, []model.Key{
		{Kind: model.KindEndpoint, Name: "i"}, {Kind: model.KindCodec, Name: "i"}, {Kind: model.KindSchema, Name: "i"}, {Kind: model.KindWireJsonSchema, Name: "i"},
	}, dropped.Outcomes[0].Unused(dropped.Graph))
}
