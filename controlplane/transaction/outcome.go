package transaction

import (
	"fmt"
	"slices"
	"strings"

	"nervix/controlplane/check/casts"
	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/clientcheck"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// kindTexts are the kinds whose result texts are not their usual names.
var kindTexts = map[model.Kind]string{
	model.KindWireJsonSchema: "JSON wire schema", model.KindWireCborSchema: "CBOR wire schema", model.KindWireAvroSchema: "AVRO wire schema",
}

func kindText(kind model.Kind) string {
	if text, ok := kindTexts[kind]; ok {
		return text
	}
	return kind.Text()
}

// modelOutcome returns the result of one model statement.
func modelOutcome(base, graph *registry.Graph, o registry.Outcome, check registry.ContentCheck) record.Outcome {
	domain := graph.Domain()
	text := fmt.Sprintf("stored model '%s' in domain '%s'", o.Key.Name, domain)
	switch {
	case o.Key.Kind == model.KindResource:
		text = fmt.Sprintf("rebound %d model(s) of domain '%s' to version %d of resource '%s'", len(o.Rebound), domain, o.Version, o.Key.Name)
	case o.Dropped && o.Unchanged:
		text = fmt.Sprintf("model '%s' does not exist in domain '%s'", o.Key.Name, domain)
	case o.Replaced && o.Unchanged:
		text = fmt.Sprintf("model '%s' is unchanged in domain '%s'", o.Key.Name, domain)
	case o.Replaced:
		text = fmt.Sprintf("replaced model '%s' in domain '%s'", o.Key.Name, domain)
	case o.Dropped:
		text = fmt.Sprintf("dropped model '%s' from domain '%s'", o.Key.Name, domain)
	case o.AlreadyExisted:
		text = fmt.Sprintf("model '%s' already exists in domain '%s'", o.Key.Name, domain)
	case o.Former != "":
		text = fmt.Sprintf("altered %s '%s' in domain '%s'", kindText(o.Key.Kind), o.Former, domain)
	case o.Altered, o.Unchanged:
		text = fmt.Sprintf("altered %s '%s' in domain '%s'", kindText(o.Key.Kind), o.Key.Name, domain)
	}
	lines := []string{text}
	var made, replaced []model.Key
	for _, implied := range o.Implied {
		if implied.Replaced {
			replaced = append(replaced, implied.Key)
		} else {
			made = append(made, implied.Key)
		}
	}
	lines = slices.Concat(lines, listed("implied", made), listed("also replaced", replaced), listed("no longer used", o.Unused(graph)))
	lines = append(lines, listed(countsAgain, planner.RecountedByChange(base, graph, o.Key))...)
	lines = append(lines, registry.LeftSlot(base, graph, o.Key)...)
	if stored, exists := graph.Find(o.Key); exists && !o.Dropped && !o.AlreadyExisted {
		for _, warning := range clientcheck.Warnings(stored) {
			lines = append(lines, "warning: "+clientcheck.Text(warning))
		}
		if lenient, is := check.(registry.LenientCheck); is {
			for _, fault := range lenient.Tolerated(graph, o.Key) {
				lines = append(lines, "warning: "+fault)
			}
		}
		for _, warning := range casts.Failing(stored) {
			lines = append(lines, "warning: "+strings.TrimSuffix(warning.Error()+"; "+warning.Hint(), "; "))
		}
	}
	return record.Outcome{Lines: lines, AlreadyExisted: o.AlreadyExisted}
}

// listed returns the line that names some models; nil without any.
func listed(label string, keys []model.Key) []string {
	if len(keys) == 0 {
		return nil
	}
	names := make([]string, len(keys))
	for i, key := range keys {
		names[i] = kindText(key.Kind) + " '" + key.Name + "'"
	}
	return []string{label + ": " + strings.Join(names, ", ")}
}

// Summarize tells what a statement does and to what, without any value of it, with the model that it
// changes if it changes one.
func Summarize(s statement.Statement) (string, *model.Key) {
	about := func(verb string, key model.Key) (string, *model.Key) {
		return verb + " " + strings.ToUpper(kindText(key.Kind)) + " " + key.Name, &key
	}
	switch s := s.(type) {
	case *statement.CreateModel:
		if s.OrReplace {
			return about("CREATE OR REPLACE", s.Model.ModelKey())
		}
		return about("CREATE", s.Model.ModelKey())
	case *statement.AlterModel:
		return about("ALTER", s.Key)
	case *statement.DropModel:
		return about("DROP", s.Key)
	case *statement.RebindResource:
		return s.Form() + " " + s.Resource, &model.Key{Kind: model.KindResource, Name: s.Resource}
	case *statement.RewindIngestor:
		return s.Form() + " " + s.Name, &model.Key{Kind: model.KindIngestor, Name: s.Name}
	case *statement.CreateResource:
		return s.Form() + " " + s.Name, nil
	case *statement.DropResource:
		return s.Form() + " " + s.Name, nil
	case *statement.StartDomain:
		if s.Resume {
			return s.Form() + " RESUME", nil
		}
	case *statement.AlterDomain:
		return s.Form() + " SET PLACEMENT " + s.Placement.Text(), nil
	}
	return s.Form(), nil
}
