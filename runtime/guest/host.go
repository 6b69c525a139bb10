package guest

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"

	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/imports/wasi_snapshot_preview1"

	"nervix/runtime/clock"
	"nervix/runtime/guest/meter"
)

// hostFunction is one that a guest may import. It finds its arguments on the stack, and returns its result.
type hostFunction func(i *Instance, memory api.Memory, stack []uint64) uint64

// instanceKey finds the instance in the context of a call.
type instanceKey struct{}

// offer makes the modules of the host.
func (r *engineRuntime) offer() error {
	ctx := context.Background()
	type declared struct {
		parameters, results []api.ValueType
		call                hostFunction
	}
	modules := map[string]map[string]declared{
		meter.Host: {meter.Refuel: {[]api.ValueType{i64}, []api.ValueType{i64}, (*Instance).refuel}},
		"env": {
			prefix + "domain_time_nanos":   {nil, []api.ValueType{i64}, func(i *Instance, _ api.Memory, _ []uint64) uint64 { return uint64(i.turn.Now) }},
			prefix + "timeout_after_nanos": {[]api.ValueType{i64}, []api.ValueType{i64}, (*Instance).setTimer},
			prefix + "request_state_reset": {nil, []api.ValueType{i32}, (*Instance).requestReset},
		},
		wasi_snapshot_preview1.ModuleName: {},
	}
	// Only the types of WASI are wazero's. Its functions would work through whole memories for no fuel.
	system, err := wasi_snapshot_preview1.NewBuilder(r).Compile(ctx)
	if err != nil {
		return err
	}
	for name, function := range system.ExportedFunctions() {
		call, served := systemCalls[name]
		if !served {
			call = answer(errnoBadFile)
		}
		modules[wasi_snapshot_preview1.ModuleName][name] = declared{function.ParamTypes(), function.ResultTypes(), call}
	}
	err = system.Close(ctx)
	for module, functions := range maps.All(modules) {
		builder := r.NewHostModuleBuilder(module)
		for name, f := range functions {
			r.offered[[2]string{module, name}] = signatureOf(f.parameters, f.results)
			builder.NewFunctionBuilder().WithGoModuleFunction(api.GoModuleFunc(func(ctx context.Context, m api.Module, stack []uint64) {
				i := ctx.Value(instanceKey{}).(*Instance)
				if module != meter.Host {
					i.spend(meter.HostCall)
				}
				stack[0] = f.call(i, m.Memory(), stack)
			}), f.parameters, f.results).Export(name)
		}
		_, failed := builder.Instantiate(ctx)
		err = errors.Join(err, failed)
	}
	return err
}

// MaximumTimers bounds those of one branch.
const MaximumTimers = 4096

func (i *Instance) setTimer(_ api.Memory, stack []uint64) uint64 {
	turn, delay := i.turn, int64(stack[0])
	// A reusable guest is initialised whenever it changes branches, and would set its timers again each time.
	if delay < 0 || i.program.Reusable && !i.inCallback {
		return api.EncodeI64(-1)
	}
	if turn.Pending+len(turn.Timers) >= MaximumTimers {
		i.abort(i.failed("it has set more than 4,096 timers for one branch"))
	}
	turn.LastHandle++
	turn.Timers = append(turn.Timers, Timer{Handle: turn.LastHandle, Due: clock.Add(turn.Now, delay)})
	return uint64(turn.LastHandle)
}

func (i *Instance) requestReset(api.Memory, []uint64) uint64 {
	if !i.inCallback {
		return api.EncodeI32(codeNoCallback)
	}
	i.turn.Reset = true
	return 0
}

// What the calls of WASI return.
const (
	errnoBadFile = 8
	errnoFault   = 21
)

func answer(errno uint64) hostFunction {
	return func(*Instance, api.Memory, []uint64) uint64 { return errno }
}

