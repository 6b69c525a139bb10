package execution

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

func TestEndOfAPacedClockIsReported(t *testing.T) {
	inBubble(t, func(t *testing.T, b *bench) {
		r := b.passing("pass")
		r.Clock = &revision.Clock{Period: int64(time.Second), Wall: time.Now().UnixNano(), Logical: math.MaxInt64 - int64(time.Minute), Rate: 60}
		b.run(r)
		rest()
		require.Empty(t, b.events.texts())
		time.Sleep(5 * time.Second)
		require.Len(t, b.events.texts(), 1)
		require.Contains(t, b.events.texts()[0], "the clock has reached its end at 2262-04-11T23:47:16Z")
	})
}
