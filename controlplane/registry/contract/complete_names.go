package contract

import (
	"slices"
	"strconv"

	"nervix/controlplane/registry/violation"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// A step and a relay may share a name, and each implies a schema of that name. Where the two differ, the relay keeps the name, and
// that of the step gets one of these suffixes.
const sourceSuffix, sinkSuffix = "_source", "_sink"

// Declared returns the implied models that the text of a statement alone gives. Held are those whose schema may yet need
// another name; Complete returns them.
func Declared(m model.Model, open *statement.Abbreviation) (constant, held []Implied) {
	if open == nil {
		return nil, nil
	}
	shared := sharesName(m, open)
	for i, each := range open.Implied {
		implied := Implied{each, "implied[" + strconv.Itoa(i) + "]"}
		if shared && each.ModelKind() != model.KindEndpoint {
			held = append(held, implied)
		} else {
			constant = append(constant, implied)
		}
	}
	return constant, held
}

// sharesName reports whether a step is named like its input, or like a relay that it derives and that may get other fields.
func sharesName(m model.Model, open *statement.Abbreviation) bool {
	name, own := m.ModelKey().Name, stepOf(m)
	for route, left := range own.opened(open) {
		if left.Into && *route.relay == name && (own.input != "" || !route.copies()) {
			return true
		}
	}
	return own.input == name
}

// copies reports whether the route of an ingestor leaves the fields as they are.
func (route *outlet) copies() bool {
	all, is := (*route.inherit).(*model.InheritAll)
	return len(route.set) == 0 && (*route.inherit == nil || is && len(all.Except) == 0)
}

// taken reports whether the relay that the step derives or reads has a different schema of the same name.
func (c *completer) taken(own *model.Schema) bool {
	var other model.Model
	if c.derives(own.Name) {
		other, _ = c.Find(own.ModelKey())
	} else if c.step.input == own.Name {
		if relay, known := c.domain.Find(model.Key{Kind: model.KindRelay, Name: own.Name}); known && relay.(*model.Relay).Schema == own.Name {
			other, _ = c.domain.Find(own.ModelKey())
		}
	}
	return other != nil && !model.EqualModel(own, other)
}

// judgeHeld reports the faults of the held models, which would otherwise only keep the step open.
func (c *completer) judgeHeld() {
	for _, each := range c.held {
		own := &violation.Report{Key: each.Model.ModelKey()}
		Resolve(each.Model, c.models, own)
		for _, found := range own.Violations() {
			c.report.Add(each.Path+"."+found.Failure.Where().Path, found.Failure)
		}
	}
}

// closeHeld adds the models that were held back, now that the name of their schema is known.
func (c *completer) closeHeld() {
	name, held := "", slices.Clone(c.held)
	for i := range held {
		held[i].Model = model.CloneModel(held[i].Model)
		switch m := held[i].Model.(type) {
		case *model.Schema:
			if c.taken(m) {
				m.Name += sourceSuffix
			}
			name = m.Name
		case *model.Codec:
			m.Schema = name
		}
	}
	if ingestor, is := c.model.(*model.Ingestor); is && name != "" {
		if client, is := ingestor.Source.(*model.ClientSource); is {
			client.Schema = name
		}
	}
	c.implied = slices.Concat(held, c.implied)
}

// Overlay finds some models before all others.
type Overlay struct {
	Over []Implied
	Models
}

// Find implements Models.
func (o Overlay) Find(key model.Key) (model.Model, bool) {
	if at := slices.IndexFunc(o.Over, func(each Implied) bool { return each.Model.ModelKey() == key }); at >= 0 {
		return o.Over[at].Model, true
	}
	return o.Models.Find(key)
}
