package server

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"nervix/controlplane/agent"
	"nervix/controlplane/agent/crashloop"
	"nervix/controlplane/cluster"
	"nervix/controlplane/command"
	"nervix/controlplane/consensus"
	"nervix/controlplane/frontend"
	"nervix/controlplane/resource"
	"nervix/controlplane/resource/contentcheck"
	"nervix/controlplane/resource/distribution"
	"nervix/controlplane/rollout"
	"nervix/controlplane/session"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/setting"
	"nervix/runtime/budget"
	"nervix/runtime/connector"
	"nervix/runtime/connector/intake"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/database"
	"nervix/runtime/text/charset"
)

// Config is what the program gives a server.
type Config struct {
	Settings *setting.Server
	// Version is told to clients.
	Version string
	Logger  *slog.Logger
	// Connectors returns the sources and sinks that the program has. Endpoints take their records from the table.
	Connectors func(*intake.Table) connector.Registry
	// Fatal ends the process when a database can no longer be written. It must not return.
	Fatal func(error)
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
	attempts    *crashloop.Attempts
	directories database.Directories
	state       *state.Machine
	nodes       *nodestate.Store
	consensus   *consensus.Node
	// hub, cluster and distributor are nil in a cluster of one.
	hub         *interconnect.Hub
	cluster     *cluster.Cluster
	distributor *distribution.Distributor
	// So are the parts that run domains together with other nodes.
	attendance *rollout.Attendance
	port       *forward.Port
	fleet      *rollout.Fleet
	export     func(context.Context) // carries notices to them

	resources *resource.Store
	table     *intake.Table
	intake    *intake.Server
	// certificates are what the HTTPS listener presents; nil without one.
	certificates *intake.Certificates
	application  *agent.Application
	commands     *command.Service
	frontend     *frontend.Server
	sessions     *session.Server
	listeners    *listeners
	health       health
	// recovered is reached when the first tenure has begun, usable when the node is ready for the first time.
	recovered, usable *milestone
}

// Open takes the store, binds the listeners, opens the stores and assembles the node. With an error everything
// is closed again.
func Open(ctx context.Context, program Config) (_ *Server, err error) {
	settings := program.Settings
	s := &Server{program: program, settings: settings, config: configure(settings), log: program.Logger, registry: prometheus.NewRegistry()}
	s.recovered, s.usable = newMilestone(), newMilestone()
	defer func() {
		if err != nil {
			s.closeStores()
		}
	}()
	if s.metrics, err = metric.New(s.registry); err != nil {
		return nil, err
	}
	if err := checkMembership(settings); err != nil {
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
		if err := settings.ValidateWithoutStoredPassword(); err != nil {
			return nil, err
		}
	}
	if err := s.secureSessions(); err != nil {
		return nil, err
	}
	if s.lock, err = lockStore(s.config.store.root); err != nil {
		return nil, err
	}
	if s.config.commands.Audit, err = s.openAudit(); err != nil {
		return nil, err
	}
	if s.listeners, err = listen(s.config.listen); err != nil {
		return nil, err
	}
	if err := s.openHub(); err != nil {
		return nil, err
	}
	if err := s.config.store.markStrict(); err != nil {
		return nil, err
	}
	if err := s.openStores(ctx); err != nil {
		return nil, err
	}
	if err := s.openDistribution(); err != nil {
		return nil, err
	}
	s.boundListeners()
	if err := s.openPort(); err != nil {
		return nil, err
	}
	s.assemble(password)
	if err := s.join(); err != nil {
		return nil, err
	}
	return s, nil
}

// MemoryLimit returns the bytes that the process may use.
func (s *Server) MemoryLimit() int64 { return s.budget.Limit() }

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

// assemble connects the parts; nothing runs yet.
func (s *Server) assemble(password string) {
	c := &s.config
	s.table = intake.NewTable(0)
	s.table.Measure(s.metrics)
	if s.cluster != nil {
		c.sessions.Nodes = s.sessionAddresses
		c.commands.Redirect, c.commands.Remove, c.commands.Distribute = s.redirect, s.cluster.Remove, s.distributor.Await
	}
	notices := frontend.NewNotices(s.settings.NodeID, s.log)
	c.memory.Metrics, c.memory.Logger = s.metrics, s.log
	s.budget = budget.New(c.memory)
	c.intake.Metrics, c.intake.Logger, c.intake.Budget = s.metrics, s.log, s.budget
	c.intake.Senders = &intake.Senders{Token: s.mayPost}
	s.intake = intake.NewServer(s.table, c.intake)
	s.intake.Starting.Store(true)
	s.health.led = s.led
	if s.listeners.secure != nil {
		s.certificates = intake.NewCertificates()
	}
	content := &contentcheck.Content{View: s.state.View, Store: s.resources}
	c.host.Endpoints = intake.Endpoints{Table: s.table, Certificates: s.certificates, Senders: c.intake.Senders, Content: content, Logger: s.log}
	c.host.Reporter, c.host.Metrics, c.host.Budget = notices, s.metrics, s.budget
	c.host.Gather = true
	c.host.Store = s.nodes
	c.host.Content, c.commands.ContentCheck = content, &contentcheck.Checks{Library: content, Root: content.Root, Folders: c.folders, Memory: s.budget.Limit()}
	s.application = agent.New(s.state.View, s.newHost(), s.metrics, s.log)
	c.commands.Log, c.commands.State, c.commands.Runtime, c.commands.Members = s.consensus, s.state, s.application, s.members
	c.commands.Password, c.commands.Metrics, c.commands.Logger = password, s.metrics, s.log
	c.commands.Node, c.commands.Writable = s.settings.NodeID, s.directories.Check
	c.commands.Attempts, c.commands.Forget = s.attempts, s.application.Forget
	if s.cluster != nil {
		s.fleet = s.newFleet()
		c.commands.Runtime, c.commands.Spread, c.commands.Silent, c.commands.Gather = s.fleet, true, s.attendance.Silent, s.fleet.Gather
	}
	s.commands = command.New(c.commands)
	c.sessions.Version, c.sessions.Metrics, c.sessions.Budget = s.program.Version, s.metrics, s.budget
	s.frontend = &frontend.Server{
		Commands: s.commands, Application: s.application, Notices: notices, Resources: s.resources, Cluster: s.status, Audit: c.commands.Audit,
		Distributor: s.distributor,
	}
	c.sessions.Token, c.sessions.Attempted = s.frontend.Token, s.frontend.Attempted
	s.sessions = session.New(c.sessions, s.frontend)
	s.watch()
	s.watchCluster()
}

// closeStores ends what writes and closes the stores.
func (s *Server) closeStores() {
	var faults []error
	if s.listeners != nil {
		s.listeners.close()
	}
	if s.commands != nil {
		s.commands.Close()
	}
	if s.fleet != nil {
		s.fleet.Close()
	}
	if s.port != nil {
		s.port.Close()
	}
	if s.attempts != nil {
		s.attempts.Close()
	}
	faults = append(faults, s.closeMember())
	if s.state != nil {
		faults = append(faults, s.state.Close())
	}
	if s.nodes != nil {
		faults = append(faults, s.nodes.Close())
	}
	if s.lock != nil {
		faults = append(faults, s.lock.Close())
	}
	if err := errors.Join(faults...); err != nil {
		s.log.Error("the store did not close in order", "error", fmt.Sprint(err))
	}
}
