package server

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"nervix/controlplane/agent"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/backup"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/inspect"
	"nervix/controlplane/resource"
	"nervix/controlplane/resource/contentcheck"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/setting"
	"nervix/runtime/budget"
	"nervix/runtime/connector"
	"nervix/runtime/connector/application"
	"nervix/runtime/connector/intake"
	"nervix/runtime/execution"
	"nervix/runtime/guest"
	"nervix/runtime/replica"
	"nervix/runtime/store/database"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/text/charset"
)

// Config is what the program gives a server.
type Config struct {
	Settings *setting.Server
	// Version is told to clients.
	Version string
	Logger  *slog.Logger
	// Connectors returns the sources and sinks that the program has. Endpoints take their records from the first table.
	Connectors func(*intake.Table, *application.Table) connector.Registry
	// HostIdentity gives the cloud identity of the node to the connectors of a domain.
	HostIdentity func(domain string) connector.HostIdentity
	// Checks judge the clients of new sources and sinks.
	Checks connector.Checks
	// Fatal ends the process when a database can no longer be written. If it returns, every later call of that database fails.
	Fatal func(error)
	// Shutdown lets the program stop the server. Default: one that ends the process by Fatal at its deadline.
	Shutdown *Shutdown
	// Reached is backup.Config.Reached.
	Reached func(context.Context, backup.Point)

	// Listen binds every listener, and Dial reaches the other nodes. Default: the network of the system.
	Listen func(network, address string) (net.Listener, error)
	Dial   func(ctx context.Context, network, address string) (net.Conn, error)
	// FS holds the databases, the small files beside them, and the credentials of the interconnect. Default: the file
	// system of the machine. The content of resources and archives is always there, because libraries open it by its path.
	FS vfs.FS
	// Hooks let a test step between the parts.
	Hooks Hooks
}

// Server is one assembled node. Parts are opened in the order in which they depend on each
// other and closed in the reverse one.
type Server struct {
	program  Config
	settings *setting.Server
	config   configuration
	log      *slog.Logger
	registry *prometheus.Registry
	metrics  *metric.Families

	budget      *budget.Budget
	lock        io.Closer
	crashes     *crashloop.Guard
	directories database.Directories
	state       *state.Machine
	nodes       *nodestate.Store
	consensus   *consensus.Node
	topology    topology
	// submit has the leader propose a command of this node, and waits until it is applied here.
	submit func(context.Context, record.Command) error

	resources *resource.Store
	intake    *intake.Server
	// certificates are what the HTTPS listener presents; nil without one.
	certificates *intake.Certificates
	domains      *agent.Domains
	agent        *agent.Agent
	backups      *backup.Service
	commands     *command.Service
	frontend     *frontend.Server
	sessions     *session.Server
	listeners    *listeners
	health       health
	shutdown     *Shutdown
	// recovered is reached when the first tenure has begun, usable when the node is ready for the first time.
	recovered, usable *milestone
	// patient ends when the server is abandoned, and with it every wait of a shutdown.
	patient context.Context
	abandon context.CancelFunc
}

// topology is all that differs between a single server and a node of several.
type topology interface {
	// openLog starts consensus.
	openLog(ctx context.Context, config consensus.Config) (*consensus.Node, error)
	// peers returns how the host reaches other hosts; nil for none.
	peers() (*execution.Peers, error)
	// replicas returns what keeps the saved state, once the peers exist.
	replicas() (*replica.Node, error)
	// ownershipOf returns the claim of this node to an ingestor or emitter; nil for none.
	ownershipOf(domain string, step revision.Identity) connector.Ownership
	// cluster returns the nodes that commands act on, once the agent exists.
	cluster() command.Cluster
	// connect gives the frontend its peers, and lets the assembled node answer them.
	connect() error
	// tasks returns what runs beside the listeners, each until its context ends.
	tasks() []func(context.Context)
	// beforeFirstTenure runs when this process leads for the first time, with everything committed applied.
	beforeFirstTenure()
	// awaitDeposed returns when this node no longer leads in a term, or the context has ended.
	awaitDeposed(ctx context.Context, term uint64)
	// openSessions calls serve when sessions may begin, and reports whether it came so far. Records are taken afterwards.
	openSessions(ctx context.Context, serve func(ctx context.Context)) bool
	// setUnfit tells the other nodes whether the store takes changes, and yield lets one of them lead.
	setUnfit(unfit bool)
	yield(ctx context.Context)
	// terminate keeps new work away from a node that stops, and handOver has its steps moved until the context ends.
	// That reports whether steps or copies stay which another node could have taken.
	terminate(ctx context.Context)
	handOver(ctx context.Context) (unfinished bool)
	// resign ends the tenure of a node that stops, if another can go on with it.
	resign(ctx context.Context)
	// leave tells the other nodes if they need not wait for the return of this one. A replica stays for those that stop too.
	leave(ctx context.Context)
	// isolated reports whether there are other nodes, and this one reaches none, or not the leader.
	isolated() bool
	// foreigners names the nodes of another cluster of this name that it has lately met.
	foreigners() []string
	// describe adds the other nodes to a status.
	describe(status *inspect.Cluster)
	// err returns why the node has left its cluster by itself.
	err() error
	close() error
}

