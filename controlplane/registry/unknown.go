package registry

import (
	"strings"

	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// unknown names a missing model, or the model of another kind that has its name.
func (b *batch) unknown(referrer model.Model, named model.Reference) failure.Placed {
	owner, advice := violation.Owner(referrer.ModelKey()), b.howToMake(referrer, named)
	for kind := model.KindSchema; kind.Valid(); kind++ {
		if b.models.has(model.Key{Kind: kind, Name: named.Name}) {
			return &failure.WrongReferenceKind{Referrer: owner, Kind: named.Kind.Text(), Model: named.Name, Found: kind.Text(), Advice: advice}
		}
	}
	near := b.graph.suggest(model.Key{Kind: named.Kind, Name: named.Name})
	switch {
	case near != "" && takesUnpaired(named):
		advice = "did you mean '" + near + "'? Otherwise " + advice
	case near != "":
		advice = "did you mean '" + near + "'?"
	}
	return &failure.UnknownReference{Referrer: owner, Kind: named.Kind.Text(), Model: named.Name, Suggestion: near, Advice: advice}
}

// takesUnpaired reports whether a reference is the SEND TO of a join or correlator.
func takesUnpaired(named model.Reference) bool {
	return named.Path == "missing.relay" || strings.HasSuffix(named.Path, ".timeout.relay")
}

// howToMake tells how a missing model comes to exist; empty where its kind says enough.
func (b *batch) howToMake(referrer model.Model, named model.Reference) string {
	declare := "declare it with CREATE " + strings.ToUpper(named.Kind.Text()) + " " + named.Name
	switch {
	case named.Kind == model.KindBranch:
		return declare + " (key_field STRING) TTL 30d"
	case named.Kind == model.KindClient:
		return declare + " TYPE … CONFIG {…}"
	case named.Kind != model.KindRelay:
		return ""
	case takesUnpaired(named):
		return declare + b.likeInput(referrer, named)
	case strings.Contains(named.Path, "message_error") || strings.HasPrefix(named.Path, "general_route"):
		return declare + " (field TYPE, …), with the fields that its SET fills"
	case strings.HasPrefix(named.Path, "routes"):
		return "INTO " + named.Name + " creates the relay, whereas TO needs one that exists"
	}
	return "a step reads a relay, which is the name behind INTO or TO of the step before it"
}

// likeInput returns the clauses of a relay that takes the rows of one side as they are.
func (b *batch) likeInput(referrer model.Model, named model.Reference) string {
	side := "left"
	if strings.HasPrefix(named.Path, "right") {
		side = "right"
	}
	for _, input := range model.References(referrer) {
		relay, known := b.models.get(model.Key{Kind: model.KindRelay, Name: input.Name}).(*model.Relay)
		switch {
		case !known || !strings.HasPrefix(input.Path, side+".inputs"):
		case relay.Branching.Branch != "":
			return " SCHEMA " + relay.Schema + " BRANCHED BY " + relay.Branching.Branch
		default:
			return " SCHEMA " + relay.Schema
		}
	}
	return " and the schema of its input"
}
