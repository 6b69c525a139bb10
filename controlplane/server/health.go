package server

import (
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"nervix/generated/failure"
)

// Bounds of the observability listener.
const (
	observerConnections = 256
	observerGrace       = 100 * time.Millisecond
	observerTimeout     = 10 * time.Second
)

// health answers /livez, /readyz and /metrics.
type health struct {
	// ready is set once the domains are up.
	ready atomic.Bool
	// led tells whether the node knows a leader, which may be itself.
	led func() bool
	// isolated tells that it reaches no other node of its cluster, or not the leader.
	isolated func() bool
	// astray is why the node seems to be in the wrong cluster.
	astray func() error
	// unfit is why the store takes no changes; nil while it does.
	unfit atomic.Pointer[failure.StoreUnfit]
}

func (h *health) server(registry *prometheus.Registry) *http.Server {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) { answer(w, http.StatusOK, "live") })
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		if unfit := h.unfit.Load(); unfit != nil {
			answer(w, http.StatusServiceUnavailable, "the store "+unfit.Condition)
			return
		}
		if err := h.astray(); err != nil {
			answer(w, http.StatusServiceUnavailable, "this node has no domain, and "+err.Error())
			return
		}
		led := h.led()
		if led && h.isolated() {
			answer(w, http.StatusServiceUnavailable, "the cluster cannot be reached")
			return
		}
		if led && h.ready.Load() {
			answer(w, http.StatusOK, "ready")
			return
		}
		if led {
			answer(w, http.StatusServiceUnavailable, "domains are coming up")
			return
		}
		answer(w, http.StatusServiceUnavailable, "leader unknown")
	})
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{MaxRequestsInFlight: 4, Timeout: 10 * time.Second}))
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			w.Header().Set("Allow", http.MethodGet)
			answer(w, http.StatusMethodNotAllowed, "method not allowed")
			return
		}
		answer(w, http.StatusNotFound, "not found")
	})
	return &http.Server{Handler: mux, ReadTimeout: observerTimeout, IdleTimeout: time.Minute, MaxHeaderBytes: 64 << 10}
}

func answer(w http.ResponseWriter, status int, text string) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(status)
	// A client that went away does not need the text.
	_, _ = io.WriteString(w, text)
}
