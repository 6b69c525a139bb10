package apply

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"nervix/controlplane/check"
	"nervix/controlplane/planner"
	"nervix/controlplane/quiesce"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/target"
	"nervix/generated/document"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Plan leads from a domain to what a file describes.
type Plan struct {
	// Difference is what people and programs are shown.
	Difference document.Difference
	// Restarts tell more of the difference to people.
	Restarts []Restart
	// Warnings have their places in the text of the file.
	Warnings []failure.Projection

	// Present is the domain that was compared, Prepared what the preparations make of it.
	Present, Prepared *Domain
	// Preparations are what no transaction can hold: the creation of the domain, and uploads with their resources. They
	// touch nothing that exists.
	Preparations, Transaction []statement.Statement

	file   *File
	target *registry.Graph
	// versions has those of the server for the uploads of the file.
	versions numbering
	// makers has the statement that makes each model of the target.
	makers map[model.Key]*grammar.Parsed
	// emptied counts the last of the discards, which only the START causes.
	emptied int
}

// Restart is a window with EMIT EACH that keeps its groups, with the aggregates that start anew and those that they replace.
type Restart struct {
	Key         document.Key
	Added, Lost []string
}

// NewPlan compares. It fails with the mistakes of the models, failure.UnknownDomain or failure.NotApplicable.
func NewPlan(f *File, present *Domain) (*Plan, error) {
	p := &Plan{
		Difference: document.Difference{Domain: f.Domain, Skipped: f.Skipped}, Present: present, file: f,
		Prepared: &Domain{
			Upgrading: present.Upgrading, BeforeRelease4: present.BeforeRelease4,
			creation: cmp.Or(present.creation, f.creation), running: present.running, graph: present.graph, contents: maps.Clone(present.contents),
		},
	}
	if err := p.planDomain(f); err != nil {
		return nil, err
	}
	versions, err := p.planUploads(f)
	if err != nil {
		return nil, err
	}
	candidate, err := f.graph(p.Prepared, versions)
	if err != nil {
		return nil, err
	}
	target := candidate.Graph
	p.target, p.makers, p.versions = target, f.makers(candidate.Outcomes), versions
	for _, parsed := range f.models {
		if create, is := parsed.Statement.(*statement.CreateModel); is {
			warnings := check.ModelWarnings(target, create)
			if f.locate != nil {
				warnings = errors.Join(warnings, tableWarnings(present.graph, target, create.Model, uploaded{f.uploads, versions}))
			}
			parsed.Spans.Resolve(warnings)
			p.Warnings = append(p.Warnings, failure.Project(warnings)...)
		}
	}
	var rewound []model.Key
	for _, name := range slices.Compact(slices.Sorted(slices.Values(f.Rewinds))) {
		rewound = append(rewound, model.Key{Kind: model.KindIngestor, Name: name})
	}
	change := quiesce.Classify(present.graph, target, present.running, rewound...)
	p.planModels(target, change)
	if err := p.planRewinds(rewound); err != nil {
		return nil, err
	}
	p.planUnused(f, target)
	p.assess(target, change, rewound...)
	p.planLifecycle(f.lifecycle)
	return p, nil
}

func (p *Plan) planDomain(f *File) error {
	has := p.Prepared.creation
	switch {
	case has == nil:
		return &failure.UnknownDomain{Domain: f.Domain}
	case p.Present.creation == nil:
		p.Preparations = append(p.Preparations, &statement.CreateDomain{Name: f.Domain, Pace: has.Pace, Placement: has.Placement})
		p.show(document.Change{Action: document.ActionCreate, Kind: "domain", Name: f.Domain})
	case f.creation != nil && !samePace(f.creation.Pace, has.Pace):
		return &failure.NotApplicable{Reason: fmt.Sprintf("domain '%s' has another pace, which only DROP DOMAIN and a new domain can change", f.Domain)}
	}
	if f.placement != nil && *f.placement != has.Placement {
		p.Transaction = append(p.Transaction, &statement.AlterDomain{Placement: *f.placement})
		p.show(document.Change{Action: document.ActionAlter, Kind: "domain", Name: f.Domain, Note: "placement " + f.placement.Text()})
	}
	return nil
}

