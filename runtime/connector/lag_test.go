package connector

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/message"
)

func TestALagIsUnknownWhileItsMeasurementHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		notices, answers := NewNotices(nil), make(chan *Lag)
		defer notices.WatchLag(t.Context(), func(context.Context) *Lag { return <-answers })()
		defer close(answers)
		answers <- LagOf(7, message.LagUnitRecords)
		time.Sleep(lagLifetime)
		require.EqualValues(t, 7, notices.Lag().Amount)
		time.Sleep(time.Second)
		require.Nil(t, notices.Lag())
	})
}
