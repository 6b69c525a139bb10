package operator

// Mode is a set of ways in which a task behaves during a change of its domain. The zero mode is normal operation.
type Mode uint32

const (
	// Suspended keeps a generator from making rows. A Flush then leaves it idle.
	Suspended Mode = 1 << iota
	// Frozen stops the timers of a processor: no window closes and no correlation ends by time, so what a drain has
	// emptied stays empty. Whatever became due meanwhile happens afterwards.
	Frozen
	// Unblocking lets the rows that wait for materialized state take no room in the queues, so that a drain upstream
	// does not wait for their state.
	Unblocking
	// Retaining is Unblocking, and those rows also stay when their state comes: they would meet a closed gate, and a
	// successor can take them over.
	Retaining
	// Draining fails the rows that would wait for materialized state. With Retaining, those stay that no source awaits.
	Draining
	// Ending cuts the operation of a guest short that takes far more fuel than its earlier ones.
	Ending
	// Abandoning lets a drain fail the rows that wait for a lookup whose system is down.
	Abandoning
	// Diverting makes such a lookup set its rows aside, so that a drain does not wait for them.
	Diverting

	// Paused is a task that does nothing of its own accord.
	Paused = Suspended | Frozen | Retaining
	// Stopping is a task whose domain has begun to end.
	Stopping = Suspended | Unblocking | Ending | Abandoning
	// Emptying has the modes that show a drain which waits for the task.
	Emptying = Unblocking | Retaining | Draining
)
