package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/check"
)

func TestClusterGraphIsValidAndAcknowledges(t *testing.T) {
	script := clusterGraph("127.0.0.1:1")
	require.Empty(t, check.New(check.Options{}).Script(script, func(int) {}))
	require.Contains(t, script, "FROM ENDPOINT flights_in MODE ACK ")
	require.Contains(t, script, "CREATE EMITTER departures FROM departures")
}

func TestArrivalsNameLostAndStrangeFlights(t *testing.T) {
	sent, err := countFlights([]byte(`{"flight_id":1}` + "\n" + `{"flight_id":2,"delay":5}` + "\n"))
	require.NoError(t, err)
	for arrived, want := range map[string]arrivals{
		`{"flight_id":1}` + "\n" + `{"flight_id":2,"delay":5}` + "\n" + `{"flight_id":1}`: {answered: 2, repeated: 1},
		`{"flight_id":1}`: {answered: 2, missing: 1},
		`{"flight_id":1}` + "\n" + `{"flight_id":2,"delay":6}`: {answered: 2, missing: 1, strange: 1},
	} {
		counts, err := countFlights([]byte(arrived))
		require.NoError(t, err)
		got := compareArrivals(sent, counts)
		require.Equal(t, want, got)
		require.Equal(t, want.missing > 0, got.err() != nil)
	}
}