// Open takes the store, binds the listeners, opens the stores and assembles the node. With an error everything
// is closed again.
func Open(ctx context.Context, program Config) (_ *Server, err error) {
	settings := program.Settings
	s := &Server{program: program, settings: settings, config: configure(settings), log: program.Logger, registry: prometheus.NewRegistry()}
	s.shutdown = cmp.Or(program.Shutdown, NewShutdown(s.config.shutdown, s.log, program.Fatal))
	s.recovered, s.usable = newMilestone(), newMilestone()
	s.patient, s.abandon = context.WithCancel(context.Background())
	s.config.host.Rewind = s.rewindOf
	s.config.store.fs = cmp.Or(program.FS, vfs.Default)
	defer func() {
		if err != nil {
			s.close()
		}
	}()
	if s.metrics, err = metric.New(s.registry); err != nil {
		return nil, err
	}
	if err := cmp.Or(checkMembership(settings), checkRecovery(settings)); err != nil {
		return nil, err
	}
	if s.config.origins, err = pageOrigins(s.config.origins); err != nil {
		return nil, err
	}
	password, err := superuserPassword(settings)
	if err != nil {
		return nil, err
	}
	if s.config.memory, err = watermarks(s.config.memory); err != nil {
		return nil, err
	}
	if !s.config.store.exists() {
		if err := permitOpenSuperuser(settings); err != nil {
			return nil, err
		}
	}
	if err := s.secureSessions(); err != nil {
		return nil, err
	}
	if s.lock, err = s.config.store.lock(); err != nil {
		return nil, err
	}
	if s.config.commands.Audit, err = s.openAudit(); err != nil {
		return nil, err
	}
	if s.listeners, err = listen(program.Listen, s.config.listen, s.log); err != nil {
		return nil, err
	}
	if s.listeners.interconnect == nil {
		s.topology = single{s}
	} else if err := s.openMember(); err != nil {
		return nil, err
	}
	if err := s.config.store.markStrict(); err != nil {
		return nil, err
	}
	if err := s.openStores(ctx); err != nil {
		return nil, err
	}
	s.boundListeners()
	if err := s.assemble(password); err != nil {
		return nil, err
	}
	s.countLost()
	return s, nil
}

// Memory returns the budget of the process.
func (s *Server) Memory() *budget.Budget { return s.budget }

// watermarks resolves the memory settings against what the system offers.
func watermarks(config budget.Config) (budget.Config, error) {
	config = config.Resolved()
	if config.Low >= config.High {
		return config, &failure.InvalidSetting{
			Flag: "--memory-low-watermark", Environment: "NERVIX_MEMORY_LOW_WATERMARK",
			Reason: fmt.Sprintf("it must be below the high watermark, which is %d bytes here", config.High),
		}
	}
	return config, nil
}

func superuserPassword(settings *setting.Server) (string, error) {
	if settings.SuperuserPasswordFile == "" {
		return settings.SuperuserPassword, nil
	}
	file, err := os.Open(settings.SuperuserPasswordFile)
	if err != nil {
		return "", (&failure.InvalidSetting{Flag: "--superuser-password-file", Environment: "NERVIX_SUPERUSER_PASSWORD_FILE", Reason: "the file cannot be read"}).WithCause(err)
	}
	defer file.Close()
	line, err := bufio.NewReader(charset.Reader(file)).ReadString('\n')
	if line = strings.TrimRight(line, "\r\n"); line == "" {
		return "", (&failure.InvalidSetting{Flag: "--superuser-password-file", Environment: "NERVIX_SUPERUSER_PASSWORD_FILE", Reason: "its first line is empty"}).WithCause(err)
	}
	return line, nil
}

