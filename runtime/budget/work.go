package budget

// Work ties a computation to its owner: it ends when the owner does, and its scratch memory is charged to the owner.
// One goroutine uses it. The zero Work never ends and charges nobody.
type Work struct {
	// Done is closed when the owner ends.
	Done <-chan struct{}
	// Account may be shared with other Work.
	Account *Account

	steps  int
	warned bool
	held   int
}

const (
	// quantum is the number of steps between two looks at the owner. A step takes about ten nanoseconds.
	quantum = 1 << 22
	// leastCharged keeps ordinary scratch memory away from the shared counters of the budget.
	leastCharged = 1 << 20
)

// Step counts steps and reports whether the computation may go on. It may for one more quantum after its owner's end,
// so that an ordinary batch is always completed.
func (w *Work) Step(steps int) bool {
	w.steps += steps
	return w.steps < quantum || w.look()
}

func (w *Work) look() bool {
	select {
	case <-w.Done:
		if w.warned {
			return false
		}
		w.warned = true
	default:
	}
	w.steps = 0
	return true
}

// Hold tells how much scratch memory the computation has now. It must end with 0.
func (w *Work) Hold(bytes int) {
	if bytes >= leastCharged || w.held > 0 {
		w.charge(bytes)
	}
}

func (w *Work) charge(bytes int) {
	w.Account.Add(int64(bytes - w.held))
	w.held = bytes
}
