package connector

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestEachOutageOfAComputedTopicIsWaitedOutAnew(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		strays, missing := NewStrays("own", time.Minute), InvalidTopic(KafkaTopic, "a", "does not exist")
		blamed := func(outcome error) bool {
			strays.Judge(1, func(int) (string, *error) { return "a", &outcome }, func(string) bool { return true })
			return IsRecordError(outcome)
		}
		for range 2 {
			require.False(t, blamed(nil))
			time.Sleep(time.Hour)
			require.False(t, blamed(missing))
		}
		time.Sleep(strayPatience)
		require.True(t, blamed(missing))
	})
}
