package session

import (
	"nervix/generated/failure"
	wire "nervix/generated/session"
	"nervix/runtime/columnar/arrowipc"
)

// frameOverhead bounds what a rows frame needs beside its Arrow bytes and branch keys, and
// runOverhead what one branch run needs beside its key.
const (
	frameOverhead = 8 << 10
	runOverhead   = 32
	// runsPerFrame keeps a frame below the table limit of its receiver.
	runsPerFrame = 1 << 16
)

// rowFrame is a frame with the number of its rows.
type rowFrame struct {
	*wire.SubscriptionRows
	rows uint64
}

// rowFrames encodes rows as frames of at most the given size, splitting the record as often as
// needed. A single row that does not fit is FrameTooLarge.
func rowFrames(rows Rows, limit int) ([]rowFrame, error) {
	count := rows.Record.NumRows()
	if count == 0 {
		return nil, nil
	}
	data, err := arrowipc.Encode(rows.Record)
	if err != nil {
		return nil, err
	}
	size := frameOverhead + len(data)
	for _, run := range rows.Branches {
		size += len(run.Key) + runOverhead
	}
	if size <= limit && len(rows.Branches) <= runsPerFrame {
		return []rowFrame{{&wire.SubscriptionRows{Arrow: data, Branches: rows.Branches}, uint64(count)}}, nil
	}
	if count == 1 {
		return nil, &failure.FrameTooLarge{Size: uint64(size), Limit: uint64(limit)}
	}
	half := count / 2
	front, back := splitRuns(rows.Branches, uint32(half))
	first, err := rowFrames(Rows{rows.Record.NewSlice(0, half), front}, limit)
	if err != nil {
		return nil, err
	}
	second, err := rowFrames(Rows{rows.Record.NewSlice(half, count), back}, limit)
	return append(first, second...), err
}

// splitRuns divides branch runs after a number of rows.
func splitRuns(runs []wire.BranchRun, rows uint32) (front, back []wire.BranchRun) {
	for i, run := range runs {
		if run.Rows < rows {
			rows -= run.Rows
			continue
		}
		front = append(front, runs[:i]...)
		front = append(front, wire.BranchRun{Key: run.Key, Rows: rows})
		if run.Rows > rows {
			back = append(back, wire.BranchRun{Key: run.Key, Rows: run.Rows - rows})
		}
		return front, append(back, runs[i+1:]...)
	}
	return runs, nil
}