// systemCalls are those that do anything: there are no arguments, variables, files or sockets.
var systemCalls = map[string]hostFunction{
	"args_sizes_get": (*Instance).nothingListed, "environ_sizes_get": (*Instance).nothingListed,
	"args_get": answer(0), "environ_get": answer(0), "sched_yield": answer(0),
	"clock_time_get": (*Instance).readClock, "poll_oneoff": (*Instance).sleep, "random_get": (*Instance).random, "fd_write": (*Instance).print,
	"clock_res_get": func(i *Instance, memory api.Memory, stack []uint64) uint64 {
		return errnoOf(memory.WriteUint64Le(uint32(stack[1]), 1))
	},
	"proc_exit": func(i *Instance, _ api.Memory, stack []uint64) uint64 {
		i.abort(i.failed(i.withErrorOutput(fmt.Sprintf("it has exited with code %d", uint32(stack[0])))))
		return 0
	},
}

func errnoOf(fits bool) uint64 {
	if fits {
		return 0
	}
	return errnoFault
}

func (i *Instance) nothingListed(memory api.Memory, stack []uint64) uint64 {
	return errnoOf(memory.WriteUint32Le(uint32(stack[0]), 0) && memory.WriteUint32Le(uint32(stack[1]), 0))
}

// readClock gives domain time for the wall clock. The other clocks count readings and sleeps, so that no result depends on load.
func (i *Instance) readClock(memory api.Memory, stack []uint64) uint64 {
	now := i.turn.Now
	if uint32(stack[0]) != 0 {
		i.elapsed = clock.Add(i.elapsed, 1000)
		now = i.elapsed
	}
	return errnoOf(memory.WriteUint64Le(uint32(stack[2]), uint64(now)))
}

// sleep ends all waits at once.
func (i *Instance) sleep(memory api.Memory, stack []uint64) uint64 {
	const subscription, event = 48, 32
	count := uint32(stack[2])
	in, out := i.span(memory, stack[0], uint64(count)*subscription), i.span(memory, stack[1], uint64(count)*event)
	if in == nil || out == nil {
		return errnoFault
	}
	for ; len(in) > 0; in, out = in[subscription:], out[event:] {
		user, kind, span := binary.LittleEndian.Uint64(in), in[8], binary.LittleEndian.Uint64(in[24:])
		clear(out[:event])
		binary.LittleEndian.PutUint64(out, user)
		if out[10] = kind; kind == 0 {
			i.elapsed = clock.Add(i.elapsed, int64(min(span, 1<<50)))
		} else {
			out[8] = errnoBadFile
		}
	}
	return errnoOf(memory.WriteUint32Le(uint32(stack[3]), count))
}

func (i *Instance) random(memory api.Memory, stack []uint64) uint64 {
	into := i.span(memory, stack[0], uint64(uint32(stack[1])))
	_, _ = i.program.random.Read(into) // it never fails
	return errnoOf(into != nil)
}

// keptErrorOutput is how much of standard error joins the text of a trap.
const keptErrorOutput = 2 << 10

// writeFuel is as many instructions as a system call takes time.
const writeFuel = 4096

func (i *Instance) print(memory api.Memory, stack []uint64) uint64 {
	file, written := uint32(stack[0]), uint32(0)
	if file != 1 && file != 2 {
		return errnoBadFile
	}
	parts := i.span(memory, stack[1], 8*uint64(uint32(stack[2])))
	if parts == nil {
		return errnoFault
	}
	for ; len(parts) > 0; parts = parts[8:] {
		text := i.span(memory, uint64(binary.LittleEndian.Uint32(parts)), uint64(binary.LittleEndian.Uint32(parts[4:])))
		if text == nil {
			return errnoFault
		}
		if len(text) == 0 {
			continue
		}
		i.spend(writeFuel) // also where nothing is shown, so that a server and a replay count alike
		if output := i.program.engine.config.Output; output != nil {
			_, _ = output.Write(text) // the guest could do nothing about it
		}
		if written += uint32(len(text)); file == 2 {
			// The first lines of a panic say more than its last ones.
			i.errorOutput = append(i.errorOutput, text[:min(len(text), keptErrorOutput-len(i.errorOutput))]...)
		}
	}
	return errnoOf(memory.WriteUint32Le(uint32(stack[3]), written))
}

// span returns bytes of the guest, and takes fuel for working through them; nil if they lie outside its memory.
func (i *Instance) span(memory api.Memory, address, size uint64) []byte {
	if memory == nil || size > uint64(memory.Size()) {
		return nil
	}
	i.spend(int64(size/4 + 16))
	if bytes, fits := memory.Read(uint32(address), uint32(size)); fits {
		return bytes
	}
	return nil
}
