package intake

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

func TestIngestorsDoNotSeeTheToken(t *testing.T) {
	for _, written := range []string{"Bearer nvx_a", "BEARER  nvx_a", "Basic dTpudnhfYQ=="} {
		r := &http.Request{Host: "h", Header: http.Header{"Authorization": {written}}}
		require.Equal(t, "nvx_a", takeToken(r))
		require.Equal(t, []connector.Header{{Name: "host", Value: "h"}}, headers(r))
	}
}
