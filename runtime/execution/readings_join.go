package execution

import (
	"cmp"
	"math"
	"slices"

	"nervix/generated/message"
	"nervix/runtime/node"
	"nervix/runtime/node/operator"
	"nervix/runtime/partition"
	"nervix/runtime/watermark"
)

// joinOf reads one partition of a join; nil for any other step.
func joinOf(task *node.Task) *message.JoinReading {
	s, is := task.Standing()
	if !is {
		return nil
	}
	timeOf := func(side int) *int64 {
		if s.Times[side] == watermark.None || s.Times[side] == math.MaxInt64 {
			return nil
		}
		return &s.Times[side]
	}
	r := &message.JoinReading{
		Missing: uint64(s.Missing), Late: uint64(s.Late), Waiting: uint64(s.Waiting), Keys: uint64(s.Keys), BufferRows: uint64(s.BufferRows),
		BufferBytes: uint64(s.BufferBytes), Limit: uint64(s.Limit), LeftTime: timeOf(operator.Left), RightTime: timeOf(operator.Right), Lookup: s.Lookup,
	}
	if s.WaitsFor != "" {
		r.WaitsFor = []string{partition.Declared(s.WaitsFor)}
	}
	return r
}

// addJoins returns the sum of two readings, either of which may be nil, and changes neither.
func addJoins(a, b *message.JoinReading) *message.JoinReading {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	return &message.JoinReading{
		Missing: a.Missing + b.Missing, Late: a.Late + b.Late, Waiting: a.Waiting + b.Waiting, Keys: a.Keys + b.Keys,
		BufferRows: a.BufferRows + b.BufferRows, BufferBytes: a.BufferBytes + b.BufferBytes, Limit: a.Limit + b.Limit,
		LeftTime: earlier(a.LeftTime, b.LeftTime), RightTime: earlier(a.RightTime, b.RightTime), WaitsFor: union(a.WaitsFor, b.WaitsFor),
		Lookup: addLookups(a.Lookup, b.Lookup),
	}
}

func addLookups(a, b *message.LookupReading) *message.LookupReading {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	return &message.LookupReading{Asked: a.Asked + b.Asked, Hits: a.Hits + b.Hits, CacheKeys: a.CacheKeys + b.CacheKeys, CacheBytes: a.CacheBytes + b.CacheBytes}
}

// earlier passes over a time that is nil.
func earlier(a, b *int64) *int64 {
	if a == nil || b != nil && *b < *a {
		return b
	}
	return a
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}
