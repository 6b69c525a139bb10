package shell

import (
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/muesli/cancelreader"
)

// waitingKeys bounds the keys that were read and not used. Further ones wait in the terminal.
const waitingKeys = 16_384

// keyboard is the only reader of the terminal, also while a statement runs.
type keyboard struct {
	// keys is closed at the end of input.
	keys chan key
	// held is a key that follows took too early.
	held *key
	// ahead counts the next keys that were typed before the prompt was there.
	ahead int

	reader        cancelreader.CancelReader
	closed, ended chan struct{}
	mu            sync.Mutex
	// interrupt ends the running statement; nil while there is none.
	interrupt func()
	// interrupts counts the presses of Ctrl-C among the keys that wait.
	interrupts atomic.Int32
}

// openKeyboard starts reading. The function is called for Ctrl-Z, and nothing is read until it returns.
func openKeyboard(in *os.File, suspend func()) (*keyboard, error) {
	reader, err := cancelreader.NewReader(in)
	if err != nil {
		return nil, err
	}
	k := &keyboard{keys: make(chan key, waitingKeys), reader: reader, closed: make(chan struct{}), ended: make(chan struct{})}
	go k.read(suspend)
	return k, nil
}

// read ends with the first error: a terminal that cannot be read is gone.
func (k *keyboard) read(suspend func()) {
	defer close(k.ended)
	defer close(k.keys)
	var d decoder
	buffer := make([]byte, 4096)
	for {
		n, err := k.reader.Read(buffer)
		if err != nil {
			return
		}
		for _, typed := range d.decode(buffer[:n]) {
			switch {
			case typed.action == actionSuspend:
				suspend()
			case typed.action == actionInterrupt && k.interrupted():
			default:
				select {
				case k.keys <- typed:
				case <-k.closed:
					return
				}
			}
		}
	}
}

// interrupted ends the running statement, if there is one. As in a shell, what was typed behind it does not run.
func (k *keyboard) interrupted() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.interrupt == nil {
		k.interrupts.Add(1)
		return false
	}
	// No prompt reads while a statement runs.
	for len(k.keys) > 0 {
		k.taken(<-k.keys)
	}
	k.interrupt()
	return true
}

// onInterrupt begins a statement, or ends it with nil. A Ctrl-C that came between two statements ends the second, or it
// would wait behind all that was typed ahead.
func (k *keyboard) onInterrupt(interrupt func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.interrupt = interrupt
	for interrupt != nil && k.interrupts.Load() > 0 {
		interrupt()
		if _, _, err := k.next(nil); err != nil {
			return
		}
	}
}

// taken notes that a key waits no more.
func (k *keyboard) taken(typed key) key {
	if typed.action == actionInterrupt {
		k.interrupts.Add(-1)
	}
	return typed
}

// waiting is the number of keys that next gives at once.
func (k *keyboard) waiting() int {
	if k.held != nil {
		return len(k.keys) + 1
	}
	return len(k.keys)
}

// follows reports whether another key arrives within a pause.
func (k *keyboard) follows(pause time.Duration) bool {
	if k.waiting() > 0 {
		return true
	}
	timer := time.NewTimer(pause)
	defer timer.Stop()
	select {
	case typed, open := <-k.keys:
		if open {
			k.held = &typed
		}
		return open
	case <-timer.C:
		return k.waiting() > 0
	}
}

// next waits for a key, and reports whether it was typed ahead of the prompt. The error is io.EOF or Signalled.
func (k *keyboard) next(signals <-chan os.Signal) (typed key, ahead bool, err error) {
	ahead, k.ahead = k.ahead > 0, max(k.ahead-1, 0)
	if k.held != nil {
		typed, k.held = *k.held, nil
		return k.taken(typed), ahead, nil
	}
	select {
	case typed, open := <-k.keys:
		if !open {
			return key{}, false, io.EOF
		}
		return k.taken(typed), ahead, nil
	case received := <-signals:
		return key{}, false, signalled(received)
	}
}

// close ends the reading, so that later keys belong to the next program.
func (k *keyboard) close() {
	close(k.closed)
	if k.reader.Cancel() {
		<-k.ended
	}
	_ = k.reader.Close()
}
