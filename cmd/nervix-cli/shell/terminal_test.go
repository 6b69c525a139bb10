//go:build unix

package shell_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/term"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/cmd/nervix-cli/shell"
	"nervix/controlplane/client"
	"nervix/controlplane/session"
	"nervix/controlplane/session/sessiontest"
	wire "nervix/generated/session"
	"nervix/tools/harness/effort"
)

// patience bounds everything that should happen by itself.
const patience = effort.Patience

// seat is a person at a pseudo-terminal with a shell and a server behind it.
type seat struct {
	t       *testing.T
	keys    func(string)
	printer *output.Printer
	// requests are the statements that reached the server, which answers STOP only after release.
	requests chan string
	release  func()
	// left is closed when the shell has ended.
	left    chan struct{}
	history *shell.History
	mu      sync.Mutex
	shown   string
}

// delayed hands texts on in order, each after the latency.
func delayed(t *testing.T, latency time.Duration, deliver func(string)) func(string) {
	type parcel struct {
		text string
		due  time.Time
	}
	parcels := make(chan parcel, 1<<14)
	var carrier sync.WaitGroup
	carrier.Go(func() {
		for p := range parcels {
			<-time.After(time.Until(p.due))
			deliver(p.text)
		}
	})
	t.Cleanup(func() { close(parcels); carrier.Wait() })
	return func(text string) { parcels <- parcel{text, time.Now().Add(latency)} }
}

func sit(t *testing.T, width uint16, latency, pause time.Duration) *seat {
	outer, inner, err := pty.Open()
	if err != nil {
		t.Skip("this machine has no pseudo-terminals:", err)
	}
	t.Cleanup(func() { _ = outer.Close() })
	require.NoError(t, pty.Setsize(outer, &pty.Winsize{Rows: 24, Cols: width}))
	s := &seat{t: t, requests: make(chan string, 1000), left: make(chan struct{})}
	s.keys = delayed(t, latency, func(text string) { _, _ = outer.WriteString(text) })
	display := delayed(t, latency, func(text string) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.shown += text
		s.keys(strings.Repeat("\x1b[1;1R", strings.Count(text, "\x1b[6n")))
	})
	var watcher sync.WaitGroup
	watcher.Go(func() {
		buffer := make([]byte, 1<<16)
		for n, err := outer.Read(buffer); err == nil; n, err = outer.Read(buffer) {
			display(string(buffer[:n]))
		}
	})
	t.Cleanup(func() { _ = inner.Close(); watcher.Wait() })
	s.serve(inner, pause)
	return s
}

func (s *seat) serve(inner *os.File, pause time.Duration) {
	t := s.t
	released := make(chan struct{})
	s.release = sync.OnceFunc(func() { close(released) })
	server := sessiontest.Start(t, session.DefaultConfig(), &sessiontest.Handler{
		OnExecute: func(_ context.Context, _ *session.Sink, request session.Request) (wire.Result, error) {
			if s.requests <- request.Text; request.Text == "STOP" {
				<-released
			}
			return wire.Result{Lines: []string{"done"}}, nil
		},
	})
	c, err := client.Dial(t.Context(), client.Config{Address: server.Address, User: "alice", Password: sessiontest.Password})
	require.NoError(t, err)
	s.history, _ = shell.OpenHistory("")
	terminal := shell.NewTerminal(shell.TerminalConfig{
		In: inner, Out: inner, History: s.history, Color: true, Pause: pause,
		Prompt: func() string { return shell.Prompt("", "") }, Continuation: func() string { return shell.Continuation("", "") },
		Ask: func(string, int) (*wire.Completions, error) { return nil, io.EOF },
	})
	s.printer = output.New(terminal.Above(inner), terminal.Above(inner), output.Options{})
	talk := runner.New(c, s.printer, 0)
	before, err := term.GetState(int(inner.Fd()))
	require.NoError(t, err)
	require.NoError(t, terminal.Open())
	go func() {
		defer close(s.left)
		assert.NoError(t, (&shell.Shell{Editor: terminal, Conversation: talk, Printer: s.printer, Interruptible: terminal.Interruptible}).Run(context.Background()))
		terminal.Close()
		after, _ := term.GetState(int(inner.Fd()))
		assert.Equal(t, before, after, "the terminal has its mode back")
	}()
	t.Cleanup(func() {
		s.release()
		for keys := time.Tick(time.Second); !s.gone(); {
			s.keys("\x03\x04")
			select {
			case <-s.left:
			case <-keys:
			}
		}
		talk.Close()
		c.Close(context.Background())
	})
}

