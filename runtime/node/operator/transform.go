package operator

import (
	"context"

	"nervix/runtime/program"
)

// Transform is the work of one kind of processor. The task has already applied the predicates of the inputs and the filter.
type Transform interface {
	Hooks
	// Process handles the selected rows and takes over their shares.
	Process(ctx context.Context, r *Rows)
	// SameAs reports whether the transform of a new plan differs only in what Adopt takes over. SameAs runs on another
	// goroutine than the task, so it must not read what Adopt writes.
	SameAs(next Transform) bool
	// Adopt takes over the programs and settings of a transform that SameAs has accepted. That transform never runs.
	Adopt(next Transform)
}

// Sided is a transform whose inputs differ in their schemas.
type Sided interface {
	// Place puts the rows of the numbered input where programs read them. It runs before the predicates and Process.
	Place(input int, frame *program.Frame)
}