// assemble connects the parts, each after those that it needs. Nothing runs yet.
func (s *Server) assemble(password string) (err error) {
	c, hooks := s.config, s.program.Hooks
	c.memory.Metrics, c.memory.Logger = s.metrics, s.log
	s.budget = budget.New(c.memory)
	content := &contentcheck.Content{View: s.state.View, Store: s.resources}
	notices := frontend.NewNotices(s.settings.NodeID, s.log)

	table := intake.NewTable(0)
	table.Measure(s.metrics)
	c.intake.Metrics, c.intake.Logger, c.intake.Budget, c.intake.Senders = s.metrics, s.log, s.budget, &intake.Senders{Token: s.mayPost}
	s.intake = intake.NewServer(table, c.intake)
	s.intake.Starting.Store(true)
	if s.listeners.secure != nil {
		s.certificates = intake.NewCertificates()
	}

	if c.host.Peers, err = s.topology.peers(); err != nil {
		return err
	}
	if c.host.Replicas, err = s.topology.replicas(); err != nil {
		return err
	}
	c.host.Endpoints = intake.Endpoints{Table: table, Certificates: s.certificates, Senders: c.intake.Senders, Content: content, Logger: s.log}
	handles := application.NewTable()
	c.host.Connectors, c.host.Handles, c.host.Store, c.host.Content = s.program.Connectors(table, handles), handles, s.nodes, content
	c.host.HostIdentity, c.host.Ownership = s.program.HostIdentity, s.topology.ownershipOf
	c.host.Upgrading = func() bool { return !s.state.View().Raised() }
	c.host.Reporter, c.host.Gather, c.host.Metrics, c.host.Budget = notices, true, s.metrics, s.budget
	c.host.Guests = guest.NewEngine(guest.Config{
		Cache: filepath.Join(s.settings.DBPath, "guests"), Memory: cmp.Or(c.guestMemory, s.budget.Limit()/4), Budget: s.budget,
	})
	s.domains = agent.NewDomains(s.state.View, execution.NewHost(adjusted(hooks.Host, c.host)), s.metrics, s.log)
	s.domains.Clients.Connectors = s.program.Checks
	s.agent = agent.New(agent.Config{
		State: s.state, Runtime: wrapped[agent.Runtime](hooks.Runtime, s.domains), Crashes: s.crashes,
		Admit: s.consensus.Admit, Compile: s.domains.Compile, Ready: s.setReady, Stuck: c.host.Replicas.Stuck,
	})

	c.commands.Node, c.commands.Log, c.commands.State, c.commands.Cluster = s.settings.NodeID, s.consensus, s.state, s.topology.cluster()
	c.commands.ContentCheck = &contentcheck.Checks{Library: content, Root: content.Root, Folders: c.folders, Memory: s.budget.Limit(), Clients: s.domains.Clients, Guests: c.host.Guests}
	c.commands.Password, c.commands.Writable, c.commands.Crashes = password, s.directories.Check, s.crashes
	if s.backups, err = s.openBackups(c.host.Replicas); err != nil {
		return err
	}
	c.commands.Metrics, c.commands.Logger, c.commands.Archives = s.metrics, s.log, s.executeArchival
	c.commands.Retained = func(ctx context.Context, domain string) func(model.Key) int { return s.frontend.Retained(ctx, domain) }
	c.commands.Unready = func(ctx context.Context, domain string) func(model.Key) error { return s.frontend.Unready(ctx, domain) }
	c.commands.ResetDropped = func(ctx context.Context, domain string) []string { return s.frontend.ResetDropped(ctx, domain) }
	s.commands = command.New(adjusted(hooks.Commands, c.commands))

	s.frontend = &frontend.Server{
		Commands: s.commands, Agent: s.agent, Host: s.domains.Host, Notices: notices, Resources: s.resources, Cluster: s.status, Audit: c.commands.Audit,
		Handles: handles, Version: s.program.Version, Checks: s.program.Checks, Budget: s.budget, Backups: s.backups,
	}
	c.sessions.Version, c.sessions.Metrics, c.sessions.Budget = s.program.Version, s.metrics, s.budget
	c.sessions.Token, c.sessions.Attempted = s.frontend.Token, s.frontend.Attempted
	s.sessions = session.New(c.sessions, wrapped[session.Handler](hooks.Sessions, s.frontend))

	s.health.led, s.health.isolated, s.health.astray = s.led, s.topology.isolated, s.astray
	s.watch()
	return s.topology.connect()
}

// status describes the cluster for SHOW CLUSTER STATUS.
func (s *Server) status() *inspect.Cluster {
	status := s.consensus.Status()
	c := &inspect.Cluster{
		ID: s.config.cluster, Self: s.settings.NodeID, Role: status.Role.String(), Term: status.Leadership.Term,
		Index: status.LastIndex, Applied: status.Applied.Index, HTTP: address(s.listeners.intake), HTTPS: address(s.listeners.secure), Now: time.Now(),
	}
	for _, m := range status.Membership.Members {
		c.Members = append(c.Members, inspect.Member{Name: m.Node, Address: m.Address, Voter: status.Membership.IsVoter(m.ID)})
		if m.ID == status.Leadership.Leader {
			c.Leader = m.Node
		}
	}
	for _, d := range s.state.View().Domains() {
		if s.commands.Failure(d.Record.Name) != nil || s.agent.Installation(d.Record.Name).Err != nil {
			c.Failed = append(c.Failed, d.Record.Name)
		}
	}
	s.topology.describe(c)
	return c
}
