package search

import (
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/agent"
	"nervix/controlplane/command"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	shipped "nervix/controlplane/server"
	"nervix/generated/metric"
	"nervix/generated/setting"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
	"nervix/runtime/connector/kafka"
	"nervix/runtime/connector/nats"
	"nervix/runtime/execution"
	"nervix/tools/test/simulation"
)

const (
	domain, member = "shop", "node-1"

	gateTimeout, drainTimeout = 500 * time.Millisecond, time.Second
	// sourceTimeout is the time that sources allow themselves for their end.
	sourceTimeout = 5 * time.Second
	// changeTimeout bounds the installation of a revision and the end of a process.
	changeTimeout = 2*gateTimeout + drainTimeout + 2*sourceTimeout
)

// server is the single server of a run, through all its processes.
type server struct {
	*run
	editor  editor
	losses  *losses
	machine *simulation.Node
	// models are what the run has committed.
	models *registry.Graph
	// course is that of the installation which comes next.
	course atomic.Pointer[course]
}

func newServer(r *run) *server {
	metrics, err := metric.New(prometheus.NewRegistry())
	require.NoError(r.t, err)
	s := &server{run: r, editor: editor{graph: r.graph}, losses: &losses{run: r, metrics: metrics, reported: map[string]int{}}}
	s.machine = simulation.New(r.t, simulation.Config{Server: s.hook, Settings: func(s *setting.Server) {
		s.AlterationDrainTimeout, s.EntityGateTimeout, s.BranchScanInterval, s.RaftTick = drainTimeout, gateTimeout, time.Second, time.Second
	}}).Add(member)
	s.machine.Host = ""
	return s
}

// hook gives a process the brokers and the clock of the run, and lets the run judge its losses and installations.
func (s *server) hook(_ *simulation.Process, config *shipped.Config) {
	config.Connectors = func(table *intake.Table, _ *application.Table) connector.Registry {
		return connector.Registry{
			intake.Name: s.tapped(intake.System(table)),
			nats.Name:   s.tapped(nats.System(s.brokers.nats)),
			kafka.Name:  s.tapped(kafka.System(s.brokers.kafka)),
		}
	}
	config.Hooks.Host = func(c *execution.Config) {
		c.Reporter, c.Gather, c.Metrics, c.Wall = s.losses, false, s.losses.metrics, s.wall
	}
	config.Hooks.Runtime = func(domains agent.Runtime) agent.Runtime { return judged{domains.(*agent.Domains), s} }
}

// open starts a process that knows nothing but its disk.
func (s *server) open() {
	s.machine.Settings.StateSnapshotInterval = pick(s.dice, 300*time.Millisecond, 5*time.Second)
	s.course.Store(newCourse(s.fork(), changeTimeout))
	p := s.machine.Start()
	s.within(patience, "a start", func() { <-p.Ready() })
	s.must(p.Commands.Failure(domain))
}

func (s *server) close() {
	s.say("the process ends")
	s.losses.end(func() { s.within(changeTimeout, "a shutdown", func() { s.must(s.machine.Stop()) }) })
	memory := s.machine.Process().Budget
	held := memory.Holdings()
	if len(held) > 0 || memory.Reserved() != 0 {
		s.fail("accounts: a closed host holds %d bytes: %v", memory.Reserved(), held)
	}
}

func (s *server) restart() {
	s.close()
	time.Sleep(s.upTo(100 * time.Millisecond))
	s.say("a new process begins")
	s.open()
	s.reach("new process")
}

// running returns the domain as the present process has installed it.
func (s *server) running() *execution.Domain { return s.machine.Process().Domains.Domain(domain) }

// execute gives statements to the server, up to the first that fails.
func (s *server) execute(text string) (err error) {
	p := s.machine.Process()
	admin, _ := p.State.View().User("admin")
	for _, statement := range registrytest.Statements(s.t, text) {
		s.within(patience, "a statement", func() {
			_, err = p.Commands.Execute(s.t.Context(), command.Request{
				Caller: command.Caller{Session: "search", User: admin.Name, Credentials: admin.Revision}, Domain: domain,
				Item: command.Item{Statement: statement, Source: "a statement"},
			})
		})
		if err != nil {
			return err
		}
	}
	return nil
}