func (s *seat) gone() bool {
	select {
	case <-s.left:
		return true
	default:
		return false
	}
}

func (s *seat) ran(want ...string) {
	s.t.Helper()
	for _, text := range want {
		select {
		case got := <-s.requests:
			require.Equal(s.t, text, got)
		case <-time.After(patience):
			s.t.Fatalf("%q did not run; the screen shows:\n%s", text, s.screen())
		}
	}
}

// sees waits until the screen ends with a text.
func (s *seat) sees(want string) {
	s.t.Helper()
	require.EventuallyWithT(s.t, func(t *assert.CollectT) {
		screen := s.screen()
		assert.Equal(t, want, screen[max(0, len(screen)-len(want)):])
	}, patience, 10*time.Millisecond)
}

var code = regexp.MustCompile(`(?s)\x1b\[([?\d;]*)(.)|.`)

// screen plays what was written on a screen without edges. A bar marks the cursor.
func (s *seat) screen() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	rows, row, column := [][]rune{nil}, 0, 0
	for _, part := range code.FindAllStringSubmatch(s.shown, -1) {
		steps, _ := strconv.Atoi(part[1])
		switch {
		case part[2] == "A":
			row -= steps
		case part[2] == "C":
			column += steps
		case part[2] == "J":
			rows = append(rows[:row], rows[row][:column])
		case part[2] != "":
		case part[0] == "\r":
			column = 0
		case part[0] == "\n":
			if row++; row == len(rows) {
				rows = append(rows, nil)
			}
		default:
			rows[row] = append([]rune(fmt.Sprintf("%-*.*s", column, column, string(rows[row]))), []rune(part[0])...)
			column++
		}
	}
	lines := make([]string, len(rows))
	for i, r := range rows {
		if lines[i] = string(r); i == row {
			lines[i] = fmt.Sprintf("%-*.*s|%s", column, column, lines[i], string(r[min(column, len(r)):]))
		}
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return strings.Join(lines, "\n")
}

// The pause is long, because a loaded machine may hold back the key behind a tab for any time.
func TestNoLineIsDamagedThroughLatency(t *testing.T) {
	t.Parallel()
	s := sit(t, 80, 150*time.Millisecond, patience)
	var want []string
	for i := range 100 {
		want = append(want, fmt.Sprintf("DROP%sRELAY r%d", []string{" ", "\t"}[i%2], i))
	}
	strokes := time.NewTicker(5 * time.Millisecond)
	defer strokes.Stop()
	for _, r := range strings.Join(want, ";\r") + ";\r" {
		<-strokes.C
		s.keys(string(r))
	}
	s.ran(want...)
	s.sees("nervix> DROP RELAY r98;\ndone\nnervix> DROP    RELAY r99;\ndone\nnervix> |")
	require.NotContains(t, s.screen(), "unfinished")
}

func TestKeysWaitWhileAStatementRuns(t *testing.T) {
	t.Parallel()
	s := sit(t, 80, 0, patience)
	s.keys("STOP;\r")
	s.ran("STOP")
	long := "DROP" + strings.Repeat(" ", 10_000) + "RELAY a"
	s.keys(long + ";\rDROP\tRELAY\r\n\tb;\r\n\x1b[200~DROP\tRELAY c;\rSTART;\r\x1b[201~\r")
	s.release()
	s.ran(long, "DROP\tRELAY\n\tb", "DROP\tRELAY c", "START")
}

func TestAPasteWaitsForEnter(t *testing.T) {
	t.Parallel()
	s := sit(t, 80, 0, 0)
	s.keys("\x1b[200~START;\rDR\t\x1b[201~")
	s.sees("nervix> START;\n     -> DR  |")
	require.Empty(t, s.requests)
	s.keys("\x15\x1b[200~\\q\r\x1b[201~\r")
	s.ran("START")
	require.Eventually(t, s.gone, patience, time.Millisecond)
	require.Equal(t, []string{"START;\n\\q"}, s.history.Texts())
}

