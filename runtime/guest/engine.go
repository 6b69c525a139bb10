package guest

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"weak"

	"github.com/tetratelabs/wazero"

	"nervix/generated/metric"
	"nervix/runtime/budget"
	"nervix/runtime/guest/meter"
	"nervix/runtime/guest/wire"
)

// Config is what an engine runs with.
type Config struct {
	// Cache is a directory for compiled modules. Without a usable one, each process compiles them anew.
	Cache string
	// Memory is that of all instances, above which idle ones should be closed. Default: 512 MiB.
	Memory int64
	// Budget counts the instances; it may be nil.
	Budget *budget.Budget
	// Output gets what guests print; nil discards it.
	Output io.Writer
}

// keptModules is how many compiled modules stay without a user, so that the one which was just checked is there to run.
const keptModules = 8

// Engine is safe for concurrent use. It costs nothing until its first module, and needs no closing: a compiled module
// is freed with its last user.
type Engine struct {
	config  Config
	account *budget.Account
	bytes   atomic.Int64
	runtime func() (*engineRuntime, error)

	mu      sync.Mutex
	modules map[[sha256.Size]byte]weak.Pointer[module]
	recent  []*module
}

// engineRuntime is wazero with the modules of the host.
type engineRuntime struct {
	wazero.Runtime
	offered map[[2]string]signature
}

// module is a compiled one, or the reason why a file is none.
type module struct {
	once     sync.Once
	compiled wazero.CompiledModule
	refusal  string
	// identifier is nil until an instance has taken an init message.
	identifier atomic.Pointer[wire.Identifier]
}

// NewEngine returns one without modules.
func NewEngine(config Config) *Engine {
	if config.Memory <= 0 {
		config.Memory = 512 << 20
	}
	e := &Engine{config: config, account: config.Budget.Open(metric.HoldingGuests, metric.None, metric.None), modules: map[[sha256.Size]byte]weak.Pointer[module]{}}
	e.runtime = sync.OnceValues(e.open)
	return e
}

func (e *Engine) open() (*engineRuntime, error) {
	config := wazero.NewRuntimeConfig()
	if e.config.Cache != "" {
		if cache, err := wazero.NewCompilationCacheWithDir(e.config.Cache); err == nil {
			config = config.WithCompilationCache(cache)
		}
	}
	r := &engineRuntime{Runtime: wazero.NewRuntimeWithConfig(context.Background(), config), offered: map[[2]string]signature{}}
	return r, r.offer()
}

// Crowded reports whether the instances have all the memory that they should.
func (e *Engine) Crowded() bool { return e.bytes.Load() >= e.config.Memory }

func (e *Engine) count(bytes int64) {
	e.bytes.Add(bytes)
	e.account.Add(bytes)
}

// module compiles a file, unless that was done.
func (e *Engine) module(r *engineRuntime, file []byte) *module {
	digest := sha256.Sum256(file)
	e.mu.Lock()
	m := e.modules[digest].Value()
	if m == nil {
		m = &module{}
		for known, pointer := range e.modules {
			if pointer.Value() == nil {
				delete(e.modules, known)
			}
		}
		e.modules[digest] = weak.Make(m)
	}
	e.recent = append(slices.DeleteFunc(e.recent, func(other *module) bool { return other == m }), m)
	e.recent = slices.Delete(e.recent, 0, max(0, len(e.recent)-keptModules))
	e.mu.Unlock()
	m.once.Do(func() {
		if m.compiled, m.refusal = r.compile(file); m.compiled != nil {
			runtime.AddCleanup(m, func(compiled wazero.CompiledModule) { _ = compiled.Close(context.Background()) }, m.compiled)
		}
	})
	return m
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
	if compiled, err = r.CompileModule(context.Background(), metered); err != nil {
		return nil, fmt.Sprintf("cannot be compiled: %.300s", err)
	}
	return compiled, r.lacks(compiled)
}
