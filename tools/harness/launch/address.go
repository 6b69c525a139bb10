package launch

import (
	"errors"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"sync"
)

// Addresses are taken in blocks from these ports. The system gives none of them to outgoing connections.
const (
	firstPort, lastPort = 11000, 32000
	blockSize           = 100
)

// storedBlocks are left out, because the stores of tools/test/compat name their ports.
var storedBlocks = []int{25900, 26900}

// owned are the blocks of this process. A process claims a block by holding the UDP port at its start until it ends.
// No other process then takes a port of the block, not even before a server has bound it or between two runs of a server.
var owned struct {
	mu     sync.Mutex
	claims []net.PacketConn
	// last is the port that was looked at last. It is the end of a block, or 0, when a new block is needed.
	last int
}

// FreeAddress returns a free loopback address, which no other call returns in any process while this process lives.
func FreeAddress() (string, error) {
	owned.mu.Lock()
	defer owned.mu.Unlock()
	for range 1000 {
		if owned.last == 0 || owned.last%blockSize == blockSize-1 {
			claimBlock()
			continue
		}
		owned.last++
		listener, err := net.Listen("tcp", loopback(owned.last))
		if err == nil {
			return listener.Addr().String(), listener.Close()
		}
	}
	return "", errors.New("no free port was found")
}

// claimBlock tries one random block.
func claimBlock() {
	first := firstPort + blockSize*rand.IntN((lastPort-firstPort)/blockSize)
	if slices.Contains(storedBlocks, first) {
		return
	}
	claim, err := net.ListenPacket("udp", loopback(first))
	if err == nil {
		owned.claims, owned.last = append(owned.claims, claim), first
	}
}

func loopback(port int) string { return "127.0.0.1:" + strconv.Itoa(port) }
