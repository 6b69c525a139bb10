package emit

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/node/nodetest"
	"nervix/runtime/node/operator"
)

// queueingSink accepts every record and delivers none, unless its certificate is the good one.
type queueingSink struct {
	nodetest.NullSink
	good   bool
	queued uint64
}

func (s *queueingSink) Publish(_ context.Context, messages []connector.Message, _ []error) {
	if !s.good {
		s.queued += uint64(len(messages))
	}
}

func (s *queueingSink) Undelivered() uint64 { return s.queued }

func (s *queueingSink) Trouble() error {
	if s.queued > 0 {
		return errors.New("the certificate has expired")
	}
	return nil
}

func TestASinkInTroubleTakesARenewedFileAndCountsItsQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		file, opened, lost := filepath.Join(t.TempDir(), "tls.crt"), 0, 0
		require.NoError(t, os.WriteFile(file, []byte("expired"), 0o600))
		sink := &reopeningSink{lost: func(records int) { lost += records }, Opener: operator.Opener[connector.Sink]{
			Client: func() (*revision.Client, error) {
				return &revision.Client{System: "NATS", Settings: []revision.Setting{{Key: "TLS_Cert_File", Value: file}}}, nil
			},
			With: func(context.Context, *revision.Client) (connector.Sink, error) {
				text, err := os.ReadFile(file)
				opened++
				return &queueingSink{good: string(text) == "good"}, err
			},
		}}
		publish := func() {
			time.Sleep(operator.RenewalPause) // of the bubble
			sink.Publish(t.Context(), make([]connector.Message, 2), make([]error, 2))
		}
		publish()
		publish()
		require.Equal(t, 1, opened, "nothing has changed")
		require.NoError(t, os.WriteFile(file, []byte("good"), 0o600))
		publish()
		require.NoError(t, sink.Trouble())
		require.Equal(t, 4, lost)
		require.NoError(t, os.WriteFile(file, []byte("good too"), 0o600))
		publish()
		require.Equal(t, 2, opened, "a sink that works is left alone")
	})
}

func TestOnlyRefusalsThatLastAreAWarning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r refusals
		notices := connector.NewNotices(func(connector.Notice) {})
		refuse := func(rows int, then time.Duration) []connector.Notice {
			for range rows {
				r.add(notices, errors.New("a trigger refuses it"))
			}
			time.Sleep(then) // of the bubble
			synctest.Wait()
			return notices.List()
		}
		require.Empty(t, refuse(2, time.Hour))
		require.Empty(t, refuse(100, refusalsFor-1))
		r.end(notices)
		require.Empty(t, refuse(0, time.Hour))
		require.Equal(t, "the sink refuses every row, and they go to ON MESSAGE ERROR: a trigger refuses it", refuse(3, refusalsFor)[0].Text)
		r.end(notices)
		require.Empty(t, notices.List())
	})
}
