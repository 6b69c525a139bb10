package apply

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"nervix/cmd/nervix-cli/output"
	"nervix/controlplane/check"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Plan leads from a domain to what a file describes.
type Plan struct {
	// Difference is what people and programs are shown.
	Difference output.Difference
	// Warnings have their places in the text of the file.
	Warnings []failure.Projection

	// present is the domain that was compared, prepared what the preparations make of it.
	present, prepared *domain
	// preparations are what no transaction can hold: the creation of the domain, and uploads with their resources. They
	// touch nothing that exists.
	preparations, transaction []statement.Statement
}

// newPlan compares. It fails with the mistakes of the models, failure.UnknownDomain or failure.NotApplicable.
func newPlan(f *File, present *domain) (*Plan, error) {
	p := &Plan{
		Difference: output.Difference{Domain: f.Domain, Skipped: f.Skipped}, present: present,
		prepared: &domain{cmp.Or(present.creation, f.creation), present.running, present.graph, maps.Clone(present.contents)},
	}
	if err := p.planDomain(f); err != nil {
		return nil, err
	}
	versions, err := p.planUploads(f)
	if err != nil {
		return nil, err
	}
	target, err := f.graph(p.prepared, versions)
	if err != nil {
		return nil, err
	}
	for _, parsed := range f.models {
		if create, is := parsed.Statement.(*statement.CreateModel); is {
			warnings := errors.Join(check.ModelWarnings(target, create), tableWarnings(present.graph, target, create.Model, uploaded{f.uploads, versions}))
			parsed.Spans.Resolve(warnings)
			p.Warnings = append(p.Warnings, failure.Project(warnings)...)
		}
	}
	change := quiesce.Classify(present.graph, target, present.running)
	p.planModels(target, change)
	p.planUnused(f, target)
	p.assess(target, change)
	p.planLifecycle(f.lifecycle)
	return p, nil
}

func (p *Plan) planDomain(f *File) error {
	has := p.prepared.creation
	switch {
	case has == nil:
		return &failure.UnknownDomain{Domain: f.Domain}
	case p.present.creation == nil:
		p.preparations = append(p.preparations, &statement.CreateDomain{Name: f.Domain, Pace: has.Pace, Placement: has.Placement})
		p.show(output.Change{Action: output.Create, Kind: "domain", Name: f.Domain})
	case f.creation != nil && !samePace(f.creation.Pace, has.Pace):
		return &failure.NotApplicable{Reason: fmt.Sprintf("domain '%s' has another pace, which only DROP DOMAIN and a new domain can change", f.Domain)}
	}
	if f.placement != nil && *f.placement != has.Placement {
		p.transaction = append(p.transaction, &statement.AlterDomain{Placement: *f.placement})
		p.show(output.Change{Action: output.Alter, Kind: "domain", Name: f.Domain, Note: "placement " + f.placement.Text()})
	}
	return nil
}

// planUploads declares the resources of the file, and uploads the content that no version has.
func (p *Plan) planUploads(f *File) (numbering, error) {
	versions := numbering{}
	for _, name := range slices.Sorted(maps.Keys(f.uploads)) {
		if _, exists := p.present.contents[name]; !exists {
			p.show(output.Change{Action: output.Create, Kind: "resource", Name: name})
			if len(f.uploads[name]) == 0 {
				p.transaction = append(p.transaction, &statement.CreateResource{Name: name})
				continue
			}
			p.preparations = append(p.preparations, &statement.CreateResource{Name: name})
		}
		fresh, err := versions.locate(name, f.uploads[name], p.prepared.contents)
		if err != nil {
			return nil, err
		}
		for i, directory := range fresh {
			p.preparations = append(p.preparations, &statement.UploadResource{Name: name, Directory: directory})
			note := fmt.Sprintf("version %d from %s", len(p.present.contents[name])+i+1, directory)
			p.show(output.Change{Action: output.Upload, Kind: "resource", Name: name, Note: note})
		}
	}
	return versions, nil
}

// planModels orders the statements so that each can be queued: what goes before what it names, what comes behind it.
// Only their sum is applied.
func (p *Plan) planModels(target *registry.Graph, change *quiesce.Result) {
	among := func(keys []model.Key, m model.Model) bool {
		_, found := slices.BinarySearchFunc(keys, m.ModelKey(), registry.CompareKeys)
		return found
	}
	for _, m := range slices.Backward(p.present.graph.Ordered()) {
		// Host names and paths are freed first, because two models may exchange theirs.
		binds := m.ModelKind() == model.KindVhost || m.ModelKind() == model.KindEndpoint
		if among(change.Dropped, m) || binds && among(change.Changed, m) {
			p.transaction = append(p.transaction, &statement.DropModel{Key: m.ModelKey()})
		}
	}
	for _, m := range target.Ordered() {
		if before, existed := p.present.graph.Find(m.ModelKey()); !existed || among(change.Changed, m) {
			p.transaction = append(p.transaction, &statement.CreateModel{Model: m, OrReplace: existed})
			p.show(changeOf(m.ModelKey(), before, m))
		}
	}
	for _, key := range change.Dropped {
		before, _ := p.present.graph.Find(key)
		p.show(changeOf(key, before, nil))
	}
}

// planUnused drops the resources that the file neither declares nor uses.
func (p *Plan) planUnused(f *File, target *registry.Graph) {
	for _, name := range slices.Sorted(maps.Keys(p.present.contents)) {
		if _, declared := f.uploads[name]; !declared && target.Unused(name) == nil {
			p.transaction = append(p.transaction, &statement.DropResource{Name: name})
			note := fmt.Sprintf("with the files of %d version(s)", len(p.present.contents[name]))
			p.show(output.Change{Action: output.Drop, Kind: "resource", Name: name, Note: note})
		}
	}
}

// planLifecycle starts last and stops first. A file that says neither leaves the domain as it is.
func (p *Plan) planLifecycle(wanted statement.Statement) {
	change := output.Change{Kind: "domain", Name: p.Difference.Domain}
	switch _, starts := wanted.(*statement.StartDomain); {
	case wanted == nil || starts == p.present.running:
		return
	case starts:
		change.Action, p.transaction = output.Start, append(p.transaction, wanted)
	default:
		change.Action, p.transaction = output.Stop, slices.Insert(p.transaction, 0, wanted)
		p.Difference.Level, p.Difference.Paused = model.LevelDomainPause.String(), nil
	}
	p.show(change)
}

func (p *Plan) show(change output.Change) {
	p.Difference.Changes = append(p.Difference.Changes, change)
}
