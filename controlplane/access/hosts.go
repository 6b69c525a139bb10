package access

import (
	"slices"

	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/runtime/connector"
)

// checkHosts asks for CHANGE on every other domain whose senders a new virtual host would disturb.
func checkHosts(v *state.View, user, domain string, s statement.Statement) error {
	create, is := s.(*statement.CreateModel)
	if !is {
		return nil
	}
	vhost, is := create.Model.(*model.Vhost)
	if !is {
		return nil
	}
	for _, other := range v.Domains() {
		for _, host := range vhost.Hosts {
			if name := other.Record.Name; name != domain && takesOver(v, other, host, vhost.TLS != nil) {
				if err := Require(v, user, "sharing the host name '"+host+"'", statement.RightChange, name); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// takesOver reports whether declaring a host elsewhere could replace a certificate of a domain, or receive the tokens
// of its senders. A host has one certificate, and a loopback name stands for the others until somebody declares it.
func takesOver(v *state.View, d *state.Domain, host string, secure bool) bool {
	return slices.ContainsFunc(d.Schedule.Models, func(m model.Model) bool {
		switch m := m.(type) {
		case *model.Vhost:
			return secure && m.TLS != nil && slices.Contains(m.Hosts, host)
		case *model.Endpoint:
			hosts := find[model.Vhost](v, d.Record.Name, model.KindVhost, m.Vhost).Hosts
			return m.Requires != model.CredentialNone && connector.IsLoopback(host) && !slices.Contains(hosts, host) && slices.ContainsFunc(hosts, connector.IsLoopback)
		}
		return false
	})
}
