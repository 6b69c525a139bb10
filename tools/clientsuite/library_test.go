package clientsuite

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// library is the process of a driver.
type library struct {
	name      string
	websocket bool
	command   []string

	input   io.Writer
	calls   sync.Map // of chan answer, by name
	unnamed atomic.Int64
	ended   chan struct{}

	// These belong to the present case.
	domain string
	load   *load
}

// answer is a line of a driver without its name.
type answer string

func failed(err error) answer {
	if err != nil {
		return answer("error -- " + err.Error())
	}
	return "ok"
}

// result returns the words behind ok, and whether it is that.
func (a answer) result() ([]string, bool) {
	rest, ok := strings.CutPrefix(string(a), "ok")
	return strings.Fields(rest), ok
}

// meets tells whether it is what a step expects.
func (a answer) meets(expected []string) bool {
	if result, ok := a.result(); ok {
		return len(expected) == 0 || slices.Equal(result, expected)
	}
	words, _, _ := strings.Cut(string(a), "--")
	return len(expected) > 0 && !slices.ContainsFunc(expected, func(word string) bool { return !slices.Contains(strings.Fields(words), word) })
}

func (l *library) start(t *testing.T, environment []string) {
	process := exec.CommandContext(t.Context(), l.command[0], l.command[1:]...)
	process.Env, process.Stderr = append(os.Environ(), environment...), t.Output()
	input, err := process.StdinPipe()
	require.NoError(t, err)
	output, err := process.StdoutPipe()
	require.NoError(t, err)
	process.Cancel, process.WaitDelay = input.Close, 20*time.Second
	require.NoError(t, process.Start())
	l.input, l.ended = input, make(chan struct{})
	go func() {
		defer close(l.ended)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			name, text, _ := strings.Cut(lines.Text(), " ")
			if call, is := l.calls.LoadAndDelete(name); is {
				call.(chan answer) <- answer(strings.TrimSpace(text))
			}
		}
	}()
	t.Cleanup(func() {
		assert.ErrorIs(t, process.Wait(), context.Canceled, "%s must end with its input", l.name)
	})
}

// call has the driver take a step. It returns the name, which it chooses if there is none.
func (l *library) call(ctx context.Context, name string, words ...string) (string, answer) {
	if name == "" {
		name = fmt.Sprint(l.unnamed.Add(1))
	}
	answered := make(chan answer, 1)
	l.calls.Store(name, answered)
	if _, err := fmt.Fprintln(l.input, name, strings.Join(words, " ")); err != nil {
		return name, answer("lost -- " + err.Error())
	}
	select {
	case a := <-answered:
		return name, a
	case <-l.ended:
		return name, "lost -- the driver has ended"
	case <-ctx.Done():
		return name, "lost -- no answer in time"
	}
}

func (l *library) ask(ctx context.Context, words ...string) answer {
	_, a := l.call(ctx, "", words...)
	return a
}
