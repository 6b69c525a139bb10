package contentcheck

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"sync"
	"time"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/controlplane/registry/clientcheck"
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/codec/protobuf"
	"nervix/runtime/guest"
	"nervix/runtime/hashmap"
	"nervix/runtime/net/certificate"
	"nervix/runtime/onnx"
	"nervix/runtime/store/content"
)

// maximumPassed bounds the checks that are remembered.
const maximumPassed = 1024

const (
	// tableShare is the part of the memory that one hash map may fill: loading needs about four times its size.
	tableShare = 4
	// tableTime bounds the decoding of one hash map.
	tableTime = 2 * time.Minute
)

// Checks judges the content that models bind. It implements registry.ContentCheck and may be used from
// any goroutine.
type Checks struct {
	Library content.Library
	// Root returns the checksum of a version; nil where no resource is ever dropped.
	Root    func(domain string, version model.ResourceBinding) []byte
	Folders Folders
	// Memory is the memory limit of the node; 0 when it is not known.
	Memory  int64
	Clients clientcheck.Checker
	// Guests compiles the modules of WASM processors; nil takes them unread.
	Guests *guest.Engine

	mu sync.Mutex
	// passed are identities of definitions whose content is good. Content never changes, and the
	// statements of a transaction are judged again with every one that follows.
	passed map[[32]byte]bool
}

// Check implements registry.ContentCheck.
func (c *Checks) Check(base, graph *registry.Graph, m model.Model, report *violation.Report) {
	c.Through(func(slow func(context.Context)) { slow(context.Background()) }).Check(base, graph, m, report)
}

// Tolerated implements registry.LenientCheck. Release 4 has accepted a lookup with any client, and such a file must still apply.
func (c *Checks) Tolerated(graph *registry.Graph, key model.Key) (texts []string) {
	steps := []model.Key{key}
	if key.Kind == model.KindClient {
		steps = graph.Dependents(key)
	}
	for _, step := range steps {
		m, _ := graph.Find(step)
		if _, asks := m.(*model.LookupJoin); asks {
			texts = append(texts, c.Clients.Stored(graph, m)...)
		}
	}
	return slices.Compact(texts)
}

// Through implements registry.SlowCheck.
func (c *Checks) Through(run registry.Runner) registry.ContentCheck { return checking{c, run} }

// checking is Checks for one caller.
type checking struct {
	*Checks
	run registry.Runner
}

func (c checking) Check(base, graph *registry.Graph, m model.Model, report *violation.Report) {
	switch m := m.(type) {
	case *model.Client:
		stored, _ := base.Find(m.ModelKey())
		before, _ := stored.(*model.Client)
		for _, outside := range c.Folders.Outside(m, before) {
			report.Add(outside.Where().Path, outside)
		}
		if report.Count() == 0 {
			c.Clients.Check(base, graph, m, report)
		}
	case *model.Ingestor, *model.Emitter:
		c.Clients.Check(base, graph, m, report)
	case *model.HashMap:
		// Loading compiles the codec without limits. One that is refused has its own violation.
		ofCodec := &violation.Report{Key: model.Key{Kind: model.KindCodec, Name: m.Codec}}
		if codec, exists := graph.Find(ofCodec.Key); exists {
			c.Check(base, graph, codec, ofCodec)
		}
		if ofCodec.Count() == 0 {
			c.hashMap(graph, m, report)
		}
	case *model.Codec:
		if wire, is := m.Wire.(*model.WireProtobuf); is && !binds(base, m.ModelKey(), wire) {
			c.message(graph, m, report)
		}
	case *model.SignalingProtocol:
		stored, _ := base.Find(m.ModelKey())
		if before, is := stored.(*model.SignalingProtocol); m.Protobuf != nil && !(is && before.Protobuf.Equal(m.Protobuf)) {
			c.frames(graph, m, report)
		}
	case *model.WASMProcessor:
		// Releases 1 and 2 stored any file. Such a processor must not keep its domain from being changed.
		if stored, exists := base.Find(m.ModelKey()); !exists || !model.EqualModel(stored, m) || !sameSchemas(base, graph, m.ModelKey()) {
			before, _ := stored.(*model.WASMProcessor)
			c.guest(graph, m, before == nil || !before.Resource.Equal(&m.Resource) || before.File != m.File, report)
		}
	case *model.Inferencer:
		// They stored any model too. Whether one runs depends on nothing but the statement of its inferencer.
		if stored, exists := base.Find(m.ModelKey()); !exists || !model.EqualModel(stored, m) {
			c.inference(graph, m, report)
		}
	case *model.Vhost:
		if m.TLS != nil {
			c.bundle(graph, m, report)
		}
	case *model.Endpoint:
		if m.Requires == model.CredentialCertificate {
			c.clients(graph, m, report)
		}
	case *model.Reingestor, *model.Generator, *model.Junction, *model.Deduplicator, *model.Reorderer, *model.WindowProcessor, *model.Correlator,
		*model.Join, *model.LookupJoin:
	}
}

