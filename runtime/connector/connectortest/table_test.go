package connectortest

import (
	"context"
	"fmt"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/mysql"
	"nervix/runtime/connector/mysql/mysqltest"
	"nervix/runtime/connector/postgres"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

func (f fixtures) PostgresSink() SinkFixture {
	const puzzle = "ALTER TABLE %s ADD CHECK (payload <> '(' OR payload::text::regconfig IS NULL)"
	return f.table(postgrestest.Start, postgres.Open, puzzle, func(name string) revision.Sink { return &revision.PostgresSink{Table: name, MaxBatch: 16} })
}

func (f fixtures) MySQLSink() SinkFixture {
	const puzzle = "CREATE TRIGGER %[1]s BEFORE INSERT ON %[1]s FOR EACH ROW IF NEW.payload = '(' THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1197; END IF"
	return f.table(mysqltest.Start, mysql.Open, puzzle, func(name string) revision.Sink { return &revision.MySQLSink{Table: name, MaxBatch: 16} })
}

// table is the fixture of a sink with VALUES. Its cases share a server, which the first one starts while it runs
// alone. Each has a table and a gate of its own. The statement of puzzle makes the table %s stumble over an open bracket.
func (f fixtures) table(start func(servertest.T) *tabletest.Database, open connector.SinkOpener, puzzle string, plan func(table string) revision.Sink) SinkFixture {
	var database *tabletest.Database
	return func(t *testing.T, _ string) SinkPeer {
		if database == nil {
			database = start(lasting{t, f.suite})
		}
		name, gate := database.Create(t, "place serial, payload varchar(10)"), tabletest.NewGate(t, database.Address)
		database.Must(t, fmt.Sprintf(puzzle, name))
		return SinkPeer{
			Server: gate, Refused: connector.Message{Payload: []byte("longer than ten")}, Refusal: failure.CodeRowRefused,
			Puzzling: "(",
			Obstruct: func() func() {
				database.Must(t, "ALTER TABLE "+name+" ADD tenant int NOT NULL DEFAULT 0; ALTER TABLE "+name+" ALTER tenant DROP DEFAULT")
				return func() { database.Must(t, "ALTER TABLE "+name+" DROP tenant") }
			},
			Received: func() []connector.Message {
				return messages(database.Must(t, "SELECT payload FROM "+name+" ORDER BY place")...)
			},
			Misname: func() string {
				name = "missing_table"
				return name
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client = &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: database.URL(gate.Address)}}}
				config.Sink, config.Columns = plan(name), []revision.Field{tabletest.Column("payload", datatype.KindString)}
				sink, err := open(t.Context(), config)
				return asRows{connecting(sink)}, err
			},
		}
	}
}

// lasting fails and skips a case, but keeps what it starts for the whole suite.
type lasting struct {
	*testing.T
	suite *testing.T
}

func (l lasting) Cleanup(clean func()) { l.suite.Cleanup(clean) }
func (l lasting) TempDir() string      { return l.suite.TempDir() }

// asRows makes each payload a row of one column.
type asRows struct{ connector.ConnectingSink }

func (s asRows) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	texts := array.NewStringBuilder(memory.DefaultAllocator)
	for _, message := range messages {
		texts.Append(string(message.Payload))
	}
	columns, rows := []arrow.Array{texts.NewArray()}, make([]connector.Message, len(messages))
	for i := range rows {
		rows[i] = connector.Message{Identity: messages[i].Identify(), Row: &connector.Row{Columns: columns, Index: int32(i)}}
	}
	s.ConnectingSink.Publish(ctx, rows, outcomes)
}
