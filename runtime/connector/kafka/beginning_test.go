package kafka

import (
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// standing returns what the last source says of where it began; nil for nothing.
func (r *reader) standing() *connector.Notice {
	for _, notice := range r.config.Notices.List() {
		if notice.Kind != connector.NoticeGap {
			return &notice
		}
	}
	return nil
}

func TestAReaderWithoutOffsetsSaysWhatItSkips(t *testing.T) {
	for name, c := range map[string]struct {
		before, after *string
		change        func(*connector.SourceConfig)
		kind          connector.NoticeKind
	}{
		"offsets that were dropped": {nil, nil, func(c *connector.SourceConfig) { c.Offsets = &saved{} }, connector.NoticeWarning},
		"those of another topic": {nil, nil, func(c *connector.SourceConfig) {
			c.Offsets.(*saved).offsets.Topic, c.Sessions = "u", &connector.Sessions{}
		}, connector.NoticeWarning},
		"from a group":  {new("g"), nil, func(*connector.SourceConfig) {}, connector.NoticeWarning},
		"to a group":    {nil, new("g"), func(*connector.SourceConfig) {}, connector.NoticeWarning},
		"another group": {new("g"), new("h"), func(*connector.SourceConfig) {}, connector.NoticeWarning},
		"a new domain":  {new("g"), nil, func(c *connector.SourceConfig) { c.Sessions = &connector.Sessions{} }, connector.NoticeFact},
		"its group":     {nil, new("g"), func(c *connector.SourceConfig) { c.Sessions = &connector.Sessions{} }, connector.NoticeFact},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, c.before, "")
			require.Nil(t, r.standing(), "the topic was empty")
			produce(t, r.foreign, 0, numbers(2, 6)...)
			r.deleteBefore(1)
			r.config.Source = &revision.KafkaSource{Topic: "t", ConsumerGroup: c.after}
			c.change(&r.config)
			graph, stop := r.start()
			produce(t, r.foreign, 0, "6")
			delivers(t, graph, "6")
			require.NotNil(t, r.standing())
			require.Equal(t, c.kind, r.standing().Kind)
			require.Contains(t, r.standing().Text, "skips 5 record(s)")
			stop()
			graph, _ = r.start()
			produce(t, r.foreign, 0, "7")
			eventually(t, func() bool { return len(graph.Records()) > 0 })
			require.Nil(t, r.standing(), "it has offsets now")
		})
	}
}

func TestATopicThatIsMadeAfterTheStartIsReadWhole(t *testing.T) {
	for name, origin := range map[string]*revision.SourceOrigin{"START": nil, "START AT NOW": {Version: 1}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, nil, "")
			foreign := kadm.NewClient(r.foreign)
			_, err := foreign.DeleteTopic(t.Context(), "t")
			require.NoError(t, err)
			store := &saved{}
			r.config.Offsets, r.config.Origin = store, origin
			graph, _ := r.start()
			store.fail(connectortest.ErrFailed) // so that it decides only after the records are there
			_, err = foreign.CreateTopic(t.Context(), 1, 1, nil, "t")
			require.NoError(t, err)
			produce(t, admin(t, r.config.Client.Settings[0].Value), 0, "a", "b")
			store.fail(nil)
			delivers(t, graph, "a", "b")
		})
	}
}

func TestATopicThatWasMissingAtTheLastStartIsReadWhole(t *testing.T) {
	for name, group := range map[string]*string{"domain": nil, "group": new("h")} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, nil, "")
			foreign := kadm.NewClient(r.foreign)
			_, err := foreign.DeleteTopic(t.Context(), "t")
			require.NoError(t, err)
			r.config.Offsets, r.config.Sessions = &saved{}, &connector.Sessions{}
			r.config.Source = &revision.KafkaSource{Topic: "t", ConsumerGroup: group}
			_, stop := r.start()
			stop()
			_, err = foreign.CreateTopic(t.Context(), 1, 1, nil, "t")
			require.NoError(t, err)
			produce(t, admin(t, r.config.Client.Settings[0].Value), 0, "a", "b")
			graph, _ := r.start()
			delivers(t, graph, "a", "b")
			require.Empty(t, r.config.Notices.List())
		})
	}
}
