package guest

import (
	"context"
	"crypto/sha256"
	"io"
	"sync"
	"sync/atomic"
	"weak"

	"github.com/tetratelabs/wazero"

	"nervix/generated/metric"
	"nervix/runtime/budget"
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

// Engine is safe for concurrent use. It costs nothing until its first module, and needs no closing: a compiled module
// is freed with its last user.
type Engine struct {
	config  Config
	account *budget.Account
	bytes   atomic.Int64
	runtime func() (*engineRuntime, error)
	compile func(*engineRuntime, []byte) (_ wazero.CompiledModule, refusal string)
	// admitting holds a value for each new module that is being compiled.
	admitting chan struct{}

	mu      sync.Mutex
	modules map[[sha256.Size]byte]weak.Pointer[module]
	recent  []*module
}

// engineRuntime is wazero with the modules of the host.
type engineRuntime struct {
	wazero.Runtime
	offered map[[2]string]signature
}

// NewEngine returns one without modules.
func NewEngine(config Config) *Engine {
	if config.Memory <= 0 {
		config.Memory = 512 << 20
	}
	e := &Engine{config: config, account: config.Budget.Open(metric.HoldingGuests, metric.None, metric.None), modules: map[[sha256.Size]byte]weak.Pointer[module]{}}
	e.runtime, e.compile, e.admitting = sync.OnceValues(e.open), (*engineRuntime).compile, make(chan struct{}, admissions)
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
