package rollout

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

func TestAFailedBuildIsTriedAgainWithoutACommand(t *testing.T) {
	withSite(t, func(t *testing.T, s *site) {
		failed := ending{Err: &failure.BuildFailed{Domain: "d"}}
		s.change()
		s.ends("d", failed)
		require.Equal(t, failed, <-s.awaited())
		for _, seconds := range []time.Duration{2, 4, 8, 16, 32, 60, 60} {
			time.Sleep(seconds*time.Second - time.Millisecond)
			s.rests()
			time.Sleep(time.Millisecond)
			s.ends("d", failed)
		}
		time.Sleep(lastRetry)
		s.ends("d", ending{})
		require.NoError(t, s.Failure("d"))
		time.Sleep(time.Hour)
		s.rests()

		// No command takes the result of a retry, and other failures would only come again.
		heard := s.awaited()
		s.ends("d", ending{Err: errBroken})
		require.Equal(t, ending{Err: errBroken}, <-heard)
		time.Sleep(time.Hour)
		s.rests()
	})
}
