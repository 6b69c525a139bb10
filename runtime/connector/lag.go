package connector

import (
	"context"
	"sync"
	"time"

	"nervix/generated/message"
	"nervix/runtime/clock"
)

const (
	// LagInterval is the time between two measurements of a lag.
	LagInterval = 2 * time.Second
	// lagLifetime is how long a measurement counts, so that a system that hangs leaves no old figure behind.
	lagLifetime = 10 * time.Second
)

// Lag is what the system has for an ingestor, and no instance of the ingestor has finished. A nil *Lag is an unknown lag.
type Lag struct {
	message.LagReading
	// Partitions divides the amount, in the order of topics and numbers. It is nil for a system without partitions.
	Partitions []PartitionLag
}

// PartitionLag is the lag of one partition. Topic is empty if the source reads a single topic.
type PartitionLag struct {
	Topic     string
	Partition int32
	Records   uint64
}

// LagOf returns a lag without partitions.
func LagOf(amount uint64, unit message.LagUnit) *Lag {
	return &Lag{LagReading: message.LagReading{Unit: unit, Amount: amount}}
}

// ShowLag publishes a measurement, which must not change afterwards.
func (n *Notices) ShowLag(lag *Lag) {
	if n == nil {
		return
	}
	b := n.board.Load()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.lag, b.measured = lag, time.Now()
}

// Lag returns the last measurement, or nil unless that is recent.
func (n *Notices) Lag() *Lag {
	if n == nil {
		return nil
	}
	b := n.board.Load()
	b.mu.Lock()
	defer b.mu.Unlock()
	if time.Since(b.measured) > lagLifetime {
		return nil
	}
	return b.lag
}

// WatchLag publishes the results of measure until stop is called. It measures on its own goroutine, because the lag matters
// most while the source waits for the graph. A failed measurement returns nil, and leaves the report to the reading connection.
func (n *Notices) WatchLag(ctx context.Context, measure func(context.Context) *Lag) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var watcher sync.WaitGroup
	watcher.Go(func() {
		defer n.ShowLag(nil)
		for n != nil && clock.Sleep(ctx, LagInterval) {
			n.ShowLag(measure(ctx))
		}
	})
	return func() {
		cancel()
		watcher.Wait()
	}
}
