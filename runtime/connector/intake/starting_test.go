package intake

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoRouteIsUnknownWhileDomainsComeUp(t *testing.T) {
	server := NewServer(NewTable(0), Options{})
	for starting, status := range map[bool]int{true: http.StatusServiceUnavailable, false: http.StatusNotFound} {
		server.Starting.Store(starting)
		answer := httptest.NewRecorder()
		server.route(answer, httptest.NewRequest(http.MethodPost, "/rows", nil))
		require.Equal(t, status, answer.Code)
	}
}
