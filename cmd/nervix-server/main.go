package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"

	"github.com/spf13/cobra"

	"nervix/cmd/connectors"
	"nervix/cmd/duration"
	"nervix/cmd/manpage"
	"nervix/controlplane/server"
	"nervix/generated/failure"
	"nervix/generated/setting"
	"nervix/runtime/hostidentity"
)

// version is set by the release build.
var version = "dev"

func main() {
	if _, set := os.LookupEnv("GOGC"); !set {
		paceCollector(0)
	}
	command := newCommand(os.Stdout, os.Stderr)
	if err := command.Execute(); err != nil {
		exit(err)
	}
}

// exiting is never unlocked: when several databases fail at once, only the first one is heard.
var exiting sync.Mutex

// exit ends the process with a failure, from any goroutine.
func exit(err error) {
	exiting.Lock()
	fmt.Fprintln(os.Stderr, "nervix-server:", lastWords(err))
	os.Exit(exitCode(err))
}

// lastWords puts a failure of the store on one line, with what to do about it.
func lastWords(err error) string {
	typed, ok := errors.AsType[failure.Failure](err)
	if !ok || typed.Class() != failure.ClassStorage {
		return err.Error()
	}
	line := strings.ReplaceAll(strings.TrimSpace(err.Error()), "\n", "; ")
	if typed.Hint() != "" {
		line += "; " + typed.Hint()
	}
	return line
}

// exitCode follows the class of the failure.
func exitCode(err error) int {
	var typed failure.Failure
	if errors.As(err, &typed) {
		return typed.Class().ExitCode()
	}
	return 1
}

func newCommand(out, log io.Writer) *cobra.Command {
	settings := setting.NewServer()
	command := &cobra.Command{
		Use:           "nervix-server",
		Short:         "Run a Nervix node",
		Long:          "nervix-server runs one node of a Nervix cluster. Without flags it is a cluster of one node on\nloopback addresses with its store in ./nervix-data. Every flag can also be set\nwith a NERVIX_* environment variable.",
		Args:          func(command *cobra.Command, args []string) error { return usage(command, cobra.NoArgs(command, args)) },
		Version:       version,
		SilenceUsage:  true,
		SilenceErrors: true,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := settings.Load(os.LookupEnv); err != nil {
				return err
			}
			if !command.Flags().Changed("drain-timeout") && os.Getenv("NERVIX_DRAIN_TIMEOUT") == "" {
				fitDrain(settings)
			}
			if err := settings.Validate(); err != nil {
				return err
			}
			if settings.DescribeStore {
				return server.DescribeStore(settings, out)
			}
			return serve(settings, out, log)
		},
	}
	command.SetFlagErrorFunc(usage)
	settings.Register(command.Flags())
	duration.Widen(command.Flags())
	command.SetHelpFunc(showHelp)
	manpage.Offer(command)
	return command
}

// fitDrain shortens a default that the deadline has no room for, to the share that it has of the default deadline.
func fitDrain(s *setting.Server) {
	if s.DrainTimeout >= s.ShutdownTimeout {
		s.DrainTimeout = s.ShutdownTimeout * 3 / 5
	}
}

// usage types the mistakes in a command line that the flag library reports.
func usage(_ *cobra.Command, err error) error {
	if err == nil {
		return nil
	}
	return &failure.UsageError{Reason: err.Error()}
}

// serve runs the node until a stop signal. The first one ends it in order, within the shutdown
// deadline; a second one ends the process at once with 128 plus its number.
func serve(settings *setting.Server, out, log io.Writer) error {
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT)
	defer signal.Stop(signals)
	ctx, logger := context.Background(), newLogger(settings, log)
	shutdown := server.NewShutdown(settings.ShutdownTimeout, logger, exit)
	go obey(signals, shutdown, os.Exit)
	node, err := server.Open(ctx, server.Config{
		Settings: settings, Version: version, Logger: logger, Checks: connectors.Checks(), Fatal: exit, Shutdown: shutdown,
		Connectors:   connectors.Registry(settings.SinkFolders, settings.SourceFolders, settings.DomainSourceDir),
		HostIdentity: hostidentity.New(settings.HostIdentityDomains, settings.HostIdentityEndpoints).For,
	})
	if err != nil {
		return err
	}
	if _, set := os.LookupEnv("GOMEMLIMIT"); !set {
		node.Memory().LimitCollector(collectorLimit(node.Memory().Limit()))
	}
	return node.Run(ctx, func(at server.Addresses) {
		releaseProgram()
		greet(out, settings, at)
	})
}

// greet prints what to do next.
func greet(out io.Writer, settings *setting.Server, at server.Addresses) {
	fmt.Fprintf(out, "nervix-server %s: node '%s' is ready\n\n", version, settings.NodeID)
	for _, line := range []struct{ format, address string }{
		{"  sessions       %s\n", at.Sessions},
		{"  web console    %s\n", at.Console},
		{"  HTTP endpoints http://%s\n", at.HTTP},
		{"                 https://%s\n", at.HTTPS},
		{"  observability  http://%s/metrics\n", at.Observability},
		{"  interconnect   %s\n", at.Interconnect},
	} {
		if line.address != "" {
			fmt.Fprintf(out, line.format, line.address)
		}
	}
	fmt.Fprintf(out, "  store          %s\n\nNext: nervix-cli --address %s\n", settings.DBPath, at.Sessions)
}

// obey requests the shutdown at the first signal, and forces it at the second.
func obey(signals <-chan os.Signal, shutdown *server.Shutdown, exit func(code int)) {
	<-signals
	shutdown.Request()
	second, _ := (<-signals).(syscall.Signal)
	if shutdown.Force("a second signal has come; abandoning graceful shutdown") {
		exit(128 + int(second))
	}
}
