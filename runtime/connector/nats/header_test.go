package nats

import (
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

// Names keep their case, and the values of one are in order.
func TestHeaders(t *testing.T) {
	first := nats.NewMsg("in")
	for _, value := range []string{"b", "a", "\xff"} {
		first.Header.Add("Route", value)
	}
	first.Header.Add("route", "lower")
	require.Equal(t, []connector.Header{{Name: "Route", Value: "b"}, {Name: "Route", Value: "a"}, {Name: "route", Value: "lower"}}, headers(first.Header))
}
