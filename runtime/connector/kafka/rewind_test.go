package kafka

import (
	"context"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/connectortest"
)

// asked is the rewind of a restore, whose first Finish is refused.
type asked struct {
	offsets checkpoint.Offsets

	mu    sync.Mutex
	tries int
	done  []int32
}

func (a *asked) Due(partition int32) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return !slices.Contains(a.done, partition)
}

func (a *asked) In(string) connector.Rewind            { return a }
func (a *asked) Found(context.Context, []string) error { return nil }

func (a *asked) Load(context.Context) (*checkpoint.Offsets, error) { return &a.offsets, nil }

func (a *asked) Finish(_ context.Context, partitions []int32, _ int) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.tries++; a.tries == 1 {
		return &failure.StateDeposed{}
	}
	a.done = append(a.done, partitions...)
	return nil
}

func TestAGroupGoesBackOnceOrTellsOfTheGap(t *testing.T) {
	at := func(next int64) []checkpoint.PartitionOffset { return []checkpoint.PartitionOffset{{Next: next}} }
	for name, c := range map[string]struct {
		archived      checkpoint.Offsets
		oldest, first int
		gap           string
	}{
		"kept":            {checkpoint.Offsets{Partitions: at(1)}, 0, 1, ""},
		"deleted":         {checkpoint.Offsets{Partitions: at(1)}, 3, 3, "no longer has offset 1; reading goes on at offset 3, and 2 record(s) are missing"},
		"not archived":    {checkpoint.Offsets{}, 0, 0, ""},
		"neither is kept": {checkpoint.Offsets{}, 3, 3, "the archive has no offset in topic 't' partition 0"},
		"cut":             {checkpoint.Offsets{Partitions: at(50)}, 0, 6, "was cut before offset 50; reading goes on at offset 6"},
		"another topic":   {checkpoint.Offsets{TopicID: []byte("another"), Partitions: at(1)}, 0, 6, "was deleted and made anew"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(t, new("g"), "latest")
			graph, stop := r.start()
			produce(t, r.foreign, 0, numbers(2, 6)...)
			delivers(t, graph, numbers(2, 6)...)
			eventually(t, func() bool { return committed(t, r.foreign, 0) == 6 })
			stop()
			r.deleteBefore(int64(c.oldest))
			produce(t, r.foreign, 0, "6")

			rewind := &asked{offsets: c.archived}
			r.config.Rewind, r.config.Sessions = rewind, &connector.Sessions{}
			graph, stop = r.start()
			delivers(t, graph, numbers(c.first, 7)...)
			require.False(t, rewind.Due(0), "nothing is read before the rewind is recorded")
			eventually(t, func() bool { return committed(t, r.foreign, 0) == 7 })
			stop()
			graph, _ = r.start()
			produce(t, r.foreign, 0, "7")
			delivers(t, graph, "7")
			if c.gap == "" {
				require.Empty(t, r.Gaps())
			} else {
				require.Contains(t, r.Gaps()[0].Text, c.gap)
			}
		})
	}
}

func TestAGroupKnowsItsOffsetsBeforeTheFirstRecord(t *testing.T) {
	t.Parallel()
	source, err := System().OpenSource(t.Context(), connector.SourceConfig{
		Client: client(address(broker(t, topic(2)))), Delivery: acknowledged(revision.AckModeSequential, 1),
		Source: &revision.KafkaSource{Topic: "t", ConsumerGroup: new("g")},
	})
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- source.Run(ctx, &connectortest.Graph{Acknowledged: true}) }()
	known := func() bool {
		offsets := source.(connector.Grouped).GroupOffsets()
		return len(offsets) == 2 && !slices.ContainsFunc(offsets, func(at message.GroupOffset) bool { return at.TopicID == nil || at.Next != 0 })
	}
	eventually(t, known)
	cancel()
	require.NoError(t, <-done)
	require.True(t, known(), "they outlive the tenures")
}
