package simulation_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"nervix/controlplane/server"
	"nervix/generated/driver"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
	"nervix/tools/test/simulation"
)

// outlets are those of one scenario, by their URLs.
type outlets struct {
	byURL sync.Map
	made  int
}

// connect lets the emitters of a process that write TO HTTP reach the outlets. Endpoints and programs are the shipped ones.
func (all *outlets) connect(p *simulation.Process, config *server.Config) {
	open := func(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
		found, _ := all.byURL.Load(connector.SettingsOf(config.Client).Get("endpoint"))
		return sink{found.(*outlet), p}, nil
	}
	config.Connectors = func(table *intake.Table, clients *application.Table) connector.Registry {
		return connector.Registry{
			intake.Name: intake.System(table), driver.HTTP: {OpenSink: open}, driver.Client: {OpenSource: clients.OpenSource, OpenSink: clients.OpenSink},
		}
	}
}

// outlet stands for the HTTP server behind emitters. It counts the lines that it has confirmed.
type outlet struct {
	url string
	// asked counts the requests that have begun.
	asked atomic.Int64
	// down breaks every request off.
	down atomic.Bool

	mu    sync.Mutex
	lines map[string]int
	open  chan struct{} // closed unless it stalls
	// last is when it has last confirmed a request, and gap the longest time between two.
	last time.Time
	gap  time.Duration
}

func (c *running) newOutlet() *outlet {
	c.outlets.made++
	o := &outlet{url: fmt.Sprint("http://outlet-", c.outlets.made), lines: map[string]int{}, open: make(chan struct{})}
	close(o.open)
	c.outlets.byURL.Store(o.url, o)
	return o
}

// sink is the way of one emitter to an outlet.
type sink struct {
	to   *outlet
	from *simulation.Process
}

func (sink) Close(context.Context) error { return nil }

func (s sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	err := s.reach(ctx)
	if err == nil {
		s.to.take(messages)
		// A kill may come between the request and its answer.
		time.Sleep(time.Millisecond)
	}
	connector.Fill(outcomes, err)
}

// reach returns when the outlet takes a request, or why it does not.
func (s sink) reach(ctx context.Context) error {
	broken := errors.New("the request was broken off")
	if s.to.down.Load() || s.from.Ended() {
		return broken
	}
	s.to.mu.Lock()
	open := s.to.open
	s.to.mu.Unlock()
	s.to.asked.Add(1)
	select {
	case <-open:
		return nil
	case <-s.from.Done():
		return broken
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (o *outlet) take(messages []connector.Message) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, m := range messages {
		o.lines[strings.TrimSpace(string(m.Payload))]++
	}
	if !o.last.IsZero() {
		o.gap = max(o.gap, time.Since(o.last))
	}
	o.last = time.Now()
}

func (o *outlet) longestGap() time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.gap
}

// stall holds all further requests until resume is called.
func (o *outlet) stall() (resume func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	open := make(chan struct{})
	o.open = open
	return func() { close(open) }
}

func (o *outlet) received() map[string]int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return maps.Clone(o.lines)
}

// client returns the statement that makes the outlet known as sink.
func (o *outlet) client() string {
	return "CREATE CLIENT sink TYPE HTTP CONFIG {'endpoint' = '" + o.url + "'};"
}