func TestCtrlCStopsWaitingAndDropsWhatWasTypedAhead(t *testing.T) {
	t.Parallel()
	s := sit(t, 80, 0, 0)
	s.keys("junk\x03STOP;\r")
	s.ran("STOP")
	s.sees("nervix> junk^C\nnervix> STOP;\n|")
	s.keys("DROP RELAY a;\r\x03")
	s.sees("\nnervix> |")
	s.release()
	s.keys("START;\r")
	s.ran("START")
}

func TestTabShowsChoicesAndGoesThroughThem(t *testing.T) {
	t.Parallel()
	s := sit(t, 80, 0, 0)
	s.sees("nervix> |")
	s.keys("s")
	s.sees("nervix> s|")
	s.keys("t\t")
	s.sees("nervix> st|\nSTART\nSTOP")
	s.keys("\t\t")
	s.sees("nervix> stop|\nSTART\nSTOP")
	s.keys("\x15cre\t")
	s.sees("nervix> create |")
}

func TestUnfinishedStatementsAreMarkedOnANarrowTerminal(t *testing.T) {
	t.Parallel()
	s := sit(t, 21, 0, 0)
	s.keys("CREATE RELAY orders\r")
	s.sees("nervix> CREATE RELAY\n orders\n     -> |\nunfinished: ; runs …")
	s.keys("SCHEMA\x02")
	s.sees("     -> SCHEM|A")
	s.printer.Remark("a notice")
	s.sees("a notice\nnervix> CREATE RELAY\n orders\n     -> SCHEM|A")
	require.Equal(t, 1, strings.Count(s.screen(), "CREATE"))
	s.keys("\x05\r\\q\r")
	require.Eventually(t, s.gone, patience, time.Millisecond)
	require.Empty(t, s.requests)
}

// opened returns a terminal without a shell, and the side on which a person types.
func opened(t *testing.T) (*shell.Terminal, *os.File) {
	outer, inner, err := pty.Open()
	if err != nil {
		t.Skip("this machine has no pseudo-terminals:", err)
	}
	history, _ := shell.OpenHistory("")
	prompt := func() string { return "> " }
	terminal := shell.NewTerminal(shell.TerminalConfig{In: inner, Out: inner, History: history, Prompt: prompt, Continuation: prompt})
	require.NoError(t, terminal.Open())
	t.Cleanup(func() { terminal.Close(); _, _ = inner.Close(), outer.Close() })
	return terminal, outer
}

func awaitEnd(t *testing.T, ctx context.Context) {
	t.Helper()
	select {
	case <-ctx.Done():
	case <-time.After(patience):
		t.Fatal("the statement goes on")
	}
}

func TestCtrlCCountsAlsoBeforeTheStatementHasBegun(t *testing.T) {
	t.Parallel()
	terminal, keys := opened(t)
	_, err := keys.WriteString("STOP;\rDROP RELAY a;\r\x03START;\r")
	require.NoError(t, err)
	text, err := terminal.Read()
	require.NoError(t, err)
	require.Equal(t, "STOP;", text)
	ctx, stop := terminal.Interruptible(t.Context())
	awaitEnd(t, ctx)
	stop()
	text, err = terminal.Read()
	require.NoError(t, err)
	require.Equal(t, "START;", text)
}

// The test is not parallel, because every open terminal of the process gets the signals.
func TestASignalEndsThePromptWheneverItComes(t *testing.T) {
	for _, running := range []bool{false, true} {
		t.Run(fmt.Sprint("a statement runs: ", running), func(t *testing.T) {
			terminal, _ := opened(t)
			require.NoError(t, syscall.Kill(os.Getpid(), syscall.SIGTERM))
			if running {
				ctx, stop := terminal.Interruptible(t.Context())
				awaitEnd(t, ctx)
				stop()
			}
			_, err := terminal.Read()
			require.Equal(t, shell.Signalled(syscall.SIGTERM), err)
		})
	}
}
