package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"nervix/controlplane/apply"
	"nervix/controlplane/archive"
	"nervix/controlplane/fileset"
	"nervix/controlplane/registry"
	"nervix/controlplane/resource"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/grammar"
	"nervix/runtime/store/nodestate"
)

// Plan is a verified archive with what a statement takes of it. It does not change once it is offered.
type Plan struct {
	*Service
	file      *staged
	archive   *archive.Archive
	statement *statement.Restore
	domains   []*domainPlan
	warnings  []string
	gaps      []string
	// holds keep the contents of resources until the log names them.
	holds   []func()
	offered bool
}

// domainPlan is one domain under its new name.
type domainPlan struct {
	from      *archive.Domain
	record    record.Domain
	graph     *registry.Graph
	resources []record.Resource
	// states has the number in the archive of each state that is restored.
	states  map[model.Key]int
	resumes bool
	rewinds []record.Rewind
}

func (p *Plan) close() {
	p.file.remove()
	for _, release := range p.holds {
		release()
	}
}

func (p *Plan) warn(format string, arguments ...any) {
	p.warnings = bounded(p.warnings, "warnings", fmt.Sprintf(format, arguments...))
}

// The result of a restore must fit into one entry of the log.
const (
	mostLines = 100
	mostNames = 20
)

func bounded(lines []string, kind, line string) []string {
	switch {
	case len(lines) < mostLines:
		return append(lines, line)
	case len(lines) == mostLines:
		return append(lines, "further "+kind+" are left out")
	}
	return lines
}

func listed(names []string) string {
	if len(names) > mostNames {
		names = append(names[:mostNames], "…")
	}
	return strings.Join(names, ", ")
}

// Plan verifies the archive, and all that a statement takes of it. It asks nothing of the cluster but the contents that the
// archive lacks. It fails like archive.Read, or with failure.ArchiveUnfit or failure.ReleasePending.
func (u *Upload) Plan(ctx context.Context, m *statement.Restore) (*Plan, error) {
	a, err := archive.Read(interruptible{ctx, io.NewSectionReader(u, 0, u.received)})
	if err != nil {
		return nil, err
	}
	if uint64(a.Size) != u.named.Size || !bytes.Equal(a.Digest, u.named.BLAKE3) {
		return nil, &failure.ArchiveDamaged{Reason: "it is not the one that its client has named"}
	}
	p := &Plan{Service: u.service, file: u.staged, archive: a, statement: m}
	u.plan = p
	if a.Release > p.archiveRelease() {
		return nil, &failure.ReleasePending{Feature: fmt.Sprint("an archive of release ", a.Release)}
	}
	if m.Cluster && a.Scope != archive.OfCluster {
		return nil, &failure.ArchiveUnfit{Reason: "it has only domain '" + a.Domains[0].Cut.Domain + "'", Advice: "use RESTORE DOMAIN"}
	}
	for _, from := range a.Domains {
		if m.Cluster || from.Cut.Domain == m.Domain {
			if err := p.add(ctx, from, cmp.Or(m.As, from.Cut.Domain)); err != nil {
				return nil, err
			}
		}
	}
	if !m.Cluster && p.domains == nil {
		return nil, &failure.ArchiveUnfit{Reason: "it has no domain '" + m.Domain + "'", Advice: "DESCRIBE BACKUP lists its domains"}
	}
	return p, nil
}

// definitions reads those of an archived domain for a name. Mistakes are not passed on: they quote the text.
func definitions(from *archive.Domain, name string) (declared *statement.CreateDomain, _ *registry.Graph, _ error) {
	damaged := &failure.ArchiveDamaged{Reason: "the definitions of domain '" + from.Cut.Domain + "' cannot be read"}
	var models []model.Model
	for piece := range grammar.Each(from.Models) {
		if len(piece.Faults) > 0 {
			return nil, nil, damaged
		}
		switch s := piece.Statement.(type) {
		case *statement.CreateDomain:
			declared = s
		case *statement.CreateModel:
			if s.Short != nil {
				return nil, nil, damaged
			}
			models = append(models, s.Model)
		}
	}
	graph, err := registry.NewGraph(name, models)
	if err != nil || declared == nil || declared.Name != from.Cut.Domain {
		return nil, nil, damaged
	}
	return declared, graph, nil
}

