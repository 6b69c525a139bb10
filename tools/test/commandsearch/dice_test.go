package commandsearch

import (
	"math/rand/v2"
	"sync"
	"time"
)

// dice are safe for concurrent use, because the node draws its faults on its own goroutines.
type dice struct {
	mu     sync.Mutex
	source *rand.Rand
}

func newDice(seed uint64) *dice { return &dice{source: rand.New(rand.NewPCG(seed, 0))} }

// fork returns dice whose throws do not depend on further throws of d.
func (d *dice) fork() *dice { return newDice(uint64(d.below(1 << 30))) }

func (d *dice) below(n int) int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.source.IntN(n)
}

// oneIn is never true for 0.
func (d *dice) oneIn(n int) bool { return n > 0 && d.below(n) == 0 }

// upTo returns whole milliseconds, so that events often meet in one instant.
func (d *dice) upTo(most time.Duration) time.Duration {
	return time.Duration(d.below(int(most.Milliseconds())+1)) * time.Millisecond
}

func pick[T any](d *dice, from ...T) T { return from[d.below(len(from))] }
