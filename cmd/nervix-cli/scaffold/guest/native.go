//go:build !wasip1

package guest

import "time"

// Outside WebAssembly there is no host. These let the rest of a guest's code compile there, for go vet and its own tests.

func domainTime() int64        { return time.Now().UnixNano() }
func timeoutAfter(int64) int64 { return -1 }
func requestReset() int32      { return 0 }

var _ = []any{
	codeRange, (*instance).initialise, (*instance).process, (*instance).timeout, (*instance).flush, (*instance).emit, (*instance).dump, (*instance).load,
}
