package registry

import (
	"slices"
	"strconv"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// Intake is one served path of one host.
type Intake struct {
	Domain   string
	Endpoint string
	Host     string
	Path     string
}

// Overlaps reports whether a request can be meant for both routes. Loopback names stand for each other, and a path
// matches in every percent-encoding.
func (i Intake) Overlaps(other Intake) bool {
	if i.Host != other.Host && !(connector.IsLoopback(i.Host) && connector.IsLoopback(other.Host)) {
		return false
	}
	return i.Path == other.Path || connector.CanonicalPath(i.Path) == connector.CanonicalPath(other.Path)
}

// Intakes lists the intake routes that the endpoints of the graph declare, in the order of the
// endpoints and of the host names.
func (g *Graph) Intakes() []Intake {
	var intakes []Intake
	for _, m := range g.Models() {
		if endpoint, ok := m.(*model.Endpoint); ok {
			for _, host := range g.hosts(endpoint) {
				intakes = append(intakes, Intake{Domain: g.domain, Endpoint: endpoint.Name, Host: host, Path: endpoint.Path})
			}
		}
	}
	return intakes
}

func (g *Graph) hosts(endpoint *model.Endpoint) []string {
	vhost, ok := g.models.get(model.Key{Kind: model.KindVhost, Name: endpoint.Vhost}).(*model.Vhost)
	if !ok {
		return nil
	}
	return vhost.Hosts
}

// collisions reports host names and paths that are bound twice: host names within the domain,
// host and path together also across domains. The models that the batch touched are at fault, so
// that nothing is to do unless it touched one.
func (b *batch) collisions() {
	if !slices.ContainsFunc(b.order, func(key model.Key) bool { return b.touched[key] && bindsIntake(key) }) {
		return
	}
	var settled []model.Key
	for key := range b.models.all() {
		if bindsIntake(key) && !b.touched[key] {
			settled = append(settled, key)
		}
	}
	slices.SortFunc(settled, CompareKeys)
	hosts, paths := map[string]string{}, map[[2]string]string{}
	for _, key := range append(settled, b.order...) {
		switch m := b.models.get(key).(type) {
		case *model.Vhost:
			b.hostCollisions(m, hosts)
		case *model.Endpoint:
			b.pathCollisions(m, paths)
		}
	}
}

func bindsIntake(key model.Key) bool {
	return key.Kind == model.KindVhost || key.Kind == model.KindEndpoint
}

// hostCollisions adds the host names of a vhost to those that are taken, each by the name of its first vhost.
func (b *batch) hostCollisions(m *model.Vhost, taken map[string]string) {
	for i, host := range m.Hosts {
		if taken[host] == "" {
			taken[host] = m.Name
		} else if !slices.Contains(m.Hosts[:i], host) {
			b.add(violated(m.ModelKey(), "hosts["+strconv.Itoa(i)+"]", &failure.EndpointCollision{
				Subject: "host name", Value: host, Domain: b.base.domain, Advice: "vhost '" + taken[host] + "' has it",
			}))
		}
	}
}

// pathCollisions does so for the path of an endpoint. Endpoints of other domains are not named: the user may not read those.
func (b *batch) pathCollisions(m *model.Endpoint, taken map[[2]string]string) {
	domain, advice := "", ""
	if first := taken[[2]string{m.Vhost, m.Path}]; first == "" {
		taken[[2]string{m.Vhost, m.Path}] = m.Name
	} else {
		domain, advice = b.base.domain, "endpoint '"+first+"' has it; read it with FROM ENDPOINT "+first+", or free the path with DROP ENDPOINT "+first
	}
	for _, host := range b.graph.hosts(m) {
		for _, intake := range b.options.Intakes {
			if intake.Domain != b.base.domain && b.takes(Intake{Domain: b.base.domain, Endpoint: m.Name, Host: host, Path: m.Path}, intake) {
				domain, advice = intake.Domain, ""
			}
		}
	}
	if domain != "" {
		b.add(violated(m.ModelKey(), "path", &failure.EndpointCollision{Subject: "endpoint path", Value: m.Path, Domain: domain, Advice: advice}))
	}
}

// takes reports whether a route would take requests that it must leave to one of another domain. Routes that only
// overlap may be added by a user who may change both domains, and stay once they are stored. A path of a host for every
// name is never shared: it would get the posts of the other domain whenever that has no ingestor for them.
func (b *batch) takes(own, foreign Intake) bool {
	if own.Host == connector.EveryHost || foreign.Host == connector.EveryHost {
		return connector.CanonicalPath(own.Path) == connector.CanonicalPath(foreign.Path)
	}
	if own.Host == foreign.Host && own.Path == foreign.Path {
		return true
	}
	return b.options.Forbidden != nil && own.Overlaps(foreign) && b.options.Forbidden(foreign.Domain) && !slices.Contains(b.base.Intakes(), own)
}
