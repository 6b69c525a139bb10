package guest

import "unsafe"

//go:wasmimport env nervix_domain_time_nanos
func domainTime() int64

//go:wasmimport env nervix_timeout_after_nanos
func timeoutAfter(nanoseconds int64) int64

//go:wasmimport env nervix_request_state_reset
func requestReset() int32

func addressOf(bytes []byte) int32 { return int32(uintptr(unsafe.Pointer(unsafe.SliceData(bytes)))) }

//go:wasmexport nervix_alloc
func alloc(size int32) int32 {
	if int(size) > cap(current.buffer) {
		current.buffer = make([]byte, 0, max(int(size)+int(size)/4, 1024))
	}
	current.buffer = current.buffer[:size]
	return addressOf(current.buffer)
}

//go:wasmexport nervix_buffer_ptr
func bufferAddress() int32 { return addressOf(current.buffer) }

// given passes on the buffer, which the host has filled.
func given(address, size int32, take func([]byte) int32) int32 {
	if address != bufferAddress() || int(size) != len(current.buffer) {
		return codeRange
	}
	return take(current.buffer)
}

//go:wasmexport nervix_init
func initialise(address, size int32) int32 { return given(address, size, current.initialise) }

//go:wasmexport nervix_process_batch
func process(address, size int32) int32 { return given(address, size, current.process) }

//go:wasmexport nervix_load_state
func load(address, size int32) int32 { return given(address, size, current.load) }

//go:wasmexport nervix_on_timeout
func timeout(handle int64) int32 { return current.timeout(handle) }

//go:wasmexport nervix_flush
func flush() int32 { return current.flush() }

//go:wasmexport nervix_read_emit
func emit() int32 { return current.emit() }

//go:wasmexport nervix_dump_state
func dump() int32 { return current.dump() }

//go:wasmexport nervix_reset_state
func reset() int32 {
	current.processor = nil
	return 0
}

// reusable is never called. It promises that reset forgets all of a branch, so one instance serves thousands.
//
//go:wasmexport nervix_reusable
func reusable() int32 { return 1 }

//go:wasmexport nervix_global_error_len
func errorLength() int32 { return int32(len(current.reason)) }

//go:wasmexport nervix_global_error_ptr
func errorAddress() int32 { return addressOf(current.reason) }

//go:wasmexport nervix_clear_global_error
func clearError() int32 {
	current.reason = nil
	return 0
}
