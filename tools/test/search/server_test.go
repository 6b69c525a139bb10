package search

import (
	"context"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry"
	"nervix/controlplane/scheduler"
	"nervix/generated/metric"
	stored "nervix/generated/record"
	"nervix/generated/revision"
	"nervix/runtime/budget"
	"nervix/runtime/connector"
	"nervix/runtime/connector/intake"
	"nervix/runtime/connector/kafka"
	"nervix/runtime/connector/nats"
	"nervix/runtime/execution"
	"nervix/runtime/store/nodestate"
)

const (
	domain, member = "shop", "node-1"

	gateTimeout, drainTimeout = 500 * time.Millisecond, time.Second
	// sourceTimeout is the time that sources allow themselves for their end.
	sourceTimeout = 5 * time.Second
	// changeTimeout bounds the installation of a revision and the end of a host.
	changeTimeout = 2*gateTimeout + drainTimeout + 2*sourceTimeout
)

// server stands for the process: a host, and the part of the control plane that drives it.
type server struct {
	*run
	editor editor
	losses *losses
	table  *intake.Table
	intake *intake.Server
	store  *nodestate.Store
	budget *budget.Budget
	host   *execution.Host

	models    *registry.Graph
	lifecycle scheduler.Lifecycle
	schedule  *stored.DomainSchedule
	applied   *revision.ExecutionRevision
	revisions uint64
	pauses    uint64 // engaged so far
}

func newServer(r *run) *server {
	metrics, err := metric.New(prometheus.NewRegistry())
	require.NoError(r.t, err)
	s := &server{
		run: r, editor: editor{graph: r.graph}, losses: &losses{run: r, metrics: metrics, reported: map[string]int{}},
		table: intake.NewTable(0), lifecycle: scheduler.Lifecycle{Status: stored.DomainStatusRunning, StartVersion: 1},
	}
	s.intake = intake.NewServer(s.table, intake.Options{Logger: slog.New(slog.DiscardHandler)})
	s.store, err = nodestate.Open(vfs.NewMem(), "state", nil)
	require.NoError(r.t, err)
	r.t.Cleanup(func() { require.NoError(r.t, s.store.Close()) })
	return s
}

// open starts a host that knows nothing but the store.
func (s *server) open() {
	s.budget, s.applied = budget.New(budget.Config{Limit: 1 << 40}), nil
	s.host = execution.NewHost(execution.Config{
		Node: member, Endpoints: endpoints{s.table}, Reporter: s.losses, Metrics: s.losses.metrics, Budget: s.budget, Store: s.store,
		DrainTimeout: drainTimeout, GateTimeout: gateTimeout, Wall: s.wall, BranchScan: time.Second,
		SaveInterval: pick(s.dice, 300*time.Millisecond, 5*time.Second),
		Connectors: connector.Registry{
			intake.Name: s.tapped(intake.System(s.table)),
			nats.Name:   s.tapped(nats.System(s.brokers.nats)),
			kafka.Name:  s.tapped(kafka.System(s.brokers.kafka)),
		},
	})
	s.install(s.fork(), s.models, changeTimeout)
}

func (s *server) close() {
	s.say("the process ends")
	s.losses.end(func() { s.within(changeTimeout, "Close", func() { s.host.Close(context.Background()) }) })
	if held := s.budget.Holdings(); len(held) > 0 || s.budget.Reserved() != 0 {
		s.fail("accounts: a closed host holds %d bytes: %v", s.budget.Reserved(), held)
	}
}

func (s *server) restart() {
	s.close()
	time.Sleep(s.upTo(100 * time.Millisecond))
	s.say("a new process begins")
	s.open()
	s.reach("new process")
}

// endpoints publishes the routes of a revision.
type endpoints struct{ table *intake.Table }

func (endpoints) Prepare(*revision.ExecutionRevision) (func(), error) { return func() {}, nil }

func (e endpoints) Replace(domain string, running *revision.ExecutionRevision) {
	if running == nil {
		e.table.Replace(domain, nil)
		return
	}
	var routes []intake.Route
	for _, declared := range running.Endpoints {
		routes = append(routes, intake.Route{Hosts: declared.Hosts, Path: declared.Path})
	}
	for _, planned := range running.Nodes {
		if plan, is := planned.Plan.(*revision.Ingestor); is {
			if source, is := plan.Source.(*revision.EndpointSource); is {
				routes[source.Endpoint].Ingestors = append(routes[source.Endpoint].Ingestors, planned.Identity.Name)
			}
		}
	}
	e.table.Replace(domain, routes)
}
