package guest

import (
	"context"
	"errors"
	"strings"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"nervix/generated/failure"
	"nervix/runtime/guest/meter"
	"nervix/runtime/guest/wire"
)

// Turn is what the operations for one callback see of their branch, and what they ask for.
type Turn struct {
	// Now is the domain time.
	Now int64
	// Halted is asked about every 100 µs whether an operation that has used so much fuel must end.
	Halted func(used int64) bool
	// Pending counts the timers that the branch has. LastHandle is that of its latest, and Timers are the new ones.
	Pending    int
	LastHandle int64
	Timers     []Timer
	// Reset tells that the guest has asked for one.
	Reset bool
	// Fuel is what all operations have used, and MostFuel what the largest has.
	Fuel, MostFuel int64

	code int32 // the last negative one
}

// Timer is one that a guest has set.
type Timer struct{ Handle, Due int64 }

// Instance is a running guest. After any failure it must be closed: nobody knows what it holds then.
//
// Its operations fail with failure.GuestFuelExhausted, GuestMemoryExceeded, GuestFailed or GuestOutputInvalid, and with
// failure.ExecutionStopped when they are halted.
type Instance struct {
	program    *Program
	identifier wire.Identifier
	ctx        context.Context // leads the functions of the host here
	module     api.Module
	memory     linearMemory
	fuel       api.MutableGlobal
	functions  [exports]api.Function
	stack      [2]uint64
	elapsed    int64 // on its clocks that are not the wall

	// The rest is about the operation that runs. left is the fuel that the guest has not been handed, and unchecked what
	// the host has spent for it since the last look at Halted.
	turn                *Turn
	export              string
	left, unchecked     int64
	inCallback, refused bool
	aborted             error
	errorOutput         []byte
}

// ration is the fuel that a guest is handed at a time.
const ration = 1 << 18

func (p *Program) start(turn *Turn, key string, id wire.Identifier) (*Instance, error) {
	reserved, err := reserve(max(int(p.memory), 1))
	if err != nil {
		return nil, &failure.GuestFailed{Module: p.Name, Export: starting, Reason: "the system does not reserve its MAX MEMORY"}
	}
	i := &Instance{program: p, identifier: id}
	i.memory, i.ctx = linearMemory{instance: i, reserved: reserved}, context.WithValue(context.Background(), instanceKey{}, i)
	p.engine.count(overhead)
	i.begin(turn, starting)
	i.module, err = p.module.runtime.InstantiateModule(experimental.WithMemoryAllocator(i.ctx, &i.memory), p.module.compiled,
		wazero.NewModuleConfig().WithName("").WithStartFunctions(initialize))
	if err = i.explain(err); err == nil {
		i.fuel = i.module.ExportedGlobal(meter.Fuel).(api.MutableGlobal)
		err = i.end(nil)
	}
	if err == nil {
		err = i.initialise(turn, key)
	}
	if err != nil {
		i.Close()
		return nil, err
	}
	return i, nil
}

// Close frees the instance.
func (i *Instance) Close() {
	if i.module != nil {
		_ = i.module.Close(i.ctx) // it has no file that could fail
	}
	i.program.engine.count(-i.memory.size - overhead)
	release(i.memory.reserved)
}

func (i *Instance) initialise(turn *Turn, key string) error {
	p := i.program
	p.init.Key = key
	p.message = p.init.Encode(p.message, i.identifier)
	i.begin(turn, exported[exportInit].name)
	return i.end(i.pass(exportInit, p.message))
}

// Switch makes the instance of a reusable guest that of another branch.
func (i *Instance) Switch(turn *Turn, key string) error {
	i.begin(turn, exported[exportReset].name)
	if err := i.end(i.order(exportReset)); err != nil {
		return err
	}
	return i.initialise(turn, key)
}

// Load gives the instance a save. It also fails with failure.GuestStateRejected.
func (i *Instance) Load(turn *Turn, save []byte) error {
	i.begin(turn, exported[exportLoad].name)
	turn.code = 0
	err := i.end(i.pass(exportLoad, save))
	if failed, is := errors.AsType[*failure.GuestFailed](err); is && (turn.code == codeUnreadableSave || turn.code == codeRefusedSave) {
		return &failure.GuestStateRejected{Module: failed.Module, Export: failed.Export, Reason: failed.Reason}
	}
	return err
}

