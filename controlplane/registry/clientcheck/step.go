package clientcheck

import (
	"errors"
	"fmt"
	"slices"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/controlplane/registry/violation"
	catalogue "nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// step is an ingestor, an emitter or a join with a client, and what its connector demands.
type step struct {
	connector.Rules
	check connector.Check
	key   model.Key
	// path leads to its source, sink or target.
	path      string
	client    catalogue.Client
	further   []catalogue.Client
	externals []catalogue.External
	kafka     *model.KafkaSource
	instances uint64
	confirms  bool
}

// step is false for other models, and for a connector that is not known.
func (c Checker) step(m model.Model) (s step, is bool) {
	var clients []catalogue.Client
	switch m := m.(type) {
	case *model.Ingestor:
		use := catalogue.UseSource(m.Source)
		_, sequential := use.Mode.(*model.AckSequential)
		_, parallel := use.Mode.(*model.AckParallel)
		clients, s = use.Clients, step{
			Rules: c.Connectors.SourceRules[use.Name], check: c.Connectors.Sources[use.Name],
			path: "source.", externals: use.Externals, instances: use.Instances, confirms: sequential || parallel,
		}
		s.kafka, _ = m.Source.(*model.KafkaSource)
		if files, is := m.Source.(*model.FileSource); is {
			s.externals = []catalogue.External{{Path: "location", Clause: "LOCATION", Name: files.Location}}
		}
	case *model.Emitter:
		use := catalogue.UseSink(m.Sink)
		_, unconfirmed := use.Mode.(*model.SinkNoAck)
		clients, s = use.Clients, step{
			Rules: c.Connectors.SinkRules[use.Name], check: c.Connectors.Sinks[use.Name],
			path: "sink.", externals: namesOf(m.Sink, use), confirms: !unconfirmed,
		}
	case *model.LookupJoin:
		clients, s = []catalogue.Client{contract.LookupClient(m.Target)}, model.VisitLookupTarget[step](m.Target, asking(c))
		s.path = "target."
	case *model.Reingestor, *model.Generator, *model.Junction, *model.Deduplicator, *model.Reorderer, *model.WindowProcessor, *model.Correlator,
		*model.Inferencer, *model.WASMProcessor, *model.Join:
		// These steps use no client.
	}
	if s.check == nil || len(clients) == 0 {
		return s, false
	}
	s.key, s.client, s.further = m.ModelKey(), clients[0], clients[1:]
	return s, true
}

// asking judges a lookup by the rules of the sink of its system.
type asking Checker

func (c asking) VisitPostgresLookup(m *model.PostgresLookup) step {
	name := catalogue.UseSink(&model.PostgresSink{}).Name
	s := step{Rules: c.Connectors.SinkRules[name], check: c.Connectors.Sinks[name], externals: []catalogue.External{{Path: "table", Clause: "TABLE", Name: m.Table}}}
	for i, value := range m.Key {
		s.externals = append(s.externals, catalogue.External{Path: fmt.Sprintf("key[%d].column", i), Clause: connector.Column, Name: value.Column})
	}
	return s
}

func (c asking) VisitRedisLookup(*model.RedisLookup) step {
	return step{check: c.Connectors.Sinks[catalogue.UseSink(&model.RedisSink{}).Name]}
}

func (c asking) VisitHTTPLookup(*model.HTTPLookup) step {
	return step{check: c.Connectors.Sinks[catalogue.UseSink(&model.HTTPSink{}).Name]}
}

// namesOf returns all that a sink names at its system.
func namesOf(sink model.Sink, use *catalogue.SinkUse) []catalogue.External {
	names := slices.Clone(use.Externals)
	switch sink := sink.(type) {
	case *model.ParquetSink:
		names = append(names, catalogue.External{Path: "objects.location", Clause: "LOCATION", Name: sink.Objects.Location})
	case *model.LinesSink:
		names = append(names, catalogue.External{Path: "objects.location", Clause: "LOCATION", Name: sink.Objects.Location})
	default:
	}
	for i, value := range use.Columns {
		names = append(names, catalogue.External{Path: fmt.Sprintf("values[%d].column", i), Clause: connector.Column, Name: value.Column})
	}
	return names
}

// find returns the client. One that is missing or of another type has a violation of its own.
func (s step) find(graph *registry.Graph) (*model.Client, bool) {
	found, _ := graph.Find(model.Key{Kind: model.KindClient, Name: s.client.Name})
	client, is := found.(*model.Client)
	return client, is && client.Type == s.client.Type
}

func (s step) fault(setting, requirement string) failure.Placed {
	return &failure.UnfitClient{Client: s.client.Name, Setting: setting, Requirement: requirement, Place: failure.AtPath(s.path + s.client.Path)}
}

// unfitClient returns why the connector could never use the client.
func (s step) unfitClient(graph *registry.Graph) []failure.Placed {
	client, found := s.find(graph)
	if !found {
		return nil
	}
	outline, err := connector.Outline(planner.Client(client), graph.Domain())
	if err == nil {
		err = connector.Judge(s.check, outline, s.confirms)
	}
	if err == nil {
		err = checkPorts(client, connector.SettingsOf(outline))
	}
	if refused, is := errors.AsType[*failure.ConnectorSetting](err); is {
		return []failure.Placed{s.fault(refused.Setting, refused.Reason)}
	} else if missing, is := errors.AsType[*failure.ConnectorSettingMissing](err); is {
		return []failure.Placed{s.fault(missing.Setting, "is required")}
	} else if template, is := errors.AsType[*failure.ClientTemplate](err); is {
		return []failure.Placed{s.fault(template.Setting, "has a template that "+template.Reason)}
	}
	return nil
}

// unfitCatalog is unfitClient for the second client.
func (s step) unfitCatalog(graph *registry.Graph) []failure.Placed {
	if s.Catalog == nil {
		return nil
	}
	s.client, s.check = s.further[0], s.Catalog
	return s.unfitClient(graph)
}

// topics returns the first name of the step, and those that follow it in its clause.
func (s step) topics() []catalogue.External {
	topics := s.externals[:1:1]
	if s.kafka != nil {
		for i, name := range s.kafka.Others {
			topics = append(topics, catalogue.External{Path: fmt.Sprintf("others[%d]", i), Clause: topics[0].Clause, Name: name})
		}
	}
	return topics
}

// unfitTopics returns why the system never takes the topics of the step.
func (s step) unfitTopics() (faults []failure.Placed) {
	if s.Topic == nil {
		return nil
	}
	topics := s.topics()
	for i, topic := range topics {
		reason, place := s.Topic(topic.Name), failure.AtPath(s.path+topic.Path)
		switch pattern := s.kafka != nil && connector.IsPattern(topic.Name); {
		case reason != "":
		case slices.ContainsFunc(topics[:i], func(earlier catalogue.External) bool { return earlier.Name == topic.Name }):
			reason = "names '" + topic.Name + "' twice"
		case pattern && s.kafka.ConsumerGroup == nil:
			reason = "may hold * only with OFFSET BY CONSUMER GROUP; with OFFSET BY DOMAIN, list the topics"
		}
		if reason != "" {
			faults = append(faults, &failure.UnfitTopic{Clause: topic.Clause, Reason: reason, Place: place})
		}
	}
	return faults
}

// unfitNames returns why the connector could never use names of the step with its client.
func (s step) unfitNames(graph *registry.Graph) (faults []failure.Placed) {
	if s.Name == nil {
		return nil
	}
	outline, found := s.outline(graph)
	if !found {
		return nil
	}
	for _, external := range s.externals {
		if reason := s.Name(outline, external.Clause, external.Name); reason != "" {
			faults = append(faults, &failure.MisplacedClause{Clause: external.Clause, Requirement: reason, Place: failure.AtPath(s.path + external.Path)})
		}
	}
	return faults
}

// outline is false for a client that has a violation of its own.
func (s step) outline(graph *registry.Graph) (*revision.Client, bool) {
	client, found := s.find(graph)
	if !found {
		return nil, false
	}
	outline, err := connector.Outline(planner.Client(client), graph.Domain())
	return outline, err == nil
}

func (s step) claim(graph *registry.Graph) connector.Claim {
	if s.Claim != nil {
		if outline, found := s.outline(graph); found {
			return s.Claim(outline, s.key.Name, s.instances)
		}
	}
	return connector.Claim{}
}

// sharedIDs returns a fault for each other step that has a client id of this one. They would end each other's connections.
func (c Checker) sharedIDs(graph *registry.Graph, s step) (faults []failure.Placed) {
	claim := s.claim(graph)
	if len(claim.IDs) == 0 {
		return nil
	}
	for _, m := range graph.Models() {
		if other, is := c.step(m); is && other.key != s.key && claim.Meets(other.claim(graph)) {
			faults = append(faults, s.fault(claim.Setting,
				"gives the same client id as "+violation.Owner(other.key)+" has, and the broker allows one connection for each"))
		}
	}
	return faults
}
