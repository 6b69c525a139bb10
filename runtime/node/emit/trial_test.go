package emit

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/node/nodetest"
)

// awaySink gives each attempt to connect the next answer, and is silent without one.
type awaySink struct {
	nodetest.NullSink
	answers chan error
}

func (s awaySink) Connect(ctx context.Context) error {
	select {
	case err := <-s.answers:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// onTrial runs a test in fake time with a started emitter. Its sink fails to open with fault, until mend is called.
func onTrial(t *testing.T, fault error, test func(t *testing.T, e *Emitter, answers chan<- error, mend func())) {
	synctest.Test(t, func(t *testing.T) {
		sink := awaySink{answers: make(chan error)}
		var mended atomic.Bool
		env := nodetest.Mounting(t, connector.System{OpenSink: func(context.Context, connector.SinkConfig) (connector.Sink, error) {
			if mended.Load() {
				return sink, nil
			}
			return sink, fault
		}})
		e, err := New(t.Context(), env, &revision.Node{Identity: revision.Identity{Name: "out"}}, &revision.Emitter{
			Inputs: []revision.Input{{Relay: 0}}, Sink: &revision.NatsSink{}, Construction: nodetest.Inherit(2),
		})
		require.NoError(t, err)
		e.Attach()
		e.Start()
		synctest.Wait()
		test(t, e, sink.answers, func() { mended.Store(true) })
		began := time.Now()
		require.NoError(t, e.Flush(t.Context()))
		require.True(t, e.Idle())
		e.Stop(ack.ErrStopped)
		require.NoError(t, e.CloseSink(t.Context()))
		require.Zero(t, time.Since(began), "an emitter without rows holds nothing up")
	})
}

func TestAnEmitterWithoutRowsShowsAFailureAsLongAsItsCause(t *testing.T) {
	onTrial(t, &failure.ConnectorSettingMissing{Client: "c", Setting: "token"}, func(t *testing.T, e *Emitter, answers chan<- error, mend func()) {
		require.ErrorIs(t, e.Readiness().Err, failure.CodeSinkNotStarted)
		mend()
		answers <- errors.New("connection refused")
		synctest.Wait()
		require.ErrorIs(t, e.Readiness().Err, failure.CodeSinkUnavailable)
		require.ErrorContains(t, e.Readiness().Err, "connection refused")
		_, general := e.Errors()
		require.Zero(t, general, "DESCRIBE DOMAIN would show failures that no row has had")
		answers <- nil
		synctest.Wait()
		require.True(t, e.Readiness().Ready)
	})
}

func TestASilentSinkHoldsUpNeitherAStopNorTheFirstRecord(t *testing.T) {
	onTrial(t, nil, func(t *testing.T, e *Emitter, _ chan<- error, _ func()) { require.Nil(t, e.Readiness()) })
	onTrial(t, nil, func(t *testing.T, e *Emitter, _ chan<- error, _ func()) {
		began := time.Now()
		require.NoError(t, e.Call(t.Context(), func(ctx context.Context) { e.work.transmit(ctx, nil, nil) }))
		require.Equal(t, trialWait, time.Since(began))
		require.Nil(t, e.Readiness(), "an attempt that was cut short has not failed")
	})
}
