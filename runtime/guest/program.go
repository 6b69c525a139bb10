package guest

import (
	"context"
	cryptorand "crypto/rand"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/guest/wire"
	"nervix/runtime/store/content"
)

// Program is a module with the limits and schemas of one processor. It and its instances belong to one goroutine.
type Program struct {
	// Name tells people which module is meant.
	Name string
	// Reusable tells that an instance can forget its branch, and work for another.
	Reusable bool
	// Masked keeps the texts of the guest out of failures, since they may hold sensitive values.
	Masked bool

	engine       *Engine
	module       *module
	fuel         int64
	memory       uint64
	reportsError bool
	init         wire.Init
	sampleKey    string // that of a trial
	random       *rand.ChaCha8

	input wire.Input
	// message is the last one for the guest, and emitted are its last ones.
	message, emitted []byte
	emits            [][]byte
}

const pageSize = 64 << 10

// Load compiles the module of a processor. It fails like Compile.
func (e *Engine) Load(library content.Library, in *revision.ExecutionRevision, plan *revision.Processor) (*Program, error) {
	declared := plan.Operation.(*revision.Guest)
	source := Source{content.Files{Library: library, Domain: in.Domain}, declared.Content, declared.Path}
	compiled, err := e.compiled(context.Background(), source, false)
	if err != nil {
		return nil, err
	}
	p := &Program{
		Name: source.String(), engine: e, module: compiled, fuel: int64(min(declared.Fuel, math.MaxInt64/2)), memory: declared.Memory,
		init: wire.Init{Domain: in.Domain, Input: schemaOf(in, plan.Inputs[0].Relay)},
	}
	for i := range plan.Routes {
		p.init.Outputs = append(p.init.Outputs, schemaOf(in, plan.Routes[i].Relay))
	}
	sensitive := func(schema uint32) bool {
		return slices.ContainsFunc(in.Schemas[schema].Fields, func(f revision.Field) bool { return f.Sensitive })
	}
	contract := in.Relays[plan.Inputs[0].Relay].Branch
	p.Masked = sensitive(plan.Schema) || contract.Branched && sensitive(in.Branches[contract.Branch].Schema)
	if contract.Branched {
		p.sampleKey = sampleKey(in.Schemas[in.Branches[contract.Branch].Schema].Fields)
	}
	var seed [32]byte
	_, _ = cryptorand.Read(seed[:]) // it never fails
	p.random = rand.NewChaCha8(seed)

	if first := uint64(p.module.compiled.ExportedMemories()["memory"].Min()) * pageSize; first > p.memory {
		return nil, &failure.GuestInvalid{Module: p.Name, Reason: fmt.Sprintf("begins with %d bytes of memory, which is more than MAX MEMORY", first)}
	}
	functions := p.module.compiled.ExportedFunctions()
	p.Reusable, p.reportsError = functions[reusable] != nil, functions[exported[exportErrorLength].name] != nil
	return p, nil
}

// Replay makes the guest's random bytes the same in every run, and shows its texts.
func (p *Program) Replay() { p.random, p.Masked = rand.NewChaCha8([32]byte{}), false }

// Identifier returns that of the guest's messages; empty before its first start.
func (p *Program) Identifier() wire.Identifier {
	if known := p.module.identifier.Load(); known != nil {
		return *known
	}
	return ""
}

// Crowded is that of the engine.
func (p *Program) Crowded() bool { return p.engine.Crowded() }

// Start makes an instance for a branch, whose key is empty without one.
//
// A module does not tell which identifier it wants, and a guest may fail for good after a wrong one. So each is tried
// on an instance of its own, until one has worked.
func (p *Program) Start(turn *Turn, key string) (*Instance, error) {
	if known := p.Identifier(); known != "" {
		return p.start(turn, key, known)
	}
	before := *turn
	i, err := p.start(turn, key, wire.Earlier)
	if errors.Is(err, failure.CodeGuestFailed) {
		first, badMessage := err, turn.code == codeBadMessage
		*turn = before
		if i, err = p.start(turn, key, wire.Later); err != nil && !badMessage {
			err = first
		}
	}
	if err == nil {
		p.module.identifier.Store(new(i.identifier))
	}
	return i, err
}

// trialTime bounds a Try.
const trialTime = 10 * time.Second

// Try starts an instance and takes its save, to see that the guest works with the schemas. It fails with failure.GuestInvalid,
// or with the cause of the context.
func (p *Program) Try(ctx context.Context) error {
	limit, cancel := context.WithTimeout(ctx, trialTime)
	defer cancel()
	masked := p.Masked
	p.Masked = false // the guest has seen no row
	defer func() { p.Masked = masked }()
	turn := &Turn{Now: time.Now().UnixNano(), Halted: func(int64) bool { return limit.Err() != nil }}
	i, err := p.Start(turn, p.sampleKey)
	if err == nil {
		_, err = i.Save(turn)
		i.Close()
	}
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case limit.Err() != nil:
		return &failure.GuestInvalid{Module: p.Name, Reason: "does not start within " + trialTime.String()}
	}
	return &failure.GuestInvalid{Module: p.Name, Reason: "does not start: " + err.Error()}
}

// Text returns one of the guest as it may be shown.
func (p *Program) Text(text string) string {
	const longest = 4 << 10
	if p.Masked {
		return "its words are masked, because it reads sensitive fields"
	}
	return printable(text[:min(len(text), longest)])
}
