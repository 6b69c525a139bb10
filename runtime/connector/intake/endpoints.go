package intake

import (
	"crypto/tls"
	"log/slog"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/net/certificate"
	"nervix/runtime/store/content"
)

// Endpoints publishes the endpoints of revisions in the intake table, and their certificates
// on the HTTPS listener.
type Endpoints struct {
	Table        *Table
	Certificates *Certificates // nil when the node has no HTTPS listener
	Senders      *Senders
	Content      content.Library
	Logger       *slog.Logger
}

// Prepare implements execution.Endpoints. It fails with failure.SecureListenerOff or like
// certificate.Load.
func (e Endpoints) Prepare(desired *revision.ExecutionRevision) (install func(), err error) {
	e.Table.Announce(desired.Domain, routesOf(desired), desired.Mode == revision.BuildModeRunning)
	present, err := e.loadCertificates(desired)
	if err != nil {
		return nil, err
	}
	trusted, err := e.loadAuthorities(desired)
	if err != nil {
		return nil, err
	}
	return func() {
		present()
		e.Senders.Trust(desired.Domain, trusted)
		e.Table.Define(desired.Domain, routesOf(desired))
	}, nil
}

func (e Endpoints) loadCertificates(desired *revision.ExecutionRevision) (present func(), err error) {
	if e.Certificates == nil {
		return func() {}, needless(desired)
	}
	files := content.Files{Library: e.Content, Domain: desired.Domain}
	return e.Certificates.Prepare(desired.Domain, desired.Certificates, func(version revision.ResourceVersion) (*tls.Certificate, error) {
		loaded, err := certificate.Load(files, version)
		if err == nil && time.Now().After(loaded.Leaf.NotAfter) {
			e.Logger.Warn("a certificate has expired; clients will refuse it", "domain", desired.Domain,
				"resource", version.Resource, "version", version.Version, "expired", loaded.Leaf.NotAfter)
		}
		return loaded, err
	})
}

// loadAuthorities returns the client authorities of the virtual hosts whose endpoints ask for certificates.
func (e Endpoints) loadAuthorities(desired *revision.ExecutionRevision) (trusted []Trusted, _ error) {
	for _, bundle := range desired.Certificates {
		if !slices.ContainsFunc(desired.Endpoints, func(p revision.Endpoint) bool {
			return p.Vhost == bundle.Vhost && p.Senders != nil && p.Senders.Certificate
		}) {
			continue
		}
		clients, err := certificate.LoadClients(content.Files{Library: e.Content, Domain: desired.Domain}, bundle.Content)
		if err != nil {
			return nil, err
		}
		trusted = append(trusted, Trusted{Vhost: bundle.Vhost, Hosts: bundle.Hosts, Clients: clients})
	}
	return trusted, nil
}

// needless fails for a running revision with an ingestor that needs the HTTPS listener.
func needless(desired *revision.ExecutionRevision) error {
	if desired.Mode != revision.BuildModeRunning {
		return nil
	}
	for i := range desired.Nodes {
		if index, bound := endpointIndex(&desired.Nodes[i]); bound && desired.Endpoints[index].Secure {
			return &failure.SecureListenerOff{Node: "ingestor '" + desired.Nodes[i].Identity.Name + "'"}
		}
	}
	return nil
}

// Replace implements execution.Endpoints.
func (e Endpoints) Replace(domain string, running *revision.ExecutionRevision) {
	if running == nil {
		e.Table.Replace(domain, nil)
		return
	}
	e.Table.Replace(domain, routesOf(running))
}

func routesOf(r *revision.ExecutionRevision) []Route {
	routes := make([]Route, len(r.Endpoints))
	for i := range r.Endpoints {
		declared := &r.Endpoints[i]
		routes[i] = Route{Hosts: declared.Hosts, Path: declared.Path, Secure: declared.Secure}
	}
	for i := range r.Nodes {
		if index, bound := endpointIndex(&r.Nodes[i]); bound {
			routes[index].Ingestors = append(routes[index].Ingestors, r.Nodes[i].Identity.Name)
		}
	}
	return routes
}

// endpointIndex returns the endpoint that a step takes its records from.
func endpointIndex(node *revision.Node) (index uint32, bound bool) {
	plan, isIngestor := node.Plan.(*revision.Ingestor)
	if !isIngestor {
		return 0, false
	}
	source, isEndpoint := plan.Source.(*revision.EndpointSource)
	if !isEndpoint {
		return 0, false
	}
	return source.Endpoint, true
}
