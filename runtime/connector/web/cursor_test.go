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