// Save returns that of the instance, until its next operation. It is empty without state.
func (i *Instance) Save(turn *Turn) ([]byte, error) {
	i.begin(turn, exported[exportDump].name)
	save, err := i.fetch(exportDump)
	return save, i.end(err)
}

// Process is the callback for rows whose tokens count up. Like the other two, it returns what the guest emits, until
// the next callback of the program.
func (i *Instance) Process(turn *Turn, columns []arrow.Array, rows int, first uint64) ([][]byte, error) {
	message := i.program.encode(i.identifier, columns, rows, first)
	return i.callback(turn, exportProcess, func() error { return i.pass(exportProcess, message) })
}

// Timeout is the callback for a timer.
func (i *Instance) Timeout(turn *Turn, handle int64) ([][]byte, error) {
	return i.callback(turn, exportTimeout, func() error { return i.order(exportTimeout, uint64(handle)) })
}

// Flush is the callback for all that the guest holds back.
func (i *Instance) Flush(turn *Turn) ([][]byte, error) {
	return i.callback(turn, exportFlush, func() error { return i.order(exportFlush) })
}

// Bounds of what one callback emits.
const (
	MaximumEmitted = 256 << 20
	maximumEmits   = 1 << 16
)

func (i *Instance) callback(turn *Turn, e export, call func() error) ([][]byte, error) {
	p := i.program
	if p.emitted, p.emits = p.emitted[:0], p.emits[:0]; cap(p.emitted) > 4<<20 {
		p.emitted, p.emits = nil, nil
	}
	i.begin(turn, exported[e].name)
	i.inCallback = true
	err := call()
	i.inCallback = false
	for err == nil {
		var message []byte
		if message, err = i.fetch(exportEmit); len(message) == 0 {
			break
		}
		if len(p.emitted)+len(message) > MaximumEmitted || len(p.emits) == maximumEmits {
			err = i.Invalid("one callback emits more than 256 MiB, or more than 65,536 messages")
			break
		}
		p.emitted = append(p.emitted, message...)
		p.emits = append(p.emits, p.emitted[len(p.emitted)-len(message):])
	}
	if err = i.end(err); err == nil {
		i.export = exported[e].name
	}
	return p.emits, err
}

// Invalid returns the failure of the last callback, whose output has broken a rule.
func (i *Instance) Invalid(reason string) error {
	return &failure.GuestOutputInvalid{Module: i.program.Name, Export: i.export, Reason: reason}
}

// Identifier is that of the messages of the instance.
func (i *Instance) Identifier() wire.Identifier { return i.identifier }

// begin starts an operation, which has one MAX FUEL.
func (i *Instance) begin(turn *Turn, export string) {
	i.turn, i.export, i.left, i.errorOutput = turn, export, i.program.fuel, i.errorOutput[:0]
	if i.fuel != nil {
		i.fuel.Set(i.hand())
	}
}

func (i *Instance) hand() uint64 {
	handed := min(i.left, ration)
	i.left -= handed
	return uint64(handed)
}

// end counts the fuel of an operation. The last instructions of a function are followed by no look at it.
func (i *Instance) end(err error) error {
	i.left += int64(i.fuel.Get())
	used := min(i.program.fuel-i.left, i.program.fuel)
	i.turn.Fuel, i.turn.MostFuel = i.turn.Fuel+used, max(i.turn.MostFuel, used)
	if err == nil && i.left < 0 {
		return i.exhausted()
	}
	return err
}

func (i *Instance) exhausted() error {
	return &failure.GuestFuelExhausted{Module: i.program.Name, Export: i.export, Fuel: uint64(i.program.fuel)}
}

// refuel is called by the guest, with what it owes.
func (i *Instance) refuel(_ api.Memory, stack []uint64) uint64 {
	if i.left += int64(stack[0]); i.left < 0 {
		i.abort(i.exhausted())
	}
	i.look()
	return i.hand()
}

// spend takes fuel for work of the host. The guest may still have a ration.
func (i *Instance) spend(fuel int64) {
	if i.left, i.unchecked = i.left-fuel, i.unchecked+fuel; i.left < -ration {
		i.abort(i.exhausted())
	}
	if i.unchecked > ration {
		i.look()
	}
}

func (i *Instance) look() {
	if i.unchecked = 0; i.refused || i.turn.Halted(i.program.fuel-i.left) {
		i.abort(&failure.ExecutionStopped{})
	}
}

