package web

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

func TestTheCursorWaitsForRecordsThatAreNotSafeAndThePollsDoNot(t *testing.T) {
	s := answers(t, map[string]string{"/": `{"at":1}`, "/?since=1": `{"at":2}`, "/?since=2": `{"at":3}`})
	stored, safe := &cursors{}, make(chan struct{})
	graph := &connectortest.Graph{Acknowledged: true, Outcome: func(record string, before int) (<-chan struct{}, error) {
		if record != `{"at":2}` {
			return nil, nil
		} else if before == 0 {
			return safe, connectortest.ErrFailed
		}
		return make(chan struct{}), nil
	}}
	t.Run("source", func(t *testing.T) {
		paged(t, declared(s.URL), revision.HTTPSource{Every: 1, Cursor: &revision.PollValue{Program: ".at", Parameter: "since"}}, stored, graph)
		expect(t, graph, `{"at":1}`, `{"at":2}`, `{"at":3}`)
		close(safe)
		expect(t, graph, `{"at":1}`, `{"at":2}`, `{"at":3}`, `{"at":2}`)
	})
	require.Equal(t, "1", stored.Pointer.Load().Cursor)
}

type fullDisk struct{ cursors }

func (*fullDisk) Save(context.Context, *checkpoint.Offsets) error { return errors.New("no space") }

func TestACursorThatIsNotSavedAtTheEndIsTold(t *testing.T) {
	s, heard := answers(t, map[string]string{"/": `{"at":1}`}), &connectortest.Heard{}
	t.Run("source", func(t *testing.T) {
		plan := &revision.HTTPSource{Every: int64(time.Hour), Cursor: &revision.PollValue{Program: ".at", Parameter: "since"}}
		config := connector.SourceConfig{Client: declared(s.URL), Source: plan, Offsets: &fullDisk{}, Notices: heard.Notices()}
		expect(t, run(t, OpenPoll, config, &connectortest.Graph{}), `{"at":1}`)
	})
	require.Len(t, heard.Warnings(), 1)
	require.Contains(t, heard.Warnings()[0].Text, "no space")
}
