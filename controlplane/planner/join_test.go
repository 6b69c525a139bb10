package planner_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/datatype"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/generated/statement"
)

const sides = `
CREATE INGESTOR orders FROM ENDPOINT '/orders' DECODE JSON (id I64, shop STRING, cents I64) INTO orders;
CREATE INGESTOR shops FROM ENDPOINT '/shops' DECODE JSON (gone BOOL, least I64, name STRING) INTO shops;
CREATE RELAY unknown SCHEMA orders;
`

func joining(rest string) string {
	return "CREATE OR REPLACE JOIN j FROM orders WITH shops ON " + rest + " INTO joined INHERIT id;"
}

func TestAJoinIsPlannedWithItsDefaultsAndItsKey(t *testing.T) {
	const second = int64(1e9)
	planned := func(rest string) *revision.Join {
		return nodeNamed(plan(t, sides+joining(rest)), "j").Plan.(*revision.Processor).Operation.(*revision.Join)
	}
	within := planned("right.name = shop AND cents > right.least AND id = right.least AND id > 0 MATCH WITHIN 2s BEFORE 3s AFTER ON MISSING SEND TO unknown")
	require.Equal(t, []string{"input.id", "input.shop"}, within.LeftKey.Fields)
	require.Equal(t, []string{"right.least", "right.name"}, within.RightKey.Fields)
	require.Equal(t, []string{"input.cents", "input.id", "right.least"}, within.Where.Predicate.Fields)
	require.Equal(t, [4]int64{2 * second, 3 * second, 60 * second, 10 * second}, [4]int64{within.Before, within.After, within.Lateness, within.Idle})
	require.NotNil(t, within.MissingRelay)

	asof := planned("shop = right.name MATCH ASOF DELETE WHEN gone TTL 5s ON MISSING NULL")
	require.Equal(t, revision.JoinMatchAsof, asof.Match)
	require.Equal(t, [3]int64{second, 10 * second, 5 * second}, [3]int64{asof.Lateness, asof.Idle, asof.TTL})
	require.Equal(t, []string{"right.gone"}, asof.Delete.Predicate.Fields)
	require.True(t, asof.KeepsMissing)
	require.Nil(t, asof.Where)

	latest := planned("shop = right.name MATCH LATEST MAX LAG 4s ON MISSING DROP")
	require.Equal(t, 4*second, latest.MaxLag)
	require.False(t, latest.KeepsMissing || latest.MissingRelay != nil)
}

func TestATableOutlivesAllButItsKey(t *testing.T) {
	totals := func(rest string) string {
		return "CREATE OR REPLACE WINDOW PROCESSOR j FROM orders WIDTH ALL " + rest + ";"
	}
	asof, byShop := joining("shop = right.name MATCH ASOF ON MISSING DROP"), totals("LATEST BY id GROUP BY shop EMIT EACH 1s INTO totals SET n = count(*)")
	for _, c := range []struct {
		before, after string
		stays         bool
	}{
		{asof, joining("right.name = shop MATCH ASOF LATENESS 1h DELETE WHEN gone TTL 1d ON MISSING NULL"), true},
		{asof, "CREATE OR REPLACE INGESTOR shops FROM ENDPOINT '/shops' DECODE JSON (name STRING, note STRING OPTIONAL) INTO shops;", true},
		{asof, joining("shop = right.name MATCH LATEST ON MISSING DROP"), false},
		{asof, joining("id = right.least MATCH ASOF ON MISSING DROP"), false},
		{byShop, totals("LATEST BY id DELETE WHEN cents = 0 EMIT EACH 2s INTO totals SET m = median(cents)"), true},
		{byShop, totals("LATEST BY id, shop GROUP BY shop EMIT EACH 1s INTO totals SET n = count(*)"), false},
		{totals("GROUP BY shop EMIT EACH 1s INTO totals SET n = count(*)"), byShop, false},
	} {
		before := registrytest.Graph(t, sides+c.before)
		after := registrytest.Apply(t, before, c.after)
		key := registrytest.Statements(t, c.before)[0].(*statement.CreateModel).Model.ModelKey()
		_, stays := planner.Continues(before, after, key)
		require.Equal(t, c.stays, stays, c.after)
		require.Equal(t, c.stays, planner.EmptyTables(before, after) == nil, c.after)
	}
	sources := registrytest.Graph(t, sides)
	require.Equal(t, []model.Key{{Kind: model.KindJoin, Name: "j"}}, planner.EmptyTables(sources, registrytest.Apply(t, sources, asof)))
	require.Empty(t, planner.EmptyTables(registrytest.Empty(t), registrytest.Graph(t, sides+asof)), "new sources have sent nothing")
}

func TestAnIngestorThatFeedsAJoinStaysOnOneNode(t *testing.T) {
	apart := registrytest.Graph(t, `
CREATE BRANCH b (id I64) TTL 1h PARTITIONS 4;
CREATE CLIENT c TYPE KAFKA CONFIG {'bootstrap.servers' = 'h'};
CREATE INGESTOR i FROM KAFKA c TOPIC t OFFSET BY CONSUMER GROUP g INSTANCES 3 DECODE JSON (id I64) INTO read BRANCHED BY b;
CREATE JUNCTION pass FROM read INTO passed;
CREATE RELAY others (id I64) BRANCHED BY b;`)
	together := registrytest.Apply(t, apart, "CREATE JOIN j FROM others WITH passed ON id = right.id MATCH LATEST ON MISSING DROP INTO joined;")
	ingestor := model.Key{Kind: model.KindIngestor, Name: "i"}
	_, before := apart.Partitions(ingestor)
	_, after := together.Partitions(ingestor)
	require.Equal(t, [2]int{3, 1}, [2]int{before, after})
	require.Equal(t, model.LevelDomainPause, quiesce.Classify(apart, together, true).Level)
	require.Equal(t, model.LevelDomainPause, quiesce.Classify(together, apart, true).Level)
}

func TestALookupIsPlannedWithoutState(t *testing.T) {
	const clients = `CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://u@h/d'}; CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = 'http://h'};`
	planned := func(target, rest string) *revision.Lookup {
		node := nodeNamed(plan(t, sides+clients+"CREATE JOIN j FROM orders WITH "+target+" DECODE JSON (n I64) "+rest+" INTO joined INHERIT id;"), "j")
		require.Nil(t, node.State)
		return node.Plan.(*revision.Processor).Operation.(*revision.Lookup)
	}
	table := planned("POSTGRES db TABLE t KEY {'b' = shop, 'a' = id}", "CACHE 2s ON MISSING SEND TO unknown")
	require.Equal(t, []string{"b", "a"}, table.Target.(*revision.PostgresLookup).Columns)
	require.Equal(t, []datatype.Type{{Kind: datatype.KindString}, {Kind: datatype.KindI64}}, table.KeyTypes)
	require.EqualValues(t, 2e9, table.Cache)
	require.NotNil(t, table.MissingRelay)

	get := planned("HTTP web PATH '/' || shop", "ON MISSING NULL")
	require.Equal(t, &revision.HTTPLookup{Client: get.Target.(*revision.HTTPLookup).Client, Parallel: 16}, get.Target)
	require.True(t, get.KeepsMissing)
	post := planned("HTTP web PATH '/' BODY to_json(shop) PARALLEL MAX 2", "ON MISSING DROP")
	require.Equal(t, &revision.HTTPLookup{Client: post.Target.(*revision.HTTPLookup).Client, MediaType: "application/json", Parallel: 2, Fixed: true}, post.Target)
	require.Equal(t, datatype.KindString, post.KeyTypes[2].Kind)
}
