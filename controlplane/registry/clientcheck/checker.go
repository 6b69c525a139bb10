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
	faults := c.faults(graph, m, report)
	if len(faults) == 0 {
		return
	}
	stored, _ := base.Find(m.ModelKey())
	before := c.faults(base, stored, report)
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
	for _, fault := range c.faults(graph, m, &violation.Report{}) {
		text := fault.Error()
		if errors.Is(fault, failure.CodeUnfitTopic) || errors.Is(fault, failure.CodeMisplacedClause) {
			text = violation.Owner(m.ModelKey()) + ": " + text
		}
		texts = append(texts, text)
	}
	return texts
}

// faults leaves out what a later statement can repair if the graph is provisional.
func (c Checker) faults(graph *registry.Graph, m model.Model, report *violation.Report) []failure.Placed {
	if client, is := m.(*model.Client); is {
		faults := templates(graph.Domain(), client)
		if report.Upgrading {
			faults = append(faults, unreleased(client)...)
		}
		return faults
	}
	s, is := c.step(m)
	if !is {
		return nil
	}
	faults := slices.Concat(s.unfitClient(graph), s.unfitCatalog(graph), s.unfitTopics(), s.unfitNames(graph))
	if !report.Provisional {
		faults = append(faults, c.sharedIDs(graph, s)...)
	}
	return faults
}

// unreleased returns a fault for each setting that a node of the last release would ignore or refuse.
func unreleased(m *model.Client) (faults []failure.Placed) {
	for i, entry := range m.Config {
		name := nameOf(m, entry)
		for _, term := range []string{name, entry.Key, name + "=" + strings.TrimSpace(entry.Value)} {
			if catalogue.Unreleased[catalogue.Setting{Client: m.Type, Name: strings.ToLower(term)}] {
				faults = append(faults, &failure.ReleasePending{Feature: "the setting '" + term + "'", Place: failure.AtPath(fmt.Sprintf("config[%d]", i))})
				break
			}
		}
	}
	return faults
}

// templates judges each setting by itself. Secrets must stay out of what errors and logs repeat, such as host names.
func templates(domain string, m *model.Client) (faults []failure.Placed) {
	for i, entry := range m.Config {
		if !strings.Contains(entry.Value, "{{") {
			continue
		}
		setting, place := catalogue.Setting{Client: m.Type, Name: nameOf(m, entry)}, failure.AtPath(fmt.Sprintf("config[%d]", i))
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
