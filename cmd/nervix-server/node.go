package main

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
	"nervix/runtime/connector/intake"
	"nervix/runtime/forward"
	"nervix/runtime/interconnect"
	"nervix/runtime/store/database"
	"nervix/runtime/store/nodestate"
	"nervix/runtime/text/charset"
)

// node is the assembled cluster node. Parts are opened in the order in which they depend on each
// other and closed in the reverse one.
type node struct {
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

// openNode takes the store, binds the listeners, opens the stores and assembles the node. With an error everything
// is closed again.
func openNode(ctx context.Context, settings *setting.Server, log *slog.Logger) (_ *node, err error) {
	n := &node{settings: settings, config: configure(settings), log: log, registry: prometheus.NewRegistry()}
	n.recovered, n.usable = newMilestone(), newMilestone()
	defer func() {
		if err != nil {
			n.closeStores()
		}
	}()
	if n.metrics, err = metric.New(n.registry); err != nil {
		return nil, err
	}
	if err := checkMembership(settings); err != nil {
		return nil, err
	}
	password, err := superuserPassword(settings)
	if err != nil {
		return nil, err
	}
	if n.config.memory, err = watermarks(n.config.memory); err != nil {
		return nil, err
	}
	if !n.config.store.exists() {
		if err := settings.ValidateWithoutStoredPassword(); err != nil {
			return nil, err
		}
	}
	if err := n.secureSessions(); err != nil {
		return nil, err
	}
	if n.lock, err = lockStore(n.config.store.root); err != nil {
		return nil, err
	}
	if n.config.commands.Audit, err = n.openAudit(); err != nil {
		return nil, err
	}
	if n.listeners, err = listen(n.config.listen); err != nil {
		return nil, err
	}
	if err := n.openHub(); err != nil {
		return nil, err
	}
	if err := n.config.store.markStrict(); err != nil {
		return nil, err
	}
	if err := n.openStores(ctx); err != nil {
		return nil, err
	}
	if err := n.openDistribution(); err != nil {
		return nil, err
	}
	n.boundListeners()
	if err := n.openPort(); err != nil {
		return nil, err
	}
	n.assemble(password)
	if err := n.join(); err != nil {
		return nil, err
	}
	return n, nil
}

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
func (n *node) assemble(password string) {
	c := &n.config
	n.table = intake.NewTable(0)
	n.table.Measure(n.metrics)
	if n.cluster != nil {
		c.sessions.Nodes = n.sessionAddresses
		c.commands.Redirect, c.commands.Remove, c.commands.Distribute = n.redirect, n.cluster.Remove, n.distributor.Await
	}
	notices := frontend.NewNotices(n.settings.NodeID, n.log)
	c.memory.Metrics, c.memory.Logger = n.metrics, n.log
	n.budget = budget.New(c.memory)
	c.intake.Metrics, c.intake.Logger, c.intake.Budget = n.metrics, n.log, n.budget
	c.intake.Senders = &intake.Senders{Token: n.mayPost}
	n.intake = intake.NewServer(n.table, c.intake)
	n.intake.Starting.Store(true)
	n.health.led = n.led
	if n.listeners.secure != nil {
		n.certificates = intake.NewCertificates()
	}
	content := &contentcheck.Content{View: n.state.View, Store: n.resources}
	c.host.Endpoints = endpoints{n.table, n.certificates, c.intake.Senders, content, n.log}
	c.host.Reporter, c.host.Metrics, c.host.Budget = notices, n.metrics, n.budget
	c.host.Gather = true
	c.host.Store = n.nodes
	c.host.Content, c.commands.ContentCheck = content, &contentcheck.Checks{Library: content, Root: content.Root, Folders: c.folders, Memory: n.budget.Limit()}
	n.application = agent.New(n.state.View, n.newHost(), n.metrics, n.log)
	c.commands.Log, c.commands.State, c.commands.Runtime, c.commands.Members = n.consensus, n.state, n.application, n.members
	c.commands.Password, c.commands.Metrics, c.commands.Logger = password, n.metrics, n.log
	c.commands.Node, c.commands.Writable = n.settings.NodeID, n.directories.Check
	c.commands.Attempts, c.commands.Forget = n.attempts, n.application.Forget
	if n.cluster != nil {
		n.fleet = n.newFleet()
		c.commands.Runtime, c.commands.Spread, c.commands.Silent, c.commands.Gather = n.fleet, true, n.attendance.Silent, n.fleet.Gather
	}
	n.commands = command.New(c.commands)
	c.sessions.Metrics, c.sessions.Budget = n.metrics, n.budget
	n.frontend = &frontend.Server{
		Commands: n.commands, Application: n.application, Notices: notices, Resources: n.resources, Cluster: n.status, Audit: c.commands.Audit,
		Distributor: n.distributor,
	}
	c.sessions.Token, c.sessions.Attempted = n.frontend.Token, n.frontend.Attempted
	n.sessions = session.New(c.sessions, n.frontend)
	n.watch()
	n.watchCluster()
}

// closeStores ends what writes and closes the stores.
func (n *node) closeStores() {
	var faults []error
	if n.listeners != nil {
		n.listeners.close()
	}
	if n.commands != nil {
		n.commands.Close()
	}
	if n.fleet != nil {
		n.fleet.Close()
	}
	if n.port != nil {
		n.port.Close()
	}
	if n.attempts != nil {
		n.attempts.Close()
	}
	faults = append(faults, n.closeMember())
	if n.state != nil {
		faults = append(faults, n.state.Close())
	}
	if n.nodes != nil {
		faults = append(faults, n.nodes.Close())
	}
	if n.lock != nil {
		faults = append(faults, n.lock.Close())
	}
	if err := errors.Join(faults...); err != nil {
		n.log.Error("the store did not close in order", "error", fmt.Sprint(err))
	}
}