func (p *Plan) add(ctx context.Context, from *archive.Domain, name string) error {
	declared, graph, err := definitions(from, name)
	if err != nil {
		return err
	}
	if (from.Clock != nil) != (from.Running && declared.Pace != nil) {
		return &failure.ArchiveDamaged{Reason: "the clock of domain '" + from.Cut.Domain + "' does not fit its pace"}
	}
	d := &domainPlan{from: from, graph: graph, states: map[model.Key]int{}, resumes: p.statement.Resume && from.Running, record: record.Domain{
		Name: name, Pace: declared.Pace, Placement: declared.Placement, StartVersion: from.StartVersion, Origin: (*record.SourceOrigin)(from.Origin),
		Revision: from.Cut.Revision, Text: apply.Renamed(from.Text, name),
	}}
	if from.StartVersion > 0 {
		d.record.Status = record.DomainStatusStopped
	}
	p.domains = append(p.domains, d)
	for _, r := range from.Resources {
		restored := record.Resource{Domain: name, Name: r.Name}
		for i, v := range r.Versions {
			version, err := p.version(ctx, v, fmt.Sprintf("resource '%s@%d' of domain '%s'", r.Name, i+1, from.Cut.Domain))
			if err != nil {
				return err
			}
			restored.Versions = append(restored.Versions, version)
		}
		d.resources = append(d.resources, restored)
	}
	if err := p.judgeAsStored(d); err != nil {
		return err
	}
	if p.statement.Without != statement.RestoreOmissionState {
		if err := p.addStates(ctx, d); err != nil {
			return err
		}
		if from.Unsent > 0 {
			p.gaps = bounded(p.gaps, "gaps", from.UnsentRows())
		}
	}
	p.advise(d)
	p.rewindSources(d)
	return nil
}

// version verifies a content in the archive, or else on this node.
func (p *Plan) version(ctx context.Context, v archive.Version, subject string) (version record.ResourceVersion, err error) {
	p.holds = append(p.holds, p.config.Resources.Hold(v.Root))
	var manifest *fileset.Manifest
	switch {
	case p.archive.Has(v.Root):
		manifest, err = fileset.Unpack(interruptible{ctx, p.archive.Content(p.file, v.Root)}, v.Root, func(_ string, content io.Reader) error {
			_, err := io.Copy(io.Discard, content)
			return err
		})
		if err != nil && !errors.Is(err, failure.CodeStoreRead) {
			err = &failure.ArchiveDamaged{Reason: "the files of " + subject + " are not those that it names"}
		}
	case p.config.Resources.Has(v.Root):
		manifest, err = p.config.Resources.Manifest(v.Root)
	default:
		err = &failure.ArchiveUnfit{Reason: "the content of " + subject + " is neither in the archive nor in this cluster", Advice: "upload the same files into any domain first"}
	}
	if err == nil {
		version, err = resource.Describe(manifest)
	}
	version.Node, version.Created = v.Node, v.Created
	return version, err
}

func (p *Plan) addStates(ctx context.Context, d *domainPlan) error {
	keys := map[nodestate.Place]model.Key{}
	for _, m := range d.graph.Models() {
		if scheduler.Saves(m) {
			for _, key := range scheduler.Keys(d.graph, m.ModelKey()) {
				keys[placeOf(d.record.Name, key)] = key
			}
		}
	}
	for number, archived := range d.from.Places {
		place := nodestate.Place{Domain: d.record.Name, Kind: archived.Kind, Name: archived.Name}
		key, fits := keys[place]
		if !fits {
			p.warn("%s fits no definition, and is left out", place)
		}
		if !fits || key.Kind == model.KindIngestor && p.statement.Without == statement.RestoreOmissionSourceOffsets {
			continue
		}
		checker := &nodestate.Checker{Place: place, Meaning: archived.Meaning}
		err := p.archive.Sections(p.file, d.from, number, func(section []byte) error { return cmp.Or(ctx.Err(), checker.Add(section)) })
		if err = cmp.Or(err, checker.End()); errors.Is(err, failure.CodeCorruptRecord) {
			err = &failure.ArchiveDamaged{Reason: place.String() + " cannot be read"}
		}
		if err != nil {
			return err
		}
		d.states[key] = number
	}
	return nil
}

// advise warns of what a restored domain does not take along, or shares with its original.
func (p *Plan) advise(d *domainPlan) {
	name, models := d.record.Name, d.graph.Models()
	for _, fault := range p.unavailable(d) {
		p.warn("%v", fault)
	}
	if p.statement.Resume && !d.resumes {
		p.warn("domain '%s' was stopped at its cut, and stays so", name)
	}
	if !d.resumes && slices.ContainsFunc(slices.Collect(maps.Keys(d.states)), func(key model.Key) bool { return key.Kind == model.KindRelay }) {
		p.warn("START of domain '%s' empties its materialized relays; START RESUME keeps their rows", name)
	}
	if len(d.states) > 0 {
		for _, g := range d.from.Groups {
			p.warn("%s", g)
		}
	}
	if name == d.from.Cut.Domain {
		return
	}
	for _, m := range models {
		switch m := m.(type) {
		case *model.Ingestor:
			if reader, is := state.ReaderOf(m); is {
				p.warn("ingestor '%s' shares consumer group '%s' with its original", m.Name, reader.Group)
			}
		case *model.Client:
			if slices.ContainsFunc(m.Config, namesClientID) {
				p.warn("client '%s' has the client id of its original", m.Name)
			}
		case *model.Emitter:
			p.warn("emitter '%s' writes to the sink of its original", m.Name)
		default:
		}
	}
}
