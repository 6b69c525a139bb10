package ingest

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
)

// heard is what a source told its ingestor.
type heard struct {
	connector.Admission
	errs   []error
	delays []time.Duration
}

func (h *heard) Unready(err error, backoff time.Duration) {
	h.errs, h.delays = append(h.errs, err), append(h.delays, backoff)
}

// partitioned is a source that runs until its context ends.
type partitioned struct{ assignment connector.Assignment }

func (*partitioned) Ready() <-chan struct{} { return nil }
func (s *partitioned) Assignment() map[string]*connector.Assignment {
	return map[string]*connector.Assignment{"t": &s.assignment}
}

func (*partitioned) Run(ctx context.Context, _ connector.Admission) error {
	<-ctx.Done()
	return nil
}

// open returns the source of a new ingestor.
func open(t *testing.T, env *operator.Environment) (connector.Source, error) {
	made, err := New(t.Context(), env, &revision.Node{Identity: revision.Identity{Name: "in"}}, &revision.Ingestor{Source: &revision.NatsSource{}})
	if err != nil {
		return nil, err
	}
	return made.work.source, nil
}

// A source whose client cannot be used says so and is opened as soon as it can be.
func TestSourcesAreOpenedLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		attempts, running := 0, &partitioned{}
		env := nodetest.Mounting(t, connector.System{OpenSource: func(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
			require.Equal(t, "/content/ca.pem", config.Client.Settings[0].Value)
			if attempts++; attempts < 4 {
				return nil, &failure.ConnectorSetting{Client: "c", Setting: "file", Reason: "is missing"}
			}
			return running, nil
		}})
		opened, err := open(t, env)
		require.NoError(t, err)
		require.Nil(t, opened.(connector.Partitioned).Assignment())
		ctx, cancel := context.WithCancel(t.Context())
		told, done, start := &heard{}, make(chan error, 1), time.Now()
		go func() { done <- opened.Run(ctx, told) }()
		<-opened.Ready()
		require.Zero(t, time.Since(start))
		time.Sleep(2 * time.Second) // of the bubble
		synctest.Wait()
		require.Equal(t, 4, attempts)
		require.Equal(t, []time.Duration{250 * time.Millisecond, 500 * time.Millisecond, time.Second}, told.delays)
		require.ErrorIs(t, told.errs[2], failure.CodeSourceNotStarted)
		require.EqualError(t, told.errs[2], "failed to initialize ingestor 'in': client 'c': setting 'file' is missing")
		require.Same(t, &running.assignment, opened.(connector.Partitioned).Assignment()["t"])
		cancel()
		require.NoError(t, <-done)
	})
}

func TestUnopenedSourcesEndWithTheirContext(t *testing.T) {
	env := nodetest.Mounting(t, connector.System{})
	env.Revision.Clients[0].Settings[0].Value = "{{ cert }}"
	opened, err := open(t, env)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	told, done := &heard{}, make(chan error, 1)
	go func() { done <- opened.Run(ctx, told) }()
	<-opened.Ready()
	cancel()
	require.NoError(t, <-done)
	require.ErrorIs(t, told.errs[0], failure.CodeClientTemplate)
}

// What no retry can cure ends the build, or the source.
func TestDefectsOfSourcesAreNotRetried(t *testing.T) {
	defect, faults := errors.New("a defect"), []error{}
	env := nodetest.Mounting(t, connector.System{OpenSource: func(context.Context, connector.SourceConfig) (connector.Source, error) {
		fault := faults[0]
		faults = faults[1:]
		return nil, fault
	}})
	faults = []error{defect}
	_, err := open(t, env)
	require.ErrorIs(t, err, defect)
	synctest.Test(t, func(t *testing.T) {
		faults = []error{&failure.ConnectorSettingMissing{}, defect}
		opened, err := open(t, env)
		require.NoError(t, err)
		require.ErrorIs(t, opened.Run(t.Context(), &heard{}), defect)
	})
	delete(env.Connectors, "NATS")
	_, err = open(t, env)
	require.ErrorIs(t, err, failure.CodeConnectorMissing)
}

func TestMissingContentFailsTheBuild(t *testing.T) {
	env := nodetest.Mounting(t, connector.System{})
	env.Content = nodetest.Place("")
	_, err := open(t, env)
	require.ErrorIs(t, err, failure.CodeResourceMissing)
}
