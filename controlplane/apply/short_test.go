package apply

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/tools/harness/effort"
)

// applied returns the domain that a text makes on an empty server.
func applied(text string) (*Domain, error) {
	var script []string
	for piece := range grammar.Each(text) {
		if upload, is := piece.Statement.(*statement.UploadResource); is {
			root := []byte(fmt.Sprintf("%32d", len(script)))
			text = strings.Replace(text, "'"+upload.Directory+"'", "'"+definition.Directory(upload.Name, root)+"'", 1)
			script = append(script, grammar.RenderStatement(&statement.UploadResource{Name: upload.Name, Directory: definition.Directory(upload.Name, root)}))
		} else if resource, is := piece.Statement.(*statement.CreateResource); is {
			script = append(script, grammar.RenderStatement(resource))
		}
	}
	f, err := Read(text, "", nil)
	if err != nil {
		return nil, err
	}
	uploaded, err := DomainOf(f.Domain, strings.Join(script, "\n"))
	if err != nil {
		return nil, err
	}
	p, err := NewPlan(f, uploaded)
	if err != nil {
		return nil, err
	}
	script = append(script, grammar.RenderStatement(f.creation))
	for _, m := range p.target.Models() {
		script = append(script, grammar.Render(m))
	}
	return DomainOf(f.Domain, strings.Join(script, "\n"))
}

// requireShortForm checks that the short form of a domain describes it, also when it is run statement by statement.
func requireShortForm(t *testing.T, d *Domain) string {
	t.Helper()
	short, err := d.Short(t.Context())
	require.NoError(t, err)
	f, err := Read(short, "", nil)
	require.NoError(t, err, short)
	p, err := NewPlan(f, d)
	require.NoError(t, err, short)
	require.Empty(t, p.Difference.Changes, short)

	options := registry.Options{Resources: registry.Resources{}}
	for name, roots := range d.contents {
		options.Resources[name] = uint64(len(roots))
	}
	graph, _ := registry.NewGraph(d.Name(), nil)
	for _, parsed := range f.models {
		next, err := graph.Apply([]statement.Statement{parsed.Statement}, options)
		require.NoError(t, err, "%s\nin\n%s", parsed.Source, short)
		graph = next.Graph
	}
	return short
}

func TestTheShortFormLeavesOutWhatIsImplied(t *testing.T) {
	const short = `CREATE DOMAIN shop;
CREATE BRANCH by_shop (shop STRING) TTL 1d;

CREATE INGESTOR sales
  FROM ENDPOINT '/sales'
  DECODE JSON STRICT (at DATETIME, shop STRING NAMED 'Shop', cents I64 AS DECIMAL 2)
  TIMESTAMP AT at
  INTO sales INHERIT ALL SET day = date_trunc('day', at) BRANCHED BY by_shop;

CREATE JUNCTION large FROM sales INTO large WHERE (cents + 1) * 2 > 100 AND shop != 'x';
CREATE WINDOW PROCESSOR hourly FROM large WIDTH 1h ALIGNED INTO sums SET cents = sum(cents);
CREATE EMITTER all_sums FROM sums TO CLIENT;
CREATE INGESTOR notes FROM CLIENT (note STRING OPTIONAL) INTO notes MATERIALIZED;
CREATE RELAY unused (a I64);
`
	d, err := applied(short)
	require.NoError(t, err)
	require.Len(t, d.graph.Models(), 23)
	require.Equal(t, short, requireShortForm(t, d))
}

func TestTheShortFormsOfTheManualShowNoDifference(t *testing.T) {
	pages, err := filepath.Glob("../../spec/manual/*.md")
	require.NoError(t, err)
	example, checked := regexp.MustCompile("(?s)```sql\n(CREATE (?:PACED )?DOMAIN .*?)```"), 0
	for _, page := range append(pages, "../../README.md") {
		content, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, found := range example.FindAllStringSubmatch(string(content), -1) {
			if len(grammar.Parameters(found[1])) > 0 {
				continue
			}
			d, err := applied(found[1])
			if errors.Is(err, failure.CodeNotApplicable) {
				continue // a script about several domains
			}
			require.NoError(t, err, page)
			short := requireShortForm(t, d)
			require.LessOrEqual(t, strings.Count(short, "CREATE "), strings.Count(found[1], "CREATE "), "%s:\n%s", page, short)
			checked++
		}
	}
	require.Greater(t, checked, 50)
}

// The graphs mix short and long statements, share names between steps and relays, and change what was implied.
func TestTheShortFormsOfRandomGraphsShowNoDifference(t *testing.T) {
	for seed := range effort.Times(15, 200) {
		text := randomGraph(rand.New(rand.NewPCG(uint64(seed), 0)))
		d, err := applied(text)
		require.NoError(t, err, "seed %d:\n%s", seed, text)
		requireShortForm(t, d)
	}
}

