package apply

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/document"
	"nervix/generated/model"
)

func TestOffsetsAreStateThatAChangeDiscards(t *testing.T) {
	reading := func(name, source string) *registry.Graph {
		return registrytest.Graph(t, `CREATE SCHEMA s (id I64); CREATE WIRE JSON SCHEMA s MODE STRICT (id integer);
CREATE CODEC s FROM WIRE JSON SCHEMA s TO SCHEMA s; CREATE RELAY r SCHEMA s UNBRANCHED;
CREATE CLIENT c TYPE KAFKA CONFIG {'bootstrap.servers' = 'h'};
CREATE INGESTOR `+name+` FROM KAFKA c TOPIC `+source+` MODE NO_ACK PARALLEL ON QUIESCE SUSPEND DECODE USING s
  TO r INHERIT ALL UNBRANCHED FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`)
	}
	const owned, group = "a OFFSET BY DOMAIN", "a OFFSET BY CONSUMER GROUP g"
	for name, c := range map[string]struct {
		from, name, to string
		discards       bool
	}{
		"another name":       {owned, "j", owned, true},
		"another topic":      {owned, "i", "b OFFSET BY DOMAIN", true},
		"a further topic":    {owned, "i", "b, " + owned, false},
		"from a pattern":     {"'*' OFFSET BY CONSUMER GROUP g", "i", owned, true},
		"to a group":         {owned, "i", group, true},
		"from a group":       {group, "i", owned, true},
		"more instances":     {owned, "i", owned + " INSTANCES 2", false},
		"a group that stays": {group, "j", group, false},
	} {
		t.Run(name, func(t *testing.T) {
			p, target := &Plan{Present: &Domain{graph: reading("i", c.from)}}, reading(c.name, c.to)
			change := quiesce.Classify(p.Present.graph, target, true)
			if p.assess(target, change); c.discards {
				require.Equal(t, document.List[document.Discard]{{Key: document.Key{Kind: "ingestor", Name: "i"}}}, p.Difference.Discards)
			} else {
				require.Empty(t, p.Difference.Discards)
			}
			require.Equal(t, c.discards && c.name == "i", len(change.Purged) == 1)
		})
	}
}

func TestANarrowerBranchSaysThatKeysLoseTheirState(t *testing.T) {
	key := model.Key{Kind: model.KindBranch, Name: "b"}
	branch := func(limits string) model.Model {
		m, _ := registrytest.Graph(t, "CREATE SCHEMA s (id I64); CREATE BRANCH b SCHEMA s "+limits+";").Find(key)
		return m
	}
	for limits, loses := range map[string]bool{"TTL 2s": true, "TTL 1h MAX INSTANCES 5 EVICT LRU": true, "TTL 2h": false} {
		require.Equal(t, loses, changeOf(key, branch("TTL 1h"), branch(limits)).Note != "", limits)
	}
}

func TestWhichAggregatesStartAnew(t *testing.T) {
	totals := func(kind, set string) *registry.Graph {
		return registrytest.Graph(t, "CREATE RELAY rows (k STRING, y I64, x "+kind+");"+
			"CREATE WINDOW PROCESSOR w FROM rows WIDTH ALL GROUP BY k EMIT EACH 1s INTO totals SET "+set+";")
	}
	const histogram = "a = percentile_linear_histogram(x, %d, %d, 0, 10, '0s')"
	for _, c := range []struct{ was, before, is, after, want string }{
		{"I32", "a = sum(x), b = arg_max(k, x), c = count_distinct(x)", "I64", "a = sum(x), b = arg_max(k, x), c = count_distinct(x)", ""},
		{"I32", "a = sum(x)", "I32", "a = sum(x AS I64)", ""},
		{"I32", "a = sum(x AS I64)", "I64", "a = sum(x)", ""},
		{"F32", "a = sum(x), b = count_distinct(x)", "F64", "a = sum(x), b = count_distinct(x)", "[count_distinct(x)] for [count_distinct(x)]"},
		{"I64", "a = max(x)", "I32", "a = max(x)", "[max(x)] for [max(x)]"},
		{"U32", "a = sum(x)", "I64", "a = sum(x)", "[sum(x)] for [sum(x)]"},
		{"I64", "a = sum(x)", "I64", "a = sum(x AS I8)", "[sum(x …)] for [sum(x)]"},
		{"I64", "a = sum(x)", "I64", "a = sum(y)", "[sum(y)] for [sum(x)]"},
		{"I64", "a = approx_percentile(x, 95)", "I64", "a = approx_percentile(x, 99), b = approx_percentile(x, 50)", ""},
		{"I64", "a = approx_percentile(x, 95)", "I64", "a = approx_percentile(x, 99), b = approx_percentile(y, 95)", "[approx_percentile(y)] for []"},
		{"I64", "a = sum(x), b = stddev(x), c = corr(x, y)", "I64", "a = avg(x), b = var_pop(x), c = covar_samp(x, y)", ""},
		{"I64", "a = sum(x), b = avg(x)", "I64", "a = sum(x), b = stddev(x)", "[stddev(x)] for []"},
		{"I64", fmt.Sprintf(histogram, 50, 10), "I64", fmt.Sprintf(histogram, 90, 10), ""},
		{"I64", fmt.Sprintf(histogram, 50, 10), "I64", fmt.Sprintf(histogram, 50, 20), "[percentile_linear_histogram(x)] for [percentile_linear_histogram(x)]"},
	} {
		p, target, found := &Plan{Present: &Domain{graph: totals(c.was, c.before)}}, totals(c.is, c.after), ""
		p.assess(target, quiesce.Classify(p.Present.graph, target, true))
		for _, each := range p.Restarts {
			found += fmt.Sprint(each.Added, " for ", each.Lost)
		}
		require.Empty(t, p.Difference.Discards, c)
		require.Equal(t, c.want, found, c)
	}
}

