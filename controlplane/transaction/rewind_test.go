package transaction

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
)

const (
	capturing = `CREATE CLIENT db TYPE POSTGRES CONFIG {'addr' = 'postgres://u@h/d'}; CREATE CLIENT log TYPE KAFKA CONFIG {'bootstrap.servers' = 'h:1'};
CREATE INGESTOR shops FROM POSTGRES db PUBLICATION p SLOT s DECODE JSON (id I64) INTO shops;
CREATE INGESTOR orders FROM KAFKA log TOPIC t OFFSET BY DOMAIN DECODE USING shops INTO orders;
CREATE INGESTOR grouped FROM KAFKA log TOPIC t OFFSET BY CONSUMER GROUP g DECODE USING shops TO orders INHERIT ALL;
CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '/lake'}; CREATE INGESTOR past FROM FILES ON FOLDER disk LOCATION 'a' DECODE USING shops INTO past;
CREATE INGESTOR posted FROM ENDPOINT '/p' DECODE USING shops TO orders INHERIT ALL;
CREATE WINDOW PROCESSOR seen FROM shops WIDTH ALL EMIT EACH 1s INTO seen SET n = count(*);
CREATE WINDOW PROCESSOR present FROM shops WIDTH ALL LATEST BY id EMIT EACH 1s INTO present SET n = count(*);`
	newJoin = "CREATE JOIN j FROM orders WITH shops ON id = right.id MATCH LATEST ON MISSING DROP INTO joined;"
)

func planCapturing(t *testing.T, text string) (*Plan, error) {
	stored := view(t, capturing)
	return Compute(inputs(stored, false), "d", registrytest.Statements(t, text))
}

func TestARewindIsOneChangeWithTheModelsBeforeIt(t *testing.T) {
	text := "START;" + newJoin + "REWIND INGESTOR shops; REWIND INGESTOR orders TO '1970-01-01T00:00:01Z'; DROP JOIN j;" +
		"STOP; REWIND INGESTOR shops; ALTER INGESTOR orders SET FROM KAFKA log TOPIC t OFFSET BY CONSUMER GROUP h;"
	p, err := planCapturing(t, text)
	require.NoError(t, err)
	rewind := func(step int, name string) *record.SourceRewind {
		nodes := p.Steps[step].Effect.(*record.ModelChange).Nodes
		return scheduler.Find(&record.DomainSchedule{Nodes: nodes}, model.Key{Kind: model.KindIngestor, Name: name}).Rewind
	}
	together := p.Steps[1].Impact()
	require.Equal(t, [2]int{1, 3}, [2]int{p.Steps[1].First, p.Steps[1].Last})
	require.Equal(t, []string{"orders", "shops"}, together.Ingestors)
	require.Equal(t, []model.Key{{Kind: model.KindWindowProcessor, Name: "seen"}}, together.Recounted)
	require.Empty(t, together.Moved)
	require.Equal(t, []string{
		"rewound ingestor 'shops' in domain 'd'", "its rows count again in: window processor 'seen'",
		"any rows that were deleted during a gap stay in: window processor 'present'",
	}, p.Outcomes[2].Lines)
	require.EqualValues(t, 1e9, *rewind(1, "orders").At)
	require.Equal(t, rewind(1, "orders"), rewind(2, "orders"), "it outlives a change")

	require.Equal(t, record.StepKindRewind, p.Steps[4].Kind)
	require.Equal(t, model.LevelDynamic, p.Steps[4].Level)
	require.Greater(t, rewind(4, "shops").Number, rewind(1, "shops").Number)
	require.Nil(t, rewind(5, "orders"), "it ends with the offsets")

	statements := registrytest.Statements(t, text)
	in := inputs(view(t, capturing), true)
	draft, err := NewDraft(in, "d", nil)
	require.NoError(t, err)
	for i, each := range statements {
		whole, err := Compute(in, "d", statements[:i+1])
		require.NoError(t, err)
		whole.Steps[len(whole.Steps)-1].Complete(&whole.Outcomes[i])
		got, err := draft.Append(each)
		require.NoError(t, err)
		require.Equal(t, whole.Outcomes[i], got)
	}
}

func TestRewindsThatAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		"REWIND INGESTOR grouped;":                                              "its offsets belong to the consumer group 'g'",
		"REWIND INGESTOR posted;":                                               "FROM ENDPOINT cannot read its records again",
		"REWIND INGESTOR shops TO '2026-01-01T00:00:00Z';":                      "PostgreSQL keeps no earlier rows",
		"REWIND INGESTOR past; REWIND INGESTOR past TO '2026-01-01T00:00:00Z';": "files have no order of time",
		"DROP INGESTOR orders; REWIND INGESTOR orders;":                         "unknown ingestor 'orders'",
	} {
		_, err := planCapturing(t, text)
		require.ErrorContains(t, err, want)
	}
}

func TestAnswersNameTheSlotThatRemains(t *testing.T) {
	for text, remains := range map[string]bool{
		"START; STOP;":         true,
		"DROP INGESTOR shops;": true,
		"ALTER INGESTOR shops SET FROM POSTGRES db PUBLICATION p SLOT other;": true,
		"ALTER INGESTOR shops SET FROM POSTGRES db PUBLICATION other SLOT s;": false,
		"DROP INGESTOR orders;": false,
	} {
		p, err := planCapturing(t, text)
		require.NoError(t, err)
		answer := strings.Join(p.Outcomes[len(p.Outcomes)-1].Lines, "\n")
		require.Equal(t, remains, strings.HasSuffix(answer, "SELECT pg_drop_replication_slot('s');"), "%s\n%s", text, answer)
	}
}

func TestAChangeThatReadsAgainNamesTheTotals(t *testing.T) {
	for text, again := range map[string]bool{
		"ALTER INGESTOR shops SET FROM POSTGRES db PUBLICATION p SLOT other;":                                                   true,
		"ALTER INGESTOR shops SET FROM POSTGRES db PUBLICATION other SLOT s;":                                                   true,
		"ALTER INGESTOR shops SET FROM POSTGRES db PUBLICATION p SLOT other WITHOUT SNAPSHOT;":                                  false,
		"DROP INGESTOR shops; CREATE INGESTOR i FROM POSTGRES db PUBLICATION p SLOT s DECODE USING shops TO shops INHERIT ALL;": true,
		"CREATE INGESTOR i FROM POSTGRES db PUBLICATION other SLOT other DECODE USING shops TO shops INHERIT ALL;":              false,
	} {
		p, err := planCapturing(t, text)
		require.NoError(t, err)
		require.Equal(t, again, slices.Contains(p.Outcomes[len(p.Outcomes)-1].Lines, "its rows count again in: window processor 'seen'"), text)
		require.Equal(t, again, slices.Equal(p.Steps[0].Impact().Recounted, []model.Key{{Kind: model.KindWindowProcessor, Name: "seen"}}), text)
	}
}