// randomGraph returns a valid text in which every relay has the fields k, n and at.
func randomGraph(dice *rand.Rand) string {
	pick := func(choices ...string) string { return choices[dice.IntN(len(choices))] }
	const fields = "(k STRING, n I64, at DATETIME)"
	branch := pick("", " BRANCHED BY b")
	lines := []string{
		"CREATE DOMAIN d" + pick("", " PLACEMENT PREFER COLOCATION"), "CREATE BRANCH b (k STRING) TTL 1h", "CREATE SCHEMA plain " + fields,
		"CREATE RESOURCE code", "UPLOAD RESOURCE code VERSION 'one'", "UPLOAD RESOURCE code VERSION 'two'",
		"CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = 'http://h'}", "CREATE CLIENT db TYPE POSTGRES CONFIG {}",
		"CREATE CLIENT log TYPE KAFKA CONFIG {}", "CREATE CLIENT queue TYPE RABBITMQ CONFIG {}",
		pick("CREATE VHOST site example.com, localhost", "CREATE VHOST site example.com"),
	}
	add := func(format string, arguments ...any) { lines = append(lines, fmt.Sprintf(format, arguments...)) }
	var relays []string
	// route returns a route to a new relay, and the name of its step.
	route := func() (name, clause string) {
		relay := fmt.Sprint("r", len(relays))
		relays = append(relays, relay)
		if dice.IntN(4) == 0 {
			add("CREATE RELAY %s %s%s%s", relay, pick(fields, "SCHEMA plain"), branch, pick("", " CAPACITY 4"))
			return "to_" + relay, "TO " + relay + " INHERIT k, at SET n = input.n" + pick("", " WHERE n > 0")
		}
		return pick(relay, "to_"+relay), "INTO " + relay + pick("", " MATERIALIZED") + pick("", " INHERIT k, n, at", " INHERIT ALL SET n = -(n - (1 - n)) * 2",
			" INHERIT ALL SET x"+relay+" = (n AS F64) / 2.0 WHERE NOT (n = input.n) OR (k = 'a' OR k IS NULL) AND n > 1")
	}
	policy := func() string {
		return pick("", "", " FLUSH EACH 1s MAX BATCH SIZE 1MiB", " ON MESSAGE ERROR IGNORE")
	}
	for range 1 + dice.IntN(3) {
		name, to := route()
		decode := " DECODE " + pick("JSON "+fields, "JSON STRICT (k STRING PATH '$.a.k', n I64 AS DECIMAL 1, at DATETIME AS EPOCH)", "CSV SEPARATOR ';' "+fields)
		source := pick("CLIENT "+fields, "CLIENT SCHEMA plain MODE ACK SEQUENTIAL ON QUIESCE SUSPEND", "ENDPOINT '/"+name+"'"+pick("", " ON site")+decode,
			"KAFKA log TOPIC t OFFSET BY DOMAIN"+pick("", " MODE ACK PARALLEL MAX 8 ON QUIESCE SUSPEND", " MODE NO_ACK ON QUIESCE SUSPEND")+decode,
			"RABBITMQ queue QUEUE q"+pick("", " MODE ACK SEQUENTIAL ON QUIESCE SUSPEND")+decode)
		add("CREATE INGESTOR %s FROM %s%s %s%s%s", name, source, pick("", " TIMESTAMP AT at"), to, branch, policy())
	}
	for i := range dice.IntN(7) {
		from, other := pick(relays...), pick(relays...)
		switch kind := dice.IntN(6); {
		case kind == 0:
			relays = append(relays, fmt.Sprint("w", i))
			add("CREATE WINDOW PROCESSOR w%d FROM %s %s INTO w%[1]d SET k = first(k), n = sum(n), at = last(at)", i, from, pick("WIDTH 1m ALIGNED", "WIDTH 4 MESSAGES STEP 1 MESSAGES", "GAP 5m"))
		case kind == 1:
			relays = append(relays, fmt.Sprint("g", i))
			add("CREATE WASM PROCESSOR g%d FROM %s USING RESOURCE code%s FILE 'g.wasm'%s INTO g%[1]d%[5]s",
				i, from, pick("", " VERSION 1"), pick("", " MAX MEMORY 32MiB", " MAX FUEL 9"), pick("", " "+fields))
		case kind == 2 && from != other:
			name, to := route()
			add("CREATE JOIN %s FROM %s WITH %s ON k = right.k MATCH %s ON MISSING DROP %s", name, from, other, pick("LATEST", "ASOF LATENESS 5s", "WITHIN 1m AFTER"), to)
		case kind == 3:
			name, to := route()
			add("CREATE JOIN %s FROM %s WITH HTTP web PATH '/' || k DECODE JSON (tier STRING) ON MISSING NULL %s", name, from, to)
		default:
			name, to := route()
			add("CREATE %sJUNCTION %s FROM %s %s%s", pick("", "DETACHED "), name, from, to, policy())
		}
	}
	for _, relay := range relays {
		if dice.IntN(2) == 0 {
			add("CREATE EMITTER %s FROM %s TO %s", pick(relay, "out_"+relay)+pick("", "_e"), relay, pick(
				"CLIENT", "CLIENT SCHEMA plain", "CLIENT INHERIT k BATCH MAX MESSAGES 5 MAX SIZE 1MiB", "POSTGRES db INSERT TO TABLE t", "POSTGRES db INSERT TO TABLE t VALUES {'a' = n}"))
		}
	}
	if dice.IntN(3) == 0 {
		add("ALTER RELAY %s SET CAPACITY 2", pick(relays...))
	}
	return strings.Join(lines, ";\n") + ";"
}