// abort ends the guest from within a function of the host.
func (i *Instance) abort(err error) {
	i.aborted = err
	panic(err) // wazero turns it into the error of the call
}

func (i *Instance) failed(reason string) error {
	return &failure.GuestFailed{Module: i.program.Name, Export: i.export, Reason: reason}
}

func (i *Instance) withErrorOutput(reason string) string {
	if len(i.errorOutput) == 0 {
		return reason
	}
	return reason + "; standard error: " + i.program.Text(string(i.errorOutput))
}

// explain returns the failure of a call into the guest.
func (i *Instance) explain(err error) error {
	switch {
	case i.refused:
		return &failure.GuestMemoryExceeded{Module: i.program.Name, Export: i.export, Memory: i.program.memory}
	case i.aborted != nil || err == nil:
		return i.aborted
	}
	// The text of a trap is the engine's, and its stack has only names from the module.
	frames := 6
	if len(i.errorOutput) > 0 && !i.program.Masked {
		frames = 0 // a language that prints its panic prints a better stack
	}
	lines := strings.SplitN(strings.Replace(err.Error(), "wasm stack trace:\n", "", 1), "\n", frames+2)
	return i.failed(i.withErrorOutput(printable(strings.Join(lines[:min(len(lines), frames+1)], " in "))))
}

func (i *Instance) call(e export, arguments ...uint64) (int32, error) {
	if i.functions[e] == nil {
		i.functions[e] = i.module.ExportedFunction(exported[e].name)
	}
	if e != exportAlloc && e != exportBuffer && e < exportErrorLength {
		i.export = exported[e].name
	}
	copy(i.stack[:], arguments)
	err := i.functions[e].CallWithStack(i.ctx, i.stack[:])
	return int32(i.stack[0]), i.explain(err)
}

// order calls an export that answers with a code. A global error fails it even after a success.
func (i *Instance) order(e export, arguments ...uint64) error {
	code, err := i.call(e, arguments...)
	if err != nil {
		return err
	}
	return i.verdict(code)
}

func (i *Instance) verdict(code int32) error {
	reason, err := i.globalError()
	if code < 0 {
		i.turn.code, reason = code, strings.TrimSuffix(codeText(code)+": "+reason, ": ")
	}
	if err == nil && reason != "" {
		return i.failed(reason)
	}
	return err
}

// globalError is not cleared, because its instance ends.
func (i *Instance) globalError() (string, error) {
	if !i.program.reportsError {
		return "", nil
	}
	size, err := i.call(exportErrorLength)
	if err != nil || size <= 0 {
		return "", err
	}
	address, err := i.call(exportErrorAddress)
	if text, _ := i.module.Memory().Read(uint32(address), uint32(min(size, 1<<16))); len(text) > 0 {
		if shown := i.program.Text(string(text)); shown != "" {
			return shown, err
		}
	}
	return "it reports an error without a readable reason", err
}

// pass calls an export with bytes in the buffer of the guest.
func (i *Instance) pass(e export, content []byte) error {
	if len(content) > wire.MaximumMessage {
		return i.failed("a row is larger than the 64 MiB of a message")
	}
	address, err := i.call(exportAlloc, uint64(len(content)))
	switch {
	case err != nil:
		return err
	case address < 0 && address >= codeNoCallback:
		return i.failed(exported[exportAlloc].name + " answers that " + codeText(address))
	case !i.module.Memory().Write(uint32(address), content):
		return i.failed(exported[exportAlloc].name + " returns a buffer outside its memory")
	}
	return i.order(e, uint64(uint32(address)), uint64(len(content)))
}

// fetch calls an export that fills the buffer of the guest, and returns those bytes until the next call.
func (i *Instance) fetch(e export) ([]byte, error) {
	size, err := i.call(e)
	switch {
	case err != nil || size == 0:
		return nil, err
	case size < 0:
		return nil, i.verdict(size)
	case size > wire.MaximumMessage:
		return nil, i.Invalid("it is larger than 64 MiB")
	}
	address, err := i.call(exportBuffer)
	if err != nil {
		return nil, err
	}
	content, fits := i.module.Memory().Read(uint32(address), uint32(size))
	if !fits {
		return nil, i.Invalid("it lies outside the memory")
	}
	return content, nil
}
