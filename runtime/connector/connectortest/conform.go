package connectortest

import (
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/tools/harness/effort"
)

const (
	// Patience bounds every wait for something that must happen.
	Patience = effort.Patience
	// window is the MAX of the parallel modes.
	window = 4
)

// SourceFixture starts the other side of a source for one test. mode is a mode that the spec offers.
type SourceFixture func(t *testing.T, mode string) SourcePeer

// SinkFixture starts the other side of a sink for one test. mode is a mode that the spec offers.
type SinkFixture func(t *testing.T, mode string) SinkPeer

// Server is an external system that can go away. It comes back at the same address with what it had stored.
type Server interface {
	Stop()
	Start()
}

// Conform runs the suite for every source and sink that runs. It looks for leaked goroutines, so no other test
// may run beside it. A connector that exchanges Arrow batches instead of payloads has no fixture.
func Conform(t *testing.T, fixtures driver.Set[SourceFixture, SinkFixture]) {
	driver.Each(fixtures,
		func(source *driver.Source, fixture SourceFixture) {
			if fixture != nil {
				t.Run(source.Name+" source", func(t *testing.T) { conformSource(t, source, fixture) })
			}
		},
		func(sink *driver.Sink, fixture SinkFixture) {
			if fixture != nil {
				t.Run(sink.Name+" sink", func(t *testing.T) { conformSink(t, sink, fixture) })
			}
		},
	)
}

// run gives each case a subject of its own. First, and alone, it checks that a round of opening, using and
// closing leaves no goroutine behind while the other side still runs.
func run[S any](t *testing.T, subject func(*testing.T) S, round func(S), cases map[string]func(S)) {
	t.Run("leaks nothing", func(t *testing.T) {
		s := subject(t)
		round(s) // the other side starts goroutines on first use
		before := goleak.IgnoreCurrent()
		round(s)
		for end := time.Now().Add(Patience); ; {
			if err := goleak.Find(before); err == nil || time.Now().After(end) { // Find waits a little by itself
				require.NoError(t, err)
				return
			}
		}
	})
	for name, check := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(subject(t))
		})
	}
}

func delivery(mode revision.AckMode) revision.Delivery {
	d := revision.Delivery{Mode: mode, Window: 1, Retry: revision.Retry{Backoff: int64(time.Millisecond), Max: int64(4 * time.Millisecond)}}
	if mode != revision.AckModeNoAck {
		d.AckTimeout = int64(Patience)
	}
	if mode == revision.AckModeParallel {
		d.Window, d.BatchTimeout = window, int64(20*time.Millisecond)
	}
	return d
}

// eventually polls on the goroutine of the test, so the condition may fail the test.
func eventually(t *testing.T, what string, condition func() bool) {
	t.Helper()
	tick := time.Tick(5 * time.Millisecond)
	for end := time.Now().Add(Patience); !condition(); <-tick {
		require.True(t, time.Now().Before(end), "waited in vain for %s", what)
	}
}

func numbers(count int) []string {
	texts := make([]string, count)
	for i := range texts {
		texts[i] = strconv.Itoa(i)
	}
	return texts
}

func messages(payloads ...string) []connector.Message {
	list := make([]connector.Message, len(payloads))
	for i, payload := range payloads {
		list[i].Payload = []byte(payload)
	}
	return list
}

// headed returns a message with a repeated header, and one without headers.
func headed() []connector.Message {
	list := messages("with", "without")
	list[0].Headers = []connector.Header{{Name: "route", Value: "b"}, {Name: "tenant", Value: "x"}, {Name: "route", Value: "a"}}
	return list
}

// requireHeaded checks the headers of the messages of headed. A system may add headers and reorder names.
func requireHeaded(t *testing.T, with, without []connector.Header, lastOnly bool) {
	t.Helper()
	values := func(headers []connector.Header, name string) (list []string) {
		for _, header := range headers {
			if header.Name == name {
				list = append(list, header.Value)
			}
		}
		return list
	}
	routes := []string{"b", "a"}
	if lastOnly {
		routes = routes[1:]
	}
	require.Equal(t, routes, values(with, "route"))
	require.Equal(t, []string{"x"}, values(with, "tenant"))
	require.Empty(t, values(without, "route"))
}