// planUploads declares the resources of the file, and uploads the content that no version has.
func (p *Plan) planUploads(f *File) (numbering, error) {
	versions := numbering{}
	for _, name := range slices.Sorted(maps.Keys(f.uploads)) {
		if _, exists := p.Present.contents[name]; !exists {
			p.show(document.Change{Action: document.ActionCreate, Kind: "resource", Name: name})
			if len(f.uploads[name]) == 0 {
				p.Transaction = append(p.Transaction, &statement.CreateResource{Name: name})
				continue
			}
			p.Preparations = append(p.Preparations, &statement.CreateResource{Name: name})
		}
		fresh, err := versions.locate(name, f, p.Prepared.contents)
		if err != nil {
			return nil, err
		}
		for i, directory := range fresh {
			p.Preparations = append(p.Preparations, &statement.UploadResource{Name: name, Directory: directory})
			note := fmt.Sprintf("version %d from %s", len(p.Present.contents[name])+i+1, directory)
			p.show(document.Change{Action: document.ActionUpload, Kind: "resource", Name: name, Note: note})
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
	for _, m := range slices.Backward(p.Present.graph.Ordered()) {
		// Host names and paths are freed first, because two models may exchange theirs.
		binds := m.ModelKind() == model.KindVhost || m.ModelKind() == model.KindEndpoint
		if among(change.Dropped, m) || binds && among(change.Changed, m) {
			p.Transaction = append(p.Transaction, &statement.DropModel{Key: m.ModelKey()})
		}
	}
	for _, m := range target.Ordered() {
		if before, existed := p.Present.graph.Find(m.ModelKey()); !existed || among(change.Changed, m) {
			p.Transaction = append(p.Transaction, &statement.CreateModel{Model: m, OrReplace: existed})
			p.show(changeOf(m.ModelKey(), before, m))
		}
	}
	for _, key := range change.Dropped {
		before, _ := p.Present.graph.Find(key)
		p.show(changeOf(key, before, nil))
	}
}

// planRewinds follows the models at once, so that both are one change.
func (p *Plan) planRewinds(ingestors []model.Key) error {
	for _, key := range ingestors {
		rewind := &statement.RewindIngestor{Name: key.Name}
		if err := target.Rewind(p.target, rewind); err != nil {
			return err
		}
		p.Transaction = append(p.Transaction, rewind)
		change := document.Change{Action: document.ActionRewind, Kind: key.Kind.Text(), Name: key.Name}
		noteSteps(&change, "any rows that were deleted during a gap stay in", planner.KeepingDeleted(p.Present.graph, p.target, key))
		noteSteps(&change, countsAgain, planner.Recounted(p.Present.graph, p.target, key))
		p.show(change)
	}
	return nil
}

// planUnused drops the resources that the file neither declares nor uses.
func (p *Plan) planUnused(f *File, target *registry.Graph) {
	for _, name := range slices.Sorted(maps.Keys(p.Present.contents)) {
		if _, declared := f.uploads[name]; !declared && target.Unused(name) == nil {
			p.Transaction = append(p.Transaction, &statement.DropResource{Name: name})
			note := fmt.Sprintf("with the files of %d version(s)", len(p.Present.contents[name]))
			p.show(document.Change{Action: document.ActionDrop, Kind: "resource", Name: name, Note: note})
		}
	}
}

// planLifecycle starts last and stops first. A file that says neither leaves the domain as it is.
func (p *Plan) planLifecycle(wanted statement.Statement) {
	change := document.Change{Kind: "domain", Name: p.Difference.Domain}
	switch start, starts := wanted.(*statement.StartDomain); {
	case wanted == nil || starts == p.Present.running:
		return
	case starts:
		change.Action, p.Transaction = document.ActionStart, append(p.Transaction, wanted)
		change.Note = p.assessStart(start)
	default:
		change.Action, p.Transaction = document.ActionStop, slices.Insert(p.Transaction, 0, wanted)
		p.Difference.Level, p.Difference.Paused = model.LevelDomainPause.String(), nil
		change.Note = strings.Join(registry.UnreadSlots(p.target.Models()...), " ")
	}
	p.show(change)
}

// Resumable reports whether the plan starts the domain in a way that empties materialized relays, and Resume can prevent that.
func (p *Plan) Resumable() bool {
	return p.emptied > 0 && p.file.lifecycle.(*statement.StartDomain).At == nil
}

// Resume makes a resumable plan end with START RESUME.
func (p *Plan) Resume() {
	d, start := &p.Difference, &statement.StartDomain{Resume: true}
	d.Discards, p.emptied = d.Discards[:len(d.Discards)-p.emptied], 0
	p.Transaction[len(p.Transaction)-1] = start
	d.Changes[len(d.Changes)-1].Note = p.assessStart(start)
}

func (p *Plan) show(change document.Change) {
	p.Difference.Changes = append(p.Difference.Changes, change)
}
