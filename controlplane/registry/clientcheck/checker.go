package clientcheck

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	catalogue "nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// Checker implements registry.ContentCheck. The zero value knows no connector, and judges only templates and secrets.
type Checker struct{ Connectors connector.Checks }

// Check refuses a fault unless the stored model has the same one.
func (c Checker) Check(base, graph *registry.Graph, m model.Model, report *violation.Report) {
	faults := c.faults(graph, m)
	if len(faults) == 0 {
		return
	}
	stored, _ := base.Find(m.ModelKey())
	before := c.faults(base, stored)
	for _, fault := range faults {
		if !slices.ContainsFunc(before, func(known failure.Placed) bool { return known.Error() == fault.Error() }) {
			report.Add(fault.Where().Path, fault)
		}
	}
}

// Stored returns what is wrong with a model of a stored graph: its warnings, and what Check would refuse if it were new.
func (c Checker) Stored(graph *registry.Graph, m model.Model) (texts []string) {
	for _, warning := range Warnings(m) {
		texts = append(texts, Text(warning))
	}
	for _, fault := range c.faults(graph, m) {
		texts = append(texts, fault.Error())
	}
	return texts
}

func (c Checker) faults(graph *registry.Graph, m model.Model) []failure.Placed {
	switch m := m.(type) {
	case *model.Client:
		return templates(graph.Domain(), m)
	case *model.Ingestor:
		use := catalogue.UseSource(m.Source)
		_, sequential := use.Mode.(*model.AckSequential)
		_, parallel := use.Mode.(*model.AckParallel)
		return unfit(graph, "source.", use.Clients, c.Connectors.Sources[use.Name], sequential || parallel)
	case *model.Emitter:
		use := catalogue.UseSink(m.Sink)
		_, unconfirmed := use.Mode.(*model.SinkNoAck)
		return unfit(graph, "sink.", use.Clients, c.Connectors.Sinks[use.Name], !unconfirmed)
	}
	return nil
}

// templates judges each setting by itself. Secrets must stay out of what errors and logs repeat, such as host names.
func templates(domain string, m *model.Client) (faults []failure.Placed) {
	for i, entry := range m.Config {
		if !strings.Contains(entry.Value, "{{") {
			continue
		}
		setting, place := catalogue.Setting{Client: m.Type, Name: strings.ToLower(entry.Key)}, failure.AtPath(fmt.Sprintf("config[%d]", i))
		if connector.SecretsOf(entry.Value) > allowed(setting) {
			faults = append(faults, &failure.MisplacedSecret{Client: m.Name, Setting: setting.Name, Place: place})
			continue
		}
		alone := *m
		alone.Config = m.Config[i : i+1]
		_, err := connector.Outline(planner.Client(&alone), domain)
		if secret, is := errors.AsType[*failure.SecretUnavailable](err); is {
			faults = append(faults, &failure.UnfitClient{Client: m.Name, Setting: setting.Name, Requirement: "names no possible secret: " + secret.Reason, Place: place})
		}
	}
	return faults
}

func allowed(setting catalogue.Setting) connector.Secrets {
	switch {
	case catalogue.Credentials[setting]:
		return connector.Anywhere
	case catalogue.Queries[setting]:
		return connector.InQueries
	case catalogue.URLs[setting]:
		return connector.InLogins
	}
	return connector.NoSecrets
}

// unfit returns why a connector could never use its client. A client that is missing or of another type has a violation of its own.
func unfit(graph *registry.Graph, path string, clients []catalogue.Client, check connector.Check, confirms bool) []failure.Placed {
	if check == nil || len(clients) == 0 {
		return nil
	}
	found, _ := graph.Find(model.Key{Kind: model.KindClient, Name: clients[0].Name})
	client, is := found.(*model.Client)
	if !is || client.Type != clients[0].Type {
		return nil
	}
	outline, err := connector.Outline(planner.Client(client), graph.Domain())
	if err == nil {
		err = connector.Judge(check, outline, confirms)
	}
	fault := &failure.UnfitClient{Client: client.Name, Place: failure.AtPath(path + clients[0].Path)}
	if refused, is := errors.AsType[*failure.ConnectorSetting](err); is {
		fault.Setting, fault.Requirement = refused.Setting, refused.Reason
	} else if missing, is := errors.AsType[*failure.ConnectorSettingMissing](err); is {
		fault.Setting, fault.Requirement = missing.Setting, "is required"
	} else if template, is := errors.AsType[*failure.ClientTemplate](err); is {
		fault.Setting, fault.Requirement = template.Setting, "has a template that "+template.Reason
	} else {
		return nil
	}
	return []failure.Placed{fault}
}
