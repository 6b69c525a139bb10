package kafka

import (
	"math"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	declared "nervix/generated/connector"
	"nervix/generated/model"
	"nervix/generated/revision"
)

func TestNumericSettingsWorkAtTheirBounds(t *testing.T) {
	var settings []string
	for name, property := range properties {
		_, number := property.apply("1000")
		if _, text := property.apply("text"); text || !number {
			continue
		}
		most := declared.Most[declared.Setting{Client: model.ClientTypeKafka, Name: name}]
		require.NotZero(t, most, "%s has no bound", name)
		settings = append(settings, name, strconv.FormatUint(most, 10))
	}
	for _, use := range []use{consuming, producing} {
		options, err := clientOptions(client("unused.test:9092", settings...), nil, use)
		require.NoError(t, err)
		require.NoError(t, kgo.ValidateOpts(options...))
	}
}

func TestSinkWithExtremeDelivery(t *testing.T) {
	brokers, delivery := address(broker(t, topic(1))), acknowledged(revision.AckModeParallel, math.MaxUint64)
	require.Equal(t, []error{nil, nil}, send(openSinkTo(t, brokers, delivery), messages("1", "2")))
	delivery.AckTimeout = int64(time.Millisecond)
	openSinkTo(t, brokers, delivery)
}
