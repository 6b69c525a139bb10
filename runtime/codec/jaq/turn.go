package jaq

import (
	"context"

	"golang.org/x/sync/semaphore"

	"nervix/generated/failure"
	"nervix/runtime/codec/document"
)

const (
	// largeTree is the weight from which the tree of a record takes turns with others.
	largeTree = 8 << 20
	// sharedTrees bounds the weight of the large trees that exist at one time. A heavier tree is alone.
	sharedTrees = 256 << 20
)

// trees belongs to the process, as its memory does. A holder only computes, so every turn ends.
var trees = semaphore.NewWeighted(sharedTrees)

// appendLarge decodes a record with a large tree in its turn, and charges the owner with the tree.
func (d *Decoder) appendLarge(payload []byte, weight int) error {
	if weight > document.MaximumWeight(len(payload)) {
		return document.TooHeavy(len(payload))
	}
	work, share := &d.Swelling().Work, int64(min(weight, sharedTrees))
	if trees.Acquire(owner{context.Background(), work.Done}, share) != nil {
		return &failure.ExecutionStopped{}
	}
	defer trees.Release(share)
	weight += len(payload)
	work.Hold(weight)
	defer work.Hold(0)
	return d.append(payload, weight)
}

// owner is a context that ends with the owner of a budget.Work.
type owner struct {
	context.Context
	done <-chan struct{}
}

func (o owner) Done() <-chan struct{} { return o.done }

func (o owner) Err() error {
	select {
	case <-o.done:
		return context.Canceled
	default:
		return nil
	}
}
