package server

import (
	"fmt"
	"net"

	"nervix/controlplane/console"
	"nervix/controlplane/session"
	"nervix/generated/setting"
)

// pageOrigins returns the values of --console-origin as browsers send them.
func pageOrigins(given []string) (origins []string, _ error) {
	for _, list := range given {
		for _, text := range setting.Addresses(list) {
			origin, valid := session.ParseOrigin(text)
			if !valid {
				return nil, invalid("console-origin", fmt.Sprintf("%q is no origin such as https://app.example.com, which has neither path nor wildcard", text))
			}
			origins = append(origins, origin)
		}
	}
	return origins, nil
}

func (s *Server) consoleEndpoint() string {
	c := &s.config
	return advertised(c.advertise.console, c.listen.console, s.listeners.console, c.consensus.Self.Address)
}

// sharedConsole returns the console endpoint that other nodes tell their clients. The default is on loopback, and would send
// a client of another machine to itself.
func (s *Server) sharedConsole() string {
	if s.config.advertise.console == "" && onLoopback(s.listeners.console) && !onLoopback(s.listeners.interconnect) {
		return ""
	}
	return s.consoleEndpoint()
}

func onLoopback(l net.Listener) bool {
	host, _, _ := net.SplitHostPort(address(l))
	return net.ParseIP(host).IsLoopback()
}

func (s *Server) serveConsole() error {
	host, _, _ := net.SplitHostPort(s.consoleEndpoint())
	return s.sessions.ServeWeb(s.listeners.console, session.Web{Host: host, Origins: s.config.origins, Page: console.Handler{OpenUser: s.openUser}.Serve})
}

func (s *Server) openUser() string {
	if u, exists := s.state.View().User(s.settings.SuperuserName); exists && u.Secret == nil {
		return u.Name
	}
	return ""
}

// consoleURL returns where a browser finds the console; empty if there is none.
func (s *Server) consoleURL() string {
	switch {
	case s.listeners.console == nil:
		return ""
	case s.config.sessions.TLS != nil:
		return "https://" + s.consoleEndpoint() + console.Path
	}
	return "http://" + s.consoleEndpoint() + console.Path
}
