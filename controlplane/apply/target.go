package apply

import (
	"bytes"
	"errors"
	"io/fs"
	"math"
	"os"
	"slices"

	"nervix/controlplane/fileset"
	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

// numbering has, for each resource, the version on the server that holds the first, second… upload of the file.
type numbering map[string][]uint64

// version turns a version of the file into that of the server; 0 is the last upload. A version that the file does not
// upload stays as it is.
func (n numbering) version(resource string, written uint64) uint64 {
	switch versions := n[resource]; {
	case len(versions) == 0 || written > uint64(len(versions)):
		return written
	case written == 0:
		return versions[len(versions)-1]
	default:
		return versions[written-1]
	}
}

// locate finds the uploads of a resource among the versions that it has, and returns the directories that are new.
func (n numbering) locate(resource string, f *File, contents map[string][][]byte) (fresh []string, _ error) {
	roots := slices.Clone(contents[resource])
	for i, directory := range f.uploads[resource] {
		root, err := f.rootOf(directory, roots)
		if err != nil {
			return nil, err
		}
		at := i
		if i >= len(roots) || !bytes.Equal(roots[i], root) {
			at = indexOf(roots, root)
		}
		if at < 0 {
			at, roots, fresh = len(roots), append(roots, root), append(fresh, directory)
		}
		n[resource] = append(n[resource], uint64(at+1))
	}
	contents[resource] = roots
	return fresh, nil
}

func indexOf(roots [][]byte, root []byte) int {
	return slices.IndexFunc(roots, func(other []byte) bool { return bytes.Equal(other, root) })
}

// rootOf returns the checksum of a directory. One that SHOW CREATE DOMAIN has named need not exist while the server
// has its content.
func (f *File) rootOf(directory string, known [][]byte) ([]byte, error) {
	named := definition.Root(directory)
	if f.locate == nil {
		if indexOf(known, named) < 0 {
			return nil, &failure.NotApplicable{Reason: "it uploads '" + directory + "', and a server reads no files of its clients; upload the version first"}
		}
		return named, nil
	}
	if _, err := os.Stat(directory); errors.Is(err, fs.ErrNotExist) && indexOf(known, named) >= 0 {
		return named, nil
	}
	files, err := fileset.Scan(directory, fileset.Limits{Files: math.MaxInt32, Bytes: math.MaxInt64})
	if err != nil {
		return nil, err
	}
	defer files.Close()
	return fileset.Root(&files.Manifest), nil
}

// graph returns the models of the file in the form in which the server would store them. They are judged as one
// change, so that the order of the definitions does not matter.
func (f *File) graph(prepared *Domain, versions numbering) (*registry.Candidate, error) {
	options := registry.Options{DeriveQuiesce: true, Resources: registry.Resources{}, Paced: prepared.creation.Pace != nil}
	options.Upgrading, options.Replaced = prepared.Upgrading, prepared.graph
	options.SequentialQueues = prepared.BeforeRelease4
	// Who is not shown the values cannot commit, but may plan.
	options.Masked = slices.ContainsFunc(prepared.graph.Models(), registry.HasMask)
	for name, roots := range prepared.contents {
		options.Resources[name] = uint64(len(roots))
	}
	statements := make([]statement.Statement, len(f.models))
	for i, parsed := range f.models {
		statements[i] = translated(parsed.Statement, prepared.graph, versions)
	}
	return f.judge(statements, options)
}

// judge applies the model statements of the file, in the given form, to an empty domain.
func (f *File) judge(statements []statement.Statement, options registry.Options) (*registry.Candidate, error) {
	empty, _ := registry.NewGraph(f.Domain, nil)
	candidate, err := empty.Apply(statements, options)
	if err != nil {
		for _, found := range violation.All(err) {
			if found.Statement > 0 {
				f.models[found.Statement-1].Spans.Resolve(found)
			}
		}
		return nil, err
	}
	return candidate, nil
}

// makers returns the first statement that has led to each model.
func (f *File) makers(outcomes []registry.Outcome) map[model.Key]*grammar.Parsed {
	makers := map[model.Key]*grammar.Parsed{}
	for i, outcome := range slices.Backward(outcomes) {
		makers[outcome.Key] = &f.models[i]
		for _, implied := range outcome.Implied {
			makers[implied.Key] = &f.models[i]
		}
	}
	return makers
}

// translated returns a statement with the versions of the server, and with the present values in place of masks.
func translated(s statement.Statement, present *registry.Graph, versions numbering) statement.Statement {
	switch s := s.(type) {
	case *statement.RebindResource:
		return &statement.RebindResource{Resource: s.Resource, Version: versions.version(s.Resource, s.Version), Users: s.Users}
	case *statement.CreateModel:
		create := *s
		for _, bound := range registry.Bound(s.Model) {
			create.Model = registry.Rebound(create.Model, bound.Resource, versions.version(bound.Resource, bound.Version))
		}
		if client, is := create.Model.(*model.Client); is {
			create.Model = unmasked(client, present)
		}
		return &create
	}
	return s
}

// unmasked returns a client that keeps the values which the file has masked. The registry refuses a mask that is left.
func unmasked(client *model.Client, present *registry.Graph) *model.Client {
	stored, _ := present.Find(client.ModelKey())
	client = client.Clone()
	for i, entry := range client.Config {
		if value, set := setting(stored, entry.Key); set && entry.Value == registry.Mask {
			client.Config[i].Value = value
		}
	}
	return client
}

// setting returns a CONFIG value of a model that may be a client.
func setting(m model.Model, key string) (value string, set bool) {
	if client, is := m.(*model.Client); is {
		for _, entry := range client.Config {
			if entry.Key == key {
				return entry.Value, true
			}
		}
	}
	return "", false
}
