package apply

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"

	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/registry"
	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Domain is a domain as a server has it.
type Domain struct {
	// Upgrading tells that a node may still run the last release.
	Upgrading bool
	// BeforeRelease4 tells that a client has met a cluster without START RESUME, kept texts, and ACK PARALLEL for queues.
	BeforeRelease4 bool

	// creation is nil when the domain does not exist.
	creation *statement.CreateDomain
	running  bool
	graph    *registry.Graph
	// contents has the root checksums of the versions of each resource.
	contents map[string][][]byte
	// digest is that of the script.
	digest string
}

// DomainOf reads the script of SHOW CREATE DOMAIN. An empty one is a domain that does not exist.
func DomainOf(name, script string) (*Domain, error) {
	request, err := grammar.Parse(script)
	if err != nil {
		return nil, err
	}
	digest := sha256.Sum256([]byte(script))
	d := &Domain{contents: map[string][][]byte{}, digest: hex.EncodeToString(digest[:])}
	var models []model.Model
	for _, parsed := range request.Statements {
		switch s := parsed.Statement.(type) {
		case *statement.CreateDomain:
			d.creation = s
		case *statement.CreateResource:
			d.contents[s.Name] = nil
		case *statement.UploadResource:
			d.contents[s.Name] = append(d.contents[s.Name], definition.Root(s.Directory))
		case *statement.CreateModel:
			models = append(models, registry.Whole(s))
		case *statement.StartDomain:
			d.running = true
		}
	}
	d.graph, err = registry.NewGraph(name, models)
	return d, err
}

// Name returns that of the domain.
func (d *Domain) Name() string { return d.graph.Domain() }

// Equal reports whether two domains have the same definitions, resources and lifecycle.
func (d *Domain) Equal(other *Domain) bool {
	if d.creation == nil || other.creation == nil {
		return d.creation == other.creation
	}
	return samePace(d.creation.Pace, other.creation.Pace) && d.creation.Placement == other.creation.Placement && d.running == other.running &&
		slices.EqualFunc(d.graph.Models(), other.graph.Models(), model.EqualModel) &&
		maps.EqualFunc(d.contents, other.contents, func(a, b [][]byte) bool { return slices.EqualFunc(a, b, bytes.Equal) })
}

func samePace(a, b *statement.Pace) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Period.Nanoseconds == b.Period.Nanoseconds && a.Skew.Nanoseconds == b.Skew.Nanoseconds
}