// notesOf returns the notes of the plan from one graph to another.
func notesOf(t *testing.T, before, after string, rewinds ...string) (notes string) {
	const clients = `CREATE DOMAIN d; CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://u@h/d'};
CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'}; CREATE CLIENT newest TYPE KAFKA CONFIG {'bootstrap.servers' = 'h:1'};
CREATE CLIENT oldest TYPE KAFKA CONFIG {'bootstrap.servers' = 'h:1', 'auto.offset.reset' = 'earliest'};`
	present := planOf(t, clients+before, nil)
	f, err := Read(clients+after, "d", nil)
	require.NoError(t, err)
	f.Rewinds = rewinds
	p, err := NewPlan(f, &Domain{creation: f.creation, graph: present.target})
	require.NoError(t, err)
	for _, change := range p.Difference.Changes {
		notes += change.Note + "\n"
	}
	return notes
}

func TestAChangeThatReadsAgainNamesTheTotals(t *testing.T) {
	const graph = "CREATE INGESTOR %s DECODE JSON (id I64) INTO r; CREATE WINDOW PROCESSOR w FROM r WIDTH ALL EMIT EACH 1s INTO totals SET n = count(*);"
	for _, c := range []struct {
		ingestor, before, after string
		again                   bool
	}{
		{"i FROM POSTGRES db PUBLICATION p SLOT %s", "a", "b", true},
		{"%s FROM FILES ON FOLDER disk LOCATION 'a'", "i", "j", true},
		{"i FROM FILES ON FOLDER disk LOCATION '%s'", "a/b", "a", true},
		{"i FROM FILES ON FOLDER disk LOCATION '%s'", "ab", "a", false},
		{"%s FROM KAFKA oldest TOPIC t OFFSET BY DOMAIN", "i", "j", true},
		{"%s FROM KAFKA newest TOPIC t OFFSET BY DOMAIN", "i", "j", false},
		{"%s FROM KAFKA oldest TOPIC t OFFSET BY CONSUMER GROUP g", "i", "j", false},
		{"i FROM KAFKA oldest TOPIC t OFFSET BY CONSUMER GROUP %s", "g", "h", true},
	} {
		text := fmt.Sprintf(graph, c.ingestor)
		notes := notesOf(t, fmt.Sprintf(text, c.before), fmt.Sprintf(text, c.after))
		require.Equal(t, c.again, strings.Contains(notes, "its rows count again in window processor w"), c)
	}
}

func TestARewindIsOfferedForATableThatLacksRowsOrFields(t *testing.T) {
	const graph = `CREATE INGESTOR i FROM POSTGRES db PUBLICATION p SLOT s DECODE JSON (%s) INTO r;
CREATE WINDOW PROCESSOR w FROM r WIDTH ALL LATEST BY id EMIT EACH 1s INTO totals SET n = count(*);`
	before := fmt.Sprintf(graph, "id I32, qty I32")
	for fields, want := range map[string]string{
		"id I64, qty I32":                     "its table is empty",
		"id I32, qty STRING":                  "its table is empty",
		"id I32, qty STRING OPTIONAL":         "a new field is null",
		"id I32, qty I32, staff I64 OPTIONAL": "a new field is null",
	} {
		after := fmt.Sprintf(graph, fields)
		require.Regexp(t, "window processor w, .*"+want+".*apply --rewind", notesOf(t, before, after))
		require.NotContains(t, notesOf(t, before, after, "i"), "--rewind")
	}
	require.NotContains(t, notesOf(t, before, fmt.Sprintf(graph, "id I32")), "--rewind")
}
