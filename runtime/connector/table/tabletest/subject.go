package tabletest

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"
	"github.com/stretchr/testify/require"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/connector"
)

// Target is what an emitter says about its table.
type Target struct {
	Delivery revision.Delivery
	Table    string
	Conflict *revision.Conflict
	// MaxBatch is 1000 if it is 0.
	MaxBatch uint64
	Columns  []revision.Field
	// Settings follow addr, so they may replace it.
	Settings []revision.Setting
}

// Subject is a connector with its server.
type Subject struct {
	*Database
	Opener connector.SinkOpener
	Plan   func(Target) revision.Sink
	// Quote writes a name in SQL.
	Quote func(name string) string
	// Stamp defines a column whose default differs from one chunk to the next.
	Stamp string
	// Widen is the statement that makes the column v of the table %s a bigint.
	Widen string
	// Login is the statement that makes the user %s with the password secret, who may insert into the table %s and no more.
	Login string
	// Unchecked is the setting that turns foreign keys off.
	Unchecked revision.Setting
	// Rounding lists further types that change what they store.
	Rounding []Rounded
}

// Rounded is a type of a column, and a value in JSON that it does not store as it is.
type Rounded struct {
	Type  string
	Kind  datatype.Kind
	Value string
}

// Column describes a column of VALUES. Several kinds are a collection and its elements.
func Column(name string, kinds ...datatype.Kind) revision.Field {
	field := revision.Field{Name: name, Nullable: true}
	for at := &field.Type; ; at = at.Element {
		if at.Kind, kinds = kinds[0], kinds[1:]; len(kinds) == 0 {
			if at.Kind == datatype.KindJson { // as the planner lowers it
				at.Kind, field.Document = datatype.KindString, true
			}
			return field
		}
		if at.Element = new(datatype.Type); at.Kind == datatype.KindArray {
			at.Length = 2
		}
	}
}

// Sink is an open sink.
type Sink struct {
	connector.Sink
	Notices *connector.Notices
	t       *testing.T
	columns []revision.Field
}

// Config returns what a sink is opened with.
func (s *Subject) Config(target Target) connector.SinkConfig {
	if target.MaxBatch == 0 {
		target.MaxBatch = 1000
	}
	settings := append([]revision.Setting{{Key: "addr", Value: s.URL(s.Address)}}, target.Settings...)
	return connector.SinkConfig{
		Domain: "d", Emitter: "e", Sink: s.Plan(target), Columns: target.Columns, Delivery: target.Delivery, Client: &revision.Client{Name: "c", Settings: settings},
	}
}

// Open opens a sink that lasts as long as the test.
func (s *Subject) Open(t *testing.T, target Target) *Sink {
	config := s.Config(target)
	config.Notices = connector.NewNotices(func(connector.Notice) {})
	sink, err := s.Opener(t.Context(), config)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, sink.Close(context.Background())) })
	return &Sink{sink, config.Notices, t, target.Columns}
}

// Rows makes messages from a JSON array of values for each column.
func (s *Sink) Rows(columns ...string) []connector.Message {
	arrays := make([]arrow.Array, len(columns))
	for i, text := range columns {
		var err error
		arrays[i], _, err = array.FromJSON(memory.DefaultAllocator, columnar.ArrowType(s.columns[i].Type), strings.NewReader(text))
		require.NoError(s.t, err)
	}
	messages := make([]connector.Message, arrays[0].Len())
	for i := range messages {
		messages[i].Row = &connector.Row{Columns: arrays, Index: int32(i)}
	}
	return messages
}

// Write publishes the rows of Rows and returns their outcomes.
func (s *Sink) Write(columns ...string) []error {
	messages := s.Rows(columns...)
	outcomes := make([]error, len(messages))
	connector.Fill(outcomes, errors.New("the sink set no outcome"))
	s.Publish(s.t.Context(), messages, outcomes)
	return outcomes
}

// Store publishes rows that must be taken.
func (s *Sink) Store(columns ...string) {
	s.t.Helper()
	require.NoError(s.t, errors.Join(s.Write(columns...)...))
}

// Reasons publishes rows and returns why each was refused; empty for one that was stored.
func (s *Sink) Reasons(columns ...string) (reasons []string) {
	s.t.Helper()
	for _, outcome := range s.Write(columns...) {
		reason := ""
		if outcome != nil {
			refused, is := errors.AsType[*failure.RowRefused](outcome)
			require.True(s.t, is && connector.IsRecordError(outcome), "%v", outcome)
			reason = refused.Reason
		}
		reasons = append(reasons, reason)
	}
	return reasons
}

// Trouble publishes rows that must all be sent again, and returns why.
func (s *Sink) Trouble(columns ...string) error {
	s.t.Helper()
	outcomes := s.Write(columns...)
	for _, outcome := range outcomes {
		require.ErrorIs(s.t, outcome, failure.CodeSinkUnavailable)
		require.False(s.t, connector.IsRecordError(outcome))
	}
	return outcomes[0]
}
