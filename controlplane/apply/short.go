package apply

import (
	"context"
	"maps"
	"slices"
	"strings"

	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/contract"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/grammar/format"
)

// Short returns the domain in the short form, laid out and without START. The steps follow the flow of the rows, and
// each stands behind what it names. It fails only with the error of the context.
func (d *Domain) Short(ctx context.Context) (string, error) {
	w := &shortWriter{Domain: d, ctx: ctx, models: map[model.Key]model.Model{}, written: map[model.Key]bool{}}
	w.statement(grammar.RenderStatement(d.creation))
	for _, name := range slices.Sorted(maps.Keys(d.contents)) {
		w.statement(grammar.RenderStatement(&statement.CreateResource{Name: name}))
		for _, root := range d.contents[name] {
			w.statement(grammar.RenderStatement(&statement.UploadResource{Name: name, Directory: definition.Directory(name, root)}))
		}
	}
	for _, m := range d.graph.Models() {
		// An endpoint implies this one where it is missing.
		if !model.EqualModel(m, registry.Localhost()) {
			w.models[m.ModelKey()] = m
		}
	}
	// Of the models that no step needs, those that may imply others come first.
	implying := slices.DeleteFunc(slices.Clone(d.graph.Models()), func(m model.Model) bool {
		return !slices.Contains([]model.Kind{model.KindRelay, model.KindBranch, model.KindHashMap}, m.ModelKind())
	})
	for _, m := range slices.Concat(d.flow(), implying, d.graph.Models()) {
		w.write(m.ModelKey())
	}
	return w.text.String(), ctx.Err()
}

// flow lists the steps so that each follows those that write its inputs, as far as no cycle prevents it.
func (d *Domain) flow() (steps []model.Model) {
	writers, reads := map[string][]model.Model{}, map[model.Key][]string{}
	for _, m := range d.graph.Models() {
		for _, named := range model.References(m) {
			switch {
			case named.Kind != model.KindRelay:
			case strings.Contains(named.Path, "inputs[") || strings.HasPrefix(named.Path, "state"):
				reads[m.ModelKey()] = append(reads[m.ModelKey()], named.Name)
			default:
				writers[named.Name] = append(writers[named.Name], m)
			}
		}
	}
	seen := map[model.Key]bool{}
	var add func(model.Model)
	add = func(m model.Model) {
		if seen[m.ModelKey()] {
			return
		}
		seen[m.ModelKey()] = true
		for _, relay := range reads[m.ModelKey()] {
			for _, writer := range writers[relay] {
				add(writer)
			}
		}
		steps = append(steps, m)
	}
	// Beginning at the emitters keeps each chain together.
	for _, emitters := range []bool{true, false} {
		for _, m := range d.graph.Models() {
			if kind := m.ModelKind(); kind.IsNode() && kind != model.KindRelay && (kind == model.KindEmitter) == emitters {
				add(m)
			}
		}
	}
	return steps
}

type shortWriter struct {
	*Domain
	ctx context.Context
	// models are those among which a statement is expanded.
	models  map[model.Key]model.Model
	written map[model.Key]bool
	text    strings.Builder
	// tall tells that the last statement has several lines.
	tall bool
}

// write writes a model that is not written yet, behind those that it needs.
func (w *shortWriter) write(key model.Key) {
	m, exists := w.graph.Find(key)
	if !exists || w.written[key] || w.ctx.Err() != nil {
		return
	}
	w.written[key], w.models[key] = true, m
	made := []model.Model{m}
	text := grammar.Shorten(m, w.unwritten, func(s *statement.CreateModel) bool {
		all, same := w.expand(s)
		if same {
			made = all
		}
		return same
	})
	own := map[model.Key]bool{}
	for _, each := range made {
		own[each.ModelKey()] = true
	}
	for _, each := range made {
		for _, named := range contract.References(each) {
			if needed := (model.Key{Kind: named.Kind, Name: named.Name}); !own[needed] {
				w.write(needed)
			}
		}
	}
	maps.Copy(w.written, own)
	w.statement(text)
}

func (w *shortWriter) unwritten(key model.Key) model.Model {
	if m, exists := w.graph.Find(key); exists && !w.written[key] {
		return m
	}
	return nil
}

// expand returns the models that a statement stands for, and whether the domain has each of them.
func (w *shortWriter) expand(s *statement.CreateModel) (all []model.Model, same bool) {
	s.Model = registry.Whole(s)
	for _, bound := range registry.Bound(s.Model) {
		if bound.Version == 0 {
			s.Model = registry.Rebound(s.Model, bound.Resource, uint64(len(w.contents[bound.Resource])))
		}
	}
	all, whole := registry.Expand(s, w.models)
	return all, whole && !slices.ContainsFunc(all, func(m model.Model) bool {
		present, exists := w.graph.Find(m.ModelKey())
		return !exists || !model.EqualModel(m, present)
	})
}

// statement lays one out, and sets those of several lines apart.
func (w *shortWriter) statement(text string) {
	laidOut, err := format.Text(text)
	if err != nil {
		laidOut = text + "\n"
	}
	tall := strings.Count(laidOut, "\n") > 1
	if (tall || w.tall) && w.text.Len() > 0 {
		w.text.WriteByte('\n')
	}
	w.text.WriteString(laidOut)
	w.tall = tall
}
