package transaction

import (
	"maps"
	"slices"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/connector"
)

// What this build has added to the language without a new shape. The last release stores such a definition, and then
// cannot run it or ignores a part of it.
var (
	unreleasedWrites   = []string{"write_topic", "write_retain"}
	unreleasedSettings = map[model.ClientType][]string{
		model.ClientTypeHTTP:       {"headers", "batch_format", "fail_on_status", "retry_on_status", "body", "oauth_token_url"},
		model.ClientTypeWebsockets: {"headers", "oauth_token_url", "heartbeat"},
		model.ClientTypeMqtt:       {"emitter_client_id", "read_retained"},
		model.ClientTypeNats:       {"credentials", "credentials_file", "nkey", "nkey_file"},
		model.ClientTypePostgres:   {"missing_partition"},
		model.ClientTypeMysql:      {"missing_partition"},
	}
)

// released fails with failure.ReleasePending if a model gains what a member of the cluster may lack.
func (s *simulation) released(m model.Model) error {
	if s.in.View.Raised() {
		return nil
	}
	stored, _ := s.graph.Find(m.ModelKey())
	had, has := unreleased(stored), unreleased(m)
	for _, feature := range slices.Sorted(maps.Keys(has)) {
		if !had[feature] {
			return &failure.ReleasePending{Feature: feature}
		}
	}
	return nil
}

// callsFunction reports whether a model calls a UDF, which the last release stores and does not run.
func callsFunction(m model.Model) bool {
	return slices.ContainsFunc(model.References(m), func(r model.Reference) bool { return r.Kind == model.KindUdf })
}

// unreleased names what a model, which may be nil, uses of those additions.
func unreleased(m model.Model) map[string]bool {
	features := map[string]bool{}
	newMetadata := false
	switch m := m.(type) {
	case nil:
		return nil
	case *model.Client:
		for _, entry := range m.Config {
			if slices.Contains(unreleasedSettings[m.Type], entry.Key) {
				features["the setting '"+entry.Key+"'"] = true
			}
		}
	case *model.Vhost:
		if slices.Contains(m.Hosts, connector.EveryHost) {
			features["a host for every name"] = true
		}
	case *model.Emitter:
		for _, call := range m.Construction.Invoke {
			if slices.Contains(unreleasedWrites, call.Function) {
				features[call.Function] = true
			}
		}
	case *model.Ingestor:
		switch m.Source.(type) {
		case *model.MQTTSource, *model.NatsSource:
			newMetadata = true
		}
	}
	model.Expressions(m, func(path string, whole model.Expression) {
		model.WalkExpression(path, whole, func(_ string, e model.Expression) bool {
			if field, is := e.(*model.FieldReference); is && newMetadata && field.Scope == model.ScopeMetadata {
				features["metadata."+field.Field] = true
			}
			return true
		})
	})
	return features
}