// sameSchemas reports whether a step meets the same rows in two graphs. A guest may refuse others when it starts.
func sameSchemas(base, graph *registry.Graph, key model.Key) bool {
	before, after := planner.Step(base, key), planner.Step(graph, key)
	return before != nil && after != nil && slices.EqualFunc(before.Schemas, after.Schemas, func(a, b revision.Schema) bool { return a.Equal(&b) })
}

// binds reports whether a stored codec has the same files and message, which were judged when it was stored.
func binds(base *registry.Graph, key model.Key, wire *model.WireProtobuf) bool {
	stored, _ := base.Find(key)
	codec, is := stored.(*model.Codec)
	if !is {
		return false
	}
	before, is := codec.Wire.(*model.WireProtobuf)
	return is && before.Resource.Equal(&wire.Resource) && before.Message == wire.Message && slices.Equal(before.Config, wire.Config)
}

// hashMap loads the records. A table that cannot be lowered is left to those who say what it lacks.
func (c *Checks) hashMap(graph *registry.Graph, m *model.HashMap, report *violation.Report) {
	alone := planner.HashMap(graph, m.Name)
	if alone == nil {
		return
	}
	plan := &alone.HashMaps[0]
	identity, err := hashmap.Identity(alone, plan)
	codec, _ := graph.Find(model.Key{Kind: model.KindCodec, Name: m.Codec})
	identity = c.withContent(identity, graph.Domain(), m, codec)
	if err == nil && c.known(identity) {
		return
	}
	if err == nil {
		_, err = hashmap.LoadWithin(alone, plan, c.Library, &hashmap.Limits{Bytes: cmp.Or(c.Memory/tableShare, content.MaximumFile), Time: tableTime})
	}
	if err != nil {
		report.Add("path", placed(report.Key, err))
		return
	}
	c.remember(identity)
}

// guest compiles the module of a WASM processor, and starts it once.
func (c checking) guest(graph *registry.Graph, m *model.WASMProcessor, newModule bool, report *violation.Report) {
	alone := planner.Step(graph, m.ModelKey())
	if alone == nil || c.Guests == nil {
		return
	}
	identity, err := alone.Digest()
	identity = c.withContent(identity, graph.Domain(), m)
	if err == nil && c.known(identity) {
		return
	}
	if err == nil {
		c.run(func(ctx context.Context) { err = c.try(ctx, alone, newModule) })
	}
	if err != nil {
		report.Add("file", placed(report.Key, err))
		return
	}
	c.remember(identity)
}

func (c *Checks) try(ctx context.Context, alone *revision.ExecutionRevision, newModule bool) error {
	plan, compile := alone.Nodes[0].Plan.(*revision.Processor), c.Guests.Compile
	if newModule {
		compile = c.Guests.Admit
	}
	declared := plan.Operation.(*revision.Guest)
	if err := compile(ctx, guest.Source{Files: content.Files{Library: c.Library, Domain: alone.Domain}, Version: declared.Content, Path: declared.Path}); err != nil {
		return err
	}
	program, err := c.Guests.Load(c.Library, alone, plan)
	if err != nil {
		return err
	}
	return program.Try(ctx)
}

