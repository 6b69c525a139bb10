package launch

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

// The ports from which addresses are taken. The system gives none of them to outgoing connections.
const (
	firstPort = 20000
	ports     = 12000
	// firstLastingPort begins the ports below those.
	firstLastingPort = 11000
	// storedPorts begins a hundred that are left out, because the stores of tools/test/compat name them.
	storedPorts = 25900
)

// given are the ports that this process has handed out, so that one stays free while no server
// listens on it, such as between two runs of a server.
var given = struct {
	mu    sync.Mutex
	ports map[int]bool
}{ports: map[int]bool{}}

// FreeAddress finds a loopback address that is free now and that the process gets only once.
func FreeAddress() (string, error) { return freeAddress(firstPort, ports) }

// LastingAddress is like FreeAddress, for a server that is away for seconds while others dial it. The
// many single servers of other test processes never take such a port meanwhile.
func LastingAddress() (string, error) {
	return freeAddress(firstLastingPort, firstPort-firstLastingPort)
}

func freeAddress(first, count int) (string, error) {
	given.mu.Lock()
	defer given.mu.Unlock()
	for range 1000 {
		port := first + rand.IntN(count)
		if given.ports[port] || port/100 == storedPorts/100 {
			continue
		}
		listener, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(port))
		if err == nil {
			given.ports[port] = true
			return listener.Addr().String(), listener.Close()
		}
	}
	return "", errors.New("no free port was found")
}
