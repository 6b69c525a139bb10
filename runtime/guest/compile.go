package guest

import (
	"context"
	"crypto/sha256"
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"time"
	"weak"

	"github.com/tetratelabs/wazero"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/guest/meter"
	"nervix/runtime/guest/wire"
	"nervix/runtime/store/content"
)

// wazero cannot be interrupted while it compiles. So a compilation has a goroutine of its own, which ends with it and
// holds nothing that others need. Callers wait for it until their context ends or its deadline has passed.
const (
	// compileTime is several times what the largest module that Go builds takes.
	compileTime = 10 * time.Minute
	// admissions bounds the new modules that are compiled at a time, with those that nobody waits for any more.
	admissions = 2
	// keptModules is how many compiled modules stay without a user, so that the one which was just checked is there to run.
	keptModules = 8
)

// module is a compiled one, or the reason why a file is none. Both are set before done is closed.
type module struct {
	done     chan struct{}
	deadline time.Time
	runtime  *engineRuntime
	compiled wazero.CompiledModule
	refusal  string
	// identifier is nil until an instance has taken an init message.
	identifier atomic.Pointer[wire.Identifier]
}

// Source is the file of a module.
type Source struct {
	content.Files
	Version revision.ResourceVersion
	Path    string
}

func (s Source) String() string {
	return fmt.Sprintf("'%s' of resource '%s' version %d", s.Path, s.Version.Resource, s.Version.Version)
}

// Compile waits until a module is compiled, so that a Load need not. It fails like content.Files.Read, with
// failure.GuestInvalid or failure.GuestCompilationTimeout, or with the cause of the context.
func (e *Engine) Compile(ctx context.Context, source Source) error {
	_, err := e.compiled(ctx, source, false)
	return err
}

// Admit is Compile for a module that no stored processor has. Only such a one is held to the bounds of meter.Admit.
func (e *Engine) Admit(ctx context.Context, source Source) error {
	_, err := e.compiled(ctx, source, true)
	return err
}

func (e *Engine) compiled(ctx context.Context, source Source, admit bool) (*module, error) {
	file, err := source.ReadUpTo(source.Version, source.Path, meter.MaximumSize)
	if err != nil {
		return nil, err
	}
	r, err := e.runtime()
	if err != nil {
		return nil, (&failure.Internal{Detail: "the host of guests cannot be made"}).WithCause(err)
	}
	late := &failure.GuestCompilationTimeout{Module: source.String(), Limit: compileTime.String()}
	digest, ended := sha256.Sum256(file), func() {}
	if admit {
		if err := meter.Admit(file); err != nil {
			return nil, &failure.GuestInvalid{Module: source.String(), Reason: err.Error()}
		}
	}
	if admit && !e.knows(digest) {
		select {
		case e.admitting <- struct{}{}:
			ended = func() { <-e.admitting }
		case <-time.After(compileTime):
			return nil, late
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	m, isNew := e.module(digest)
	if isNew {
		go func() {
			defer ended()
			defer close(m.done)
			m.runtime = r
			if m.compiled, m.refusal = e.compile(r, file); m.compiled != nil {
				runtime.AddCleanup(m, func(compiled wazero.CompiledModule) { _ = compiled.Close(context.Background()) }, m.compiled)
			}
		}()
	} else {
		ended()
	}
	switch {
	case !m.await(ctx) && ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case !m.ready():
		return nil, late
	case m.refusal != "":
		return nil, &failure.GuestInvalid{Module: source.String(), Reason: m.refusal}
	}
	return m, nil
}

func (m *module) await(ctx context.Context) bool {
	select {
	case <-m.done:
	case <-time.After(time.Until(m.deadline)):
	case <-ctx.Done():
	}
	return m.ready()
}

func (m *module) ready() bool {
	select {
	case <-m.done:
		return true
	default:
		return false
	}
}

func (e *Engine) knows(digest [sha256.Size]byte) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.modules[digest].Value() != nil
}

// module returns that of a file. The caller compiles a new one.
func (e *Engine) module(digest [sha256.Size]byte) (m *module, isNew bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	m = e.modules[digest].Value()
	if isNew = m == nil; isNew {
		m = &module{done: make(chan struct{}), deadline: time.Now().Add(compileTime)}
		for known, pointer := range e.modules {
			if pointer.Value() == nil {
				delete(e.modules, known)
			}
		}
		e.modules[digest] = weak.Make(m)
	}
	e.recent = append(slices.DeleteFunc(e.recent, func(other *module) bool { return other == m }), m)
	e.recent = slices.Delete(e.recent, 0, max(0, len(e.recent)-keptModules))
	return m, isNew
}

func (r *engineRuntime) compile(file []byte) (compiled wazero.CompiledModule, refusal string) {
	defer func() {
		if recover() != nil { // the compiler gives up so at what it has not foreseen
			refusal = "cannot be compiled"
		}
	}()
	metered, err := meter.Rewrite(file)
	if err != nil {
		return nil, err.Error()
	}
	// Only with several workers would wazero look at a context, and a panic in one of those would end the process.
	if compiled, err = r.CompileModule(context.Background(), metered); err != nil {
		return nil, fmt.Sprintf("cannot be compiled: %.300s", err)
	}
	return compiled, r.lacks(compiled)
}