// inference loads the model of an inferencer, and runs it over zeros.
func (c *Checks) inference(graph *registry.Graph, m *model.Inferencer, report *violation.Report) {
	alone := planner.Step(graph, m.ModelKey())
	if alone == nil {
		return
	}
	identity, err := alone.Digest()
	identity = c.withContent(identity, graph.Domain(), m)
	if err == nil && c.known(identity) {
		return
	}
	var loaded *onnx.Model
	if err == nil {
		loaded, err = onnx.Load(content.Files{Library: c.Library, Domain: alone.Domain}, alone.Nodes[0].Plan.(*revision.Processor).Operation.(*revision.Inference))
	}
	if err == nil {
		err = loaded.Try()
	}
	if err == nil {
		c.remember(identity)
		return
	}
	refusals := []error{err}
	if joined, is := err.(interface{ Unwrap() []error }); is {
		refusals = joined.Unwrap()
	}
	for _, each := range refusals {
		found := placed(report.Key, each)
		report.Add(cmp.Or(found.Where().Path, "file"), found)
	}
}

// message compiles the proto files of a codec and finds its message.
func (c *Checks) message(graph *registry.Graph, m *model.Codec, report *violation.Report) {
	alone := planner.Codec(graph, m.Name)
	if alone == nil {
		return
	}
	wire := alone.Codecs[0].Wire.(*revision.ProtobufWire)
	identity, err := alone.Digest()
	identity = c.withContent(identity, graph.Domain(), m)
	if err == nil && c.known(identity) {
		return
	}
	if err == nil {
		err = protobuf.Admit(wire, content.Files{Library: c.Library, Domain: alone.Domain})
	}
	if err != nil {
		place := "wire.config"
		if errors.Is(err, failure.CodeUnknownMessage) || len(wire.Files) == 0 {
			place = "wire.message"
		}
		report.Add(place, placed(report.Key, err))
		return
	}
	c.remember(identity)
}

// frames compiles the proto files of a signaling protocol and finds its two messages.
func (c *Checks) frames(graph *registry.Graph, m *model.SignalingProtocol, report *violation.Report) {
	plan, files := planner.Signaling(m), content.Files{Library: c.Library, Domain: graph.Domain()}
	if err := protobuf.Admit(plan.Sent, files); err != nil {
		report.Add("protobuf.send_message", placed(report.Key, err))
	} else if err := protobuf.Admit(plan.Awaited, files); err != nil {
		report.Add("protobuf.wait_message", placed(report.Key, err))
	}
}

// bundle reads the certificate of a virtual host. It is read for every check: bundles are small, and
// so is then the time in which one that was good could be damaged before it is presented.
func (c *Checks) bundle(graph *registry.Graph, m *model.Vhost, report *violation.Report) {
	version := revision.ResourceVersion{Resource: m.TLS.Resource, Version: m.TLS.Version}
	if _, err := certificate.Load(content.Files{Library: c.Library, Domain: graph.Domain()}, version); err != nil {
		report.Add("tls", placed(report.Key, err))
	}
}

// clients reads the authorities that an endpoint trusts.
func (c *Checks) clients(graph *registry.Graph, m *model.Endpoint, report *violation.Report) {
	found, _ := graph.Find(model.Key{Kind: model.KindVhost, Name: m.Vhost})
	if vhost, is := found.(*model.Vhost); is && vhost.TLS != nil {
		version := revision.ResourceVersion{Resource: vhost.TLS.Resource, Version: vhost.TLS.Version}
		if _, err := certificate.LoadClients(content.Files{Library: c.Library, Domain: graph.Domain()}, version); err != nil {
			report.Add("requires", placed(report.Key, err))
		}
	}
}

// placed returns a failure that can be shown in the text of a statement.
func placed(key model.Key, err error) failure.Placed {
	if found, is := err.(failure.Placed); is {
		return found
	}
	return (&failure.UnboundContent{Owner: violation.Owner(key)}).WithCause(err)
}

// withContent adds to an identity the checksums of the content that models bind. A resource that is dropped and created
// again has other content under the same name and version.
func (c *Checks) withContent(identity [32]byte, domain string, models ...model.Model) [32]byte {
	if c.Root == nil {
		return identity
	}
	for _, m := range models {
		for _, bound := range registry.Bound(m) {
			identity = sha256.Sum256(append(identity[:], c.Root(domain, bound)...))
		}
	}
	return identity
}

func (c *Checks) known(identity [32]byte) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.passed[identity]
}

func (c *Checks) remember(identity [32]byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.passed == nil || len(c.passed) >= maximumPassed {
		c.passed = map[[32]byte]bool{}
	}
	c.passed[identity] = true
}
