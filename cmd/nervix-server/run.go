package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"nervix/generated/failure"
)

const (
	// startDelay is how long connections wait in a listener for the node to be usable, before they are answered
	// with what there is.
	startDelay = 5 * time.Second
	// handoverLimit bounds the wait of a stopping leader for its successor.
	handoverLimit = 2 * time.Second
)

// run serves until the context ends or a part fails, then stops in order: intake closed, leadership
// handed over, admitted work drained, sessions ended, store closed.
func (n *node) run(ctx context.Context, out io.Writer) error {
	defer n.closeStores()
	serving, failed := context.WithCancelCause(ctx)
	defer failed(nil)
	var parts sync.WaitGroup
	start := func(what string, part func() error) {
		parts.Go(func() {
			if err := part(); err != nil && !errors.Is(err, http.ErrServerClosed) {
				failed(fmt.Errorf("%s: %w", what, err))
			}
		})
	}
	health := n.health.server(n.registry)
	if n.listeners.observability != nil {
		start("observability listener", func() error { return health.Serve(n.listeners.observability) })
	}
	n.checkDisk()
	for _, task := range n.tasks() {
		parts.Go(func() { task(serving) })
	}
	start("consensus", func() error {
		select {
		case <-n.consensus.Done():
			return n.memberErr()
		case <-serving.Done():
			return nil
		}
	})
	var leading sync.WaitGroup
	leading.Go(func() {
		if err := n.lead(serving); err != nil {
			failed(err)
		}
	})
	intake, closeIntake := context.WithCancel(context.Background())
	defer closeIntake()
	if n.openListeners(serving, intake, start) && n.usable.await(serving) {
		n.greet(out)
	}
	<-serving.Done()
	n.attempts.Close()
	n.health.stopping.Store(true)
	n.log.Info("stopping: intake closes, admitted work is drained")
	err := n.stop(func() { closeIntake(); leading.Wait() }, health)
	parts.Wait()
	if cause := context.Cause(serving); ctx.Err() == nil {
		return cause
	}
	return err
}

// tasks returns what runs beside the listeners, each until its context ends.
func (n *node) tasks() []func(context.Context) {
	tasks := []func(context.Context){n.budget.Run, n.frontend.Run, n.watchDisk, n.clearDropped}
	if n.cluster != nil {
		tasks = append(tasks, n.export, n.countInterconnect, n.watchExpiry, n.distributor.Run, n.sweepWhenCurrent)
	}
	return tasks
}

// openListeners serves sessions and then records, and reports whether it came so far. Sessions do not wait for
// domains, so that a bad definition can be repaired. A node of several serves without a leader too.
func (n *node) openListeners(ctx, intake context.Context, start func(string, func() error)) bool {
	if n.cluster == nil && !n.recovered.await(ctx) {
		return false
	}
	early, cancel := context.WithTimeout(ctx, startDelay)
	defer cancel()
	if len(n.state.View().Users()) == 0 {
		n.usable.await(early)
	}
	start("session listener", func() error { return n.sessions.Serve(n.listeners.session) })
	if n.cluster == nil {
		n.log.Info("sessions are served; domains are coming up", "sessions", address(n.listeners.session))
		n.usable.await(early)
	}
	if n.listeners.intake != nil {
		start("intake listener", func() error { return n.intake.Serve(intake, n.listeners.intake) })
	}
	if n.listeners.secure != nil {
		start("HTTPS listener", func() error { return n.intake.ServeTLS(intake, n.listeners.secure, n.certificates) })
	}
	return true
}

// stopped tells an ordered stop during startup from a failure.
func stopped(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// stop ends everything that serves within the shutdown deadline.
func (n *node) stop(closeIntake func(), health *http.Server) error {
	ctx, cancel := context.WithTimeout(context.Background(), n.config.shutdown)
	defer cancel()
	closeIntake()
	if n.cluster != nil {
		// The other nodes go on, and need a leader during the drain.
		limit, cancel := context.WithTimeout(ctx, handoverLimit)
		defer cancel()
		n.commands.Resign()
		n.cluster.HandOver(limit)
		n.fleet.Leave()
	}
	n.drain(ctx)
	n.sessions.Stop(ctx)
	// Scrapes in flight are cut off; nobody waits for the metrics of an ending process.
	_ = health.Close()
	if ctx.Err() != nil {
		return &failure.ShutdownDeadline{Deadline: n.config.shutdown}
	}
	n.log.Info("stopped", "after", time.Since(deadlineStart(ctx, n.config.shutdown)).Round(time.Millisecond))
	return nil
}

// drain ends the domains with what they admitted.
func (n *node) drain(ctx context.Context) {
	limit, cancel := context.WithTimeout(ctx, n.config.drain)
	defer cancel()
	if abandoned := n.application.Host().Close(limit); abandoned > 0 {
		n.log.Warn("source groups were open when the drain ended; their sources will deliver them again", "groups", abandoned)
	}
}

// deadlineStart is when a context with a timeout was made.
func deadlineStart(ctx context.Context, timeout time.Duration) time.Time {
	deadline, _ := ctx.Deadline()
	return deadline.Add(-timeout)
}

// greet prints what to do next.
func (n *node) greet(out io.Writer) {
	n.log.Info("ready", "node", n.settings.NodeID, "sessions", address(n.listeners.session), "intake", address(n.listeners.intake), "secure", address(n.listeners.secure), "observability", address(n.listeners.observability))
	fmt.Fprintf(out, "nervix-server %s: node '%s' is ready\n\n", version, n.settings.NodeID)
	fmt.Fprintf(out, "  sessions       %s\n", address(n.listeners.session))
	if n.listeners.intake != nil {
		fmt.Fprintf(out, "  HTTP endpoints http://%s\n", address(n.listeners.intake))
	}
	if n.listeners.secure != nil {
		fmt.Fprintf(out, "                 https://%s\n", address(n.listeners.secure))
	}
	if n.listeners.observability != nil {
		fmt.Fprintf(out, "  observability  http://%s/metrics\n", address(n.listeners.observability))
	}
	if n.hub != nil {
		fmt.Fprintf(out, "  interconnect   %s\n", n.config.consensus.Self.Address)
	}
	fmt.Fprintf(out, "  store          %s\n\nNext: nervix-cli --address %s\n", n.config.store.root, address(n.listeners.session))
}
