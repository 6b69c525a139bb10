package server

import (
	"log/slog"
	"net"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/setting"
	"nervix/runtime/net/connlimit"
)

// listeners are the bound addresses of the node. They are bound before anything is opened, so that
// a taken port is reported at once; nil ones are turned off.
type listeners struct {
	session, console, intake, secure, observability, interconnect net.Listener
}

func listen(bind func(network, address string) (net.Listener, error), at addresses, log *slog.Logger) (*listeners, error) {
	if bind == nil {
		bind = net.Listen
	}
	l := &listeners{}
	for _, each := range []struct {
		flag, address string
		to            *net.Listener
	}{
		{"grpc-listen", at.sessions, &l.session},
		{"http-listen", at.intake, &l.intake},
		{"https-listen", at.secure, &l.secure},
		{"observability-listen", at.observability, &l.observability},
		{"interconnect-listen", at.interconnect, &l.interconnect},
		{"console-listen", at.console, &l.console},
	} {
		if each.address == "" {
			continue
		}
		bound, err := bind("tcp", each.address)
		if err != nil && each.to == &l.console && each.address == setting.NewServer().ConsoleListen {
			// What starts several servers on one machine for an earlier release gives this listener no port of its own.
			log.Info("the default of --console-listen is taken; this server has no web console and no sessions over WebSocket", "error", err)
			continue
		}
		if err != nil {
			l.close()
			return nil, (&failure.ListenFailed{Purpose: "--" + each.flag, Address: each.address}).WithCause(err)
		}
		*each.to = bound
	}
	return l, nil
}

// boundListeners fits the bounds of all listeners into the descriptors of the process. The session and
// intake servers apply theirs themselves.
func (s *Server) boundListeners() {
	c := &s.config
	if limit := descriptorLimit(); c.fitConnections(limit) {
		s.log.Warn("the limit of open files lowers the bounds on connections; raise it with ulimit -n or LimitNOFILE", "files", limit,
			"session-limit", c.sessions.Sessions, "session-login-limit", c.sessions.Unauthenticated, "http-max-connections", c.intake.Connections)
	}
	if s.listeners.observability != nil {
		// No connection counts as busy: its requests are short, and can be repeated.
		s.listeners.observability = connlimit.Listen(s.listeners.observability, connlimit.Config{
			Name: metric.ListenerObservability, Metrics: s.metrics, Slots: connlimit.NewSlots(c.observers),
			Grace: observerGrace, WriteTimeout: observerTimeout,
		})
	}
}

func (l *listeners) close() {
	for _, bound := range []net.Listener{l.session, l.console, l.intake, l.secure, l.observability, l.interconnect} {
		if bound != nil {
			// A listener that its server has closed already gives an error that says so.
			_ = bound.Close()
		}
	}
}

func address(l net.Listener) string {
	if l == nil {
		return ""
	}
	return l.Addr().String()
}
