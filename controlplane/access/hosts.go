package access

import (
	"iter"
	"slices"

	"nervix/controlplane/registry"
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
	if implied := registry.Hosted(create, modelsOf(v, domain)); len(implied) > 0 {
		vhost, is = implied[0].Model.(*model.Vhost)
	}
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

func modelsOf(v *state.View, domain string) iter.Seq2[model.Key, model.Model] {
	return func(yield func(model.Key, model.Model) bool) {
		d, err := v.Domain(domain)
		if err != nil {
			return
		}
		for _, m := range d.Schedule.Models {
			if !yield(m.ModelKey(), m) {
				return
			}
		}
	}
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
