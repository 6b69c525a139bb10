package guest

import "github.com/tetratelabs/wazero/experimental"

// overhead is what an instance has beside its linear memory: mostly a stack for each function that is called.
const overhead = 128 << 10

// linearMemory lies in a reservation of MAX MEMORY, so it grows without a copy and untouched pages cost nothing.
type linearMemory struct {
	instance *Instance
	reserved []byte
	size     int64
}

// Allocate implements experimental.MemoryAllocator. A module has one memory.
func (m *linearMemory) Allocate(_, _ uint64) experimental.LinearMemory { return m }

// Reallocate refuses to grow beyond the limit. The operation then fails, also if the guest takes no notice.
func (m *linearMemory) Reallocate(size uint64) []byte {
	if size > uint64(len(m.reserved)) {
		m.instance.refused = true
		return nil
	}
	m.instance.program.engine.count(int64(size) - m.size)
	m.size = int64(size)
	return m.reserved[:size]
}

// Free does nothing: Instance.Close frees the memory also of one that never started.
func (m *linearMemory) Free() {}
