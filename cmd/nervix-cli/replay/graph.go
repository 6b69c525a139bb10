package replay

import (
	"context"
	"errors"
	"os"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/script"
	"nervix/controlplane/check"
	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
	"nervix/generated/statement"
	"nervix/runtime/execution/offline"
	"nervix/runtime/guest"
	"nervix/runtime/store/content"
)

// Graph is the domain that a script leaves selected.
type Graph struct {
	models    *registry.Graph
	resources registry.Resources
	content   uploads
	// created holds the statement and the place of each model, by its kind and name.
	created map[string]check.Finding
	// Guests runs the WASM processors; it may be nil.
	Guests *guest.Engine
	// Secrets are those that expressions name.
	Secrets content.Secrets
	// Starts tells that the script leaves the domain started.
	Starts bool
	// amend changes a revision in what NSPL cannot say; it may be nil.
	amend     func(*revision.ExecutionRevision)
	reshaping datafile.Reshaping
	// carried is that of datafile.Table.
	carried map[string]arrow.DataType
	// unnamed stands for the steps of a graph that nobody has written; it is empty for others.
	unnamed string
	// first is the number of rows after which its inputs need not be read on; 0 for none.
	first uint64
	// timing makes the time of each record before this graph sees it; it may be nil.
	timing *timing
	// names are those under which the fields of relays are written, where they are others.
	names map[string]revision.WireField
}

// Load judges a script. It returns a graph or mistakes.
func Load(files script.Files, options check.Options) (*Graph, []check.Finding) {
	checker := check.New(options)
	if findings := checker.Script(files.Text(), func(int) {}); len(findings) > 0 {
		return nil, findings
	}
	return Checked(checker, files), nil
}

// Checked returns the graph of a checker that has found no mistake in a script.
func Checked(checker *check.Checker, files script.Files) *Graph {
	g := &Graph{models: checker.Graph(), resources: checker.Resources(), content: uploads{}, created: map[string]check.Finding{}}
	for _, read := range checker.Statements() {
		switch s := read.Statement.(type) {
		case *statement.CreateModel:
			g.created[violation.Owner(s.Model.ModelKey())] = check.Finding{Statement: read.Number, Failure: failure.Projection{Place: read.Place}}
		case *statement.UploadResource:
			g.content[s.Name] = append(g.content[s.Name], script.Locate(s.Directory, files.Folder(read.Place.Start)))
		case *statement.StartDomain:
			g.Starts = true
		case *statement.StopDomain, *statement.UseDomain:
			g.Starts = false
		}
	}
	return g
}

// uploads are the directories of the versions of each resource. It implements content.Library.
type uploads map[string][]string

func (u uploads) Directory(_ string, version revision.ResourceVersion) (string, error) {
	versions := u[version.Resource]
	if version.Version == 0 || version.Version > uint64(len(versions)) {
		return "", &failure.UsageError{Reason: "the script does not upload the resource '" + version.Resource + "'"}
	}
	directory := versions[version.Version-1]
	if _, err := os.Stat(directory); err != nil {
		return "", (&failure.ReadFailed{Path: directory}).WithCause(failure.Safe(errors.Unwrap(err)))
	}
	return directory, nil
}

// Refusals returns what keeps the graph from running on any input: parts without engine, or content that does not load.
// Unless whole is set, it builds only the models of which the checker cannot tell that. The warnings are about content that loads.
func (g *Graph) Refusals(ctx context.Context, whole bool) (found []check.Finding, warnings []failure.Projection) {
	warnings, err := g.build(ctx, whole)
	return g.place(err), warnings
}

// Endless returns the windows that only run and test can execute, each at its statement.
func (g *Graph) Endless() []check.Finding { return g.place(errors.Join(planner.Endless(g.models)...)) }

// place finds the statement of the model that each failure names.
func (g *Graph) place(err error) (found []check.Finding) {
	for _, refusal := range failure.Project(err) {
		finding := check.Finding{Failure: refusal}
		for _, field := range refusal.Fields {
			if at, known := g.created[field.Value]; known {
				finding.Statement, finding.Node, finding.Failure.Place = at.Statement, field.Value, at.Failure.Place
			}
		}
		found = append(found, finding)
	}
	return found
}

func (g *Graph) build(ctx context.Context, whole bool) (warnings []failure.Projection, _ error) {
	models := g.models
	if !whole && len(planner.Missing(models)) == 0 {
		models = unjudged(models)
	}
	planned, err := g.revise(models)
	if err != nil {
		return nil, err
	}
	replay, err := offline.NewReplay(ctx, planned, offline.Config{Content: g.content, Secrets: g.Secrets, Guests: g.Guests})
	if err != nil {
		return nil, err
	}
	defer replay.Close()
	return g.tableWarnings(planned, replay), nil
}

// tableWarnings returns those of the hash maps that a replay has loaded, each at its statement.
func (g *Graph) tableWarnings(planned *revision.ExecutionRevision, replay *offline.Replay) (warnings []failure.Projection) {
	for i := range planned.HashMaps {
		m := &planned.HashMaps[i]
		for _, warning := range check.TableWarnings(m, replay.Table(m.Name)) {
			warning.Place = g.created[violation.Owner(model.Key{Kind: model.KindHashMap, Name: m.Name})].Failure.Place
			warnings = append(warnings, failure.Project(warning)...)
		}
	}
	return warnings
}

// revise returns the revision that a server with one node would run.
func (g *Graph) revise(models *registry.Graph) (*revision.ExecutionRevision, error) {
	if missing := planner.Missing(models); len(missing) > 0 {
		return nil, errors.Join(missing...)
	}
	here := []string{"local"}
	schedule, err := scheduler.Place(nil, models,
		scheduler.Lifecycle{Status: record.DomainStatusRunning, StartVersion: 1}, scheduler.Members{Live: here, Eligible: here})
	if err != nil {
		return nil, err
	}
	planned, err := planner.PlanUndivided(schedule, 1, nil)
	if err == nil && g.amend != nil {
		g.amend(planned)
	}
	return planned, err
}
