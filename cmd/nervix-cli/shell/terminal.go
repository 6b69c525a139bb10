package shell

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/term"
)

// usualPause is longer than the gaps in text that a program sends, and shorter than those between a person's keys.
const usualPause = 40 * time.Millisecond

// Terminal is an Editor on a terminal. From Open to Close the terminal stays raw and is read all the
// time, so that keys mean the same whenever they arrive.
type Terminal struct {
	config   TerminalConfig
	screen   *screen
	keyboard *keyboard
	// signals gets those that end the prompt. They are caught from Open to Close, or they would leave the terminal raw.
	signals chan os.Signal
	// ending is a signal that came while a statement ran.
	ending os.Signal
	// clipboard lasts from one text to the next.
	clipboard string
}

// TerminalConfig says how a Terminal behaves.
type TerminalConfig struct {
	In, Out *os.File
	History *History
	// Prompt and Continuation give the text before the first and further lines.
	Prompt, Continuation func() string
	Ask                  Ask
	// Color colours what is typed.
	Color bool
	// Pause is the silence after a Tab that asks for completion; without it the tab is text. 0 is the usual one.
	Pause time.Duration
}

// Signalled tells that a signal ended the process at the prompt.
type Signalled syscall.Signal

func (s Signalled) Error() string { return fmt.Sprint("ended by signal ", int(s)) }

func signalled(received os.Signal) Signalled {
	number, _ := received.(syscall.Signal)
	return Signalled(number)
}

// NewTerminal leaves the terminal as it is until Open.
func NewTerminal(config TerminalConfig) *Terminal {
	config.Pause = cmp.Or(config.Pause, usualPause)
	return &Terminal{config: config, screen: &screen{in: config.In, out: config.Out}}
}

// Open takes the terminal. Without an error the caller closes it.
func (t *Terminal) Open() (err error) {
	t.screen.mu.Lock()
	defer t.screen.mu.Unlock()
	t.signals = make(chan os.Signal, 4)
	signal.Notify(t.signals, append(endingSignals(), os.Interrupt)...)
	defer func() {
		if err != nil {
			signal.Stop(t.signals)
		}
	}()
	if err := t.screen.take(); err != nil {
		return err
	}
	if t.keyboard, err = openKeyboard(t.config.In, t.screen.suspend); err != nil {
		t.screen.release()
		return err
	}
	// What waits in the terminal was typed ahead of the first prompt.
	t.keyboard.follows(usualPause)
	return nil
}

// Close gives the terminal back as it was.
func (t *Terminal) Close() {
	t.keyboard.close()
	t.screen.mu.Lock()
	defer t.screen.mu.Unlock()
	t.screen.release()
	signal.Stop(t.signals)
}

// endingSignals end the prompt, also while a statement runs. SIGINT then only ends the statement.
func endingSignals() []os.Signal {
	if signal.Ignored(syscall.SIGHUP) {
		return []os.Signal{syscall.SIGTERM}
	}
	return []os.Signal{syscall.SIGTERM, syscall.SIGHUP}
}

// Above returns a writer for whole lines. While a text is being typed they appear above it.
func (t *Terminal) Above(to io.Writer) io.Writer {
	file, isFile := to.(*os.File)
	return above{t.screen, to, isFile && term.IsTerminal(int(file.Fd()))}
}

// Interruptible derives a context that Ctrl-C or a signal ends; a raw terminal sends none for Ctrl-C. Read must not be
// called before the context is cancelled.
func (t *Terminal) Interruptible(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	t.keyboard.onInterrupt(cancel)
	var watcher sync.WaitGroup
	watcher.Go(func() {
		select {
		case received := <-t.signals:
			if cancel(); received != os.Interrupt {
				t.ending = received
			}
		case <-ctx.Done():
		}
	})
	return ctx, func() {
		t.keyboard.onInterrupt(nil)
		cancel()
		watcher.Wait()
	}
}

// Read reads one finished text. Besides the errors of an Editor it returns Signalled.
func (t *Terminal) Read() (string, error) {
	if t.ending != nil {
		return "", signalled(t.ending)
	}
	history := t.config.History.Texts()
	e := &editor{history: history, recalled: len(history), clipboard: t.clipboard}
	t.keyboard.ahead = t.keyboard.waiting()
	err := t.edit(e)
	t.clipboard = e.clipboard
	mark := ""
	if err == ErrInterrupt {
		mark = "^C"
	}
	t.screen.leave(t.view(e), mark)
	if err != nil {
		return "", err
	}
	// The statement counts more than its entry in the history, which stays in memory.
	_, _ = t.config.History.Write(e.String())
	return e.String(), nil
}

// edit applies keys until the text is finished or given up. It draws only when no key waits.
func (t *Terminal) edit(e *editor) error {
	for {
		if t.keyboard.waiting() == 0 {
			t.screen.show(t.view(e))
		}
		k, ahead, err := t.keyboard.next(t.signals)
		switch {
		case err != nil:
			return err
		case k.action == actionInterrupt:
			return ErrInterrupt
		case k.action == actionDeleteOrLeave && len(e.text) == 0:
			return io.EOF
		case k.action == actionClear:
			t.screen.clear()
		case k.action == actionTab:
			t.tab(e, ahead)
		case k.action == actionBackTab && e.choosing():
			e.choose(-1)
		case e.apply(k):
			return nil
		}
	}
}

// tab completes for a person who sees the prompt and waits. Any other tab is text.
func (t *Terminal) tab(e *editor, ahead bool) {
	e.search = nil
	switch {
	case e.choosing():
		e.choose(1)
	case ahead || e.indenting() || t.keyboard.follows(t.config.Pause):
		e.apply(key{actionText, "\t"})
	default:
		e.complete(Complete(e.text, e.cursor, t.config.Ask))
	}
}

func (t *Terminal) view(e *editor) *view {
	v := &view{
		prompt: t.config.Prompt(), continuation: t.config.Continuation(),
		text: visible(e.String()), cursor: e.cursor, color: t.config.Color,
	}
	switch {
	case e.choices != nil:
		v.choices = new(*e.choices)
	case e.search != nil && e.search.failed:
		v.note = "not found: " + e.search.wanted
	case e.search != nil:
		v.note = "search: " + e.search.wanted
	case strings.HasSuffix(v.text, "\n") && !Finished(e.String()):
		v.note = unfinished(e.String())
	}
	if v.color {
		v.text = Highlight([]rune(v.text))
	}
	return v
}
