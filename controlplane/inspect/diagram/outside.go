package diagram

import (
	"regexp"
	"slices"
	"strings"

	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/document"
	"nervix/generated/model"
	"nervix/grammar"
)

// externalsOf lists what an ingestor or emitter names in its system.
func externalsOf(m model.Model) (list []document.External) {
	var named []connector.External
	switch m := m.(type) {
	case *model.Ingestor:
		named = connector.UseSource(m.Source).Externals
		switch source := m.Source.(type) {
		case *model.KafkaSource:
			for _, topic := range source.Others {
				named = append(named, connector.External{Clause: "TOPIC", Name: topic})
			}
		case *model.FileSource:
			named = []connector.External{{Clause: "LOCATION", Name: source.Location}}
		}
	case *model.Emitter:
		named = connector.UseSink(m.Sink).Externals
		switch sink := m.Sink.(type) {
		case *model.HTTPSink:
			named = []connector.External{{Clause: "PATH", Name: grammar.RenderExpr(sink.Path)}}
		case *model.ParquetSink:
			named = []connector.External{{Clause: "LOCATION", Name: sink.Objects.Location}}
		case *model.LinesSink:
			named = []connector.External{{Clause: "LOCATION", Name: sink.Objects.Location}}
		}
	}
	for _, external := range named {
		if external.Name != "" {
			list = append(list, document.External{Clause: external.Clause, Name: external.Name})
		}
	}
	return list
}

func endpointOf(graph *registry.Graph, source model.Source) *document.Endpoint {
	read, is := source.(*model.EndpointSource)
	if !is {
		return nil
	}
	endpoint := find[*model.Endpoint](graph, model.KindEndpoint, read.Endpoint)
	if endpoint == nil {
		return nil
	}
	shown := &document.Endpoint{Scheme: "http", Path: endpoint.Path}
	if endpoint.Type == model.EndpointTypeWebsockets {
		shown.Scheme = "ws"
	}
	if vhost := find[*model.Vhost](graph, model.KindVhost, endpoint.Vhost); vhost != nil {
		shown.Hosts = vhost.Hosts
		if vhost.TLS != nil {
			shown.Scheme += "s"
		}
	}
	return shown
}

func find[M model.Model](graph *registry.Graph, kind model.Kind, name string) M {
	found, _ := graph.Find(model.Key{Kind: kind, Name: name})
	m, _ := found.(M)
	return m
}

// Locate adds the addresses of other systems. They come from CONFIG, so the caller must have checked that its user may read that.
func Locate(g *document.Graph, graph *registry.Graph) {
	for i := range g.Parts {
		part := &g.Parts[i]
		for _, use := range part.Uses {
			if use.Kind != model.KindClient.Text() || part.Address != "" {
				continue
			}
			// A codec may use a client too, for its registry of schemas.
			direct := slices.ContainsFunc(graph.Met(model.Key{Kind: model.KindClient, Name: use.Name}), func(r registry.Relation) bool { return Key(r.To) == part.Key })
			if direct {
				part.Address = addressOf(find[*model.Client](graph, model.KindClient, use.Name))
			}
		}
	}
}

// addressing has the settings that say where the system of a client is.
var addressing = []string{"addr", "endpoint", "bootstrap.servers", "metadata.broker.list", "dsn"}

// hosts matches an address whose login ends for certain. Of several URLs it takes the first.
var hosts = regexp.MustCompile(`^([\w+]+://)?(?:[^/?#]*@)?([\w.:\[\]-]+(?:, ?[\w.-]+:\d+)*)(?:[/?#][^@]*|, ?\w+://.*)?$`)

func addressOf(client *model.Client) string {
	for _, entry := range slices.Backward(client.Config) {
		name := strings.ToLower(entry.Key)
		if client.Type == model.ClientTypeFolder && name == "path" {
			return entry.Value
		}
		if slices.Contains(addressing, name) {
			if match := hosts.FindStringSubmatch(strings.TrimSpace(entry.Value)); match != nil {
				return match[1] + match[2]
			}
			return ""
		}
	}
	return ""
}
