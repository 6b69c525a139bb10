package pushed

import (
	"slices"
	"sync"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// OpenLimit bounds the messages that one instance has fetched and not acknowledged. MQTT and AMQP count no further.
const OpenLimit = 1<<16 - 1

// Loans are the messages that an instance has fetched from a system which wants each one acknowledged by a receipt.
// They outlast a connection, so a record that is in the graph is not admitted again when the system repeats it.
// One goroutine lends, and the same or another collects; Loans implements Acknowledger for any other.
type Loans[Receipt any] struct {
	// Settled wakes the lender when there is something to collect, or more room.
	Settled chan struct{}
	most    int

	mu        sync.Mutex
	open      []Receipt
	offsets   []int64 // of the open ones, in a Stream; 0 without a log
	collected uint64  // how many came before open
	settled   uint64
	passed    uint64 // how many of the first take no room, because the window has grown by them
	void      uint64 // how many of the first have no receipt any more
}

// NewLoans returns loans with room for two groups: one is fetched while the other is in the graph.
func NewLoans[Receipt any](delivery revision.Delivery) *Loans[Receipt] {
	return &Loans[Receipt]{Settled: make(chan struct{}, 1), most: MostLoans(delivery)}
}

// MostLoans returns the room of new loans.
func MostLoans(delivery revision.Delivery) int {
	group, _ := connector.GroupBounds(delivery)
	return min(2*group, OpenLimit)
}

// Room returns how many more may be lent.
func (l *Loans[Receipt]) Room() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return min(l.most+int(max(l.passed, l.collected)-l.collected), OpenLimit) - len(l.open)
}

// pass makes room for as many more as there are up to a number.
func (l *Loans[Receipt]) pass(number uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.passed = max(l.passed, number)
	wake(l.Settled)
}

// Unsettled returns how many have not succeeded yet.
func (l *Loans[Receipt]) Unsettled() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.open) - int(l.settled-l.collected)
}

// lowest lowers an offset to those of the messages that have not succeeded yet.
func (l *Loans[Receipt]) lowest(offset int64) int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, open := range l.offsets[max(l.settled, l.void)-l.collected:] {
		if open > 0 {
			offset = min(offset, open)
		}
	}
	return offset
}

// Lend notes a receipt, and returns the message as it is to be put into the inbox.
func (l *Loans[Receipt]) Lend(receipt Receipt, message Message) Message {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open, l.offsets = append(l.open, receipt), append(l.offsets, 0)
	if message.Log != nil {
		l.offsets[len(l.offsets)-1] = message.Offset
	}
	message.From, message.Number, message.Kept = l, l.collected+uint64(len(l.open)), true
	return message
}

// Acknowledge implements Acknowledger.
func (l *Loans[Receipt]) Acknowledge(number uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.settled = max(l.settled, number)
	wake(l.Settled)
}

// Void withdraws the receipts of all that is lent, because what has given them is gone. In a successor that counts anew
// they would acknowledge other messages. Any goroutine may call it.
func (l *Loans[Receipt]) Void() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.void = l.collected + uint64(len(l.open))
}

// valid returns those of the first open receipts that are not void.
func (l *Loans[Receipt]) valid(count int) []Receipt {
	return l.open[min(int(max(l.void, l.collected)-l.collected), count):count]
}

// Collect gives the receipts of what has succeeded to confirm, if there are any. After an error it gives them again.
func (l *Loans[Receipt]) Collect(confirm func([]Receipt) error) error {
	l.mu.Lock()
	count := int(l.settled - l.collected)
	done := l.valid(count)
	l.mu.Unlock()
	if count == 0 {
		return nil
	}
	if len(done) > 0 {
		if err := confirm(done); err != nil {
			return err
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open, l.offsets, l.collected = slices.Delete(l.open, 0, count), slices.Delete(l.offsets, 0, count), l.collected+uint64(count)
	return nil
}

// Open returns the receipts that are neither collected nor void, oldest first. The list lasts until the next Collect.
func (l *Loans[Receipt]) Open() []Receipt {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.valid(len(l.open))
}
