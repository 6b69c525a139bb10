package shell

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"sync"

	"golang.org/x/term"
)

const (
	pasteOn  = "\x1b[?2004h"
	pasteOff = "\x1b[?2004l"
)

// screen owns the mode of the terminal and what is drawn on it. It asks the terminal nothing: an answer would
// arrive among the keys. It moves the cursor only within the rows that it drew itself.
type screen struct {
	in, out *os.File
	mu      sync.Mutex
	// cooked is the mode to return to; nil while the terminal has it.
	cooked *term.State
	// view is nil while no prompt is shown; drawn is how it was laid out.
	view  *view
	drawn frame
}

// take switches the terminal to raw keys and marked pastes.
func (s *screen) take() (err error) {
	if s.cooked, err = term.MakeRaw(int(s.in.Fd())); err == nil {
		s.write(pasteOn)
	}
	return err
}

// release gives the terminal its former mode.
func (s *screen) release() {
	if s.cooked != nil {
		s.write(pasteOff)
		_ = term.Restore(int(s.in.Fd()), s.cooked)
		s.cooked = nil
	}
}

// write leaves errors to the keyboard, which ends when the terminal is gone.
func (s *screen) write(text string) { _, _ = s.out.WriteString(text) }

func (s *screen) size() (width, height int) {
	width, height, err := term.GetSize(int(s.out.Fd()))
	if err != nil || width < 1 || height < 1 {
		return 80, 24
	}
	return width, height
}

// erasure gives the codes that remove the view and leave the cursor where it began.
func (s *screen) erasure() string {
	if s.view == nil {
		return ""
	}
	width, _ := s.size()
	return "\r" + moved(s.drawn.above(width), 'A') + "\x1b[J"
}

// drawing gives the codes that draw the view from the cursor on.
func (s *screen) drawing() string {
	if s.view == nil {
		return ""
	}
	s.drawn = s.view.frame(s.size())
	f := s.drawn
	return strings.Join(f.rows, "\r\n") + "\r" + moved(len(f.rows)-1-f.row, 'A') + moved(f.column, 'C')
}

func moved(steps int, direction rune) string {
	if steps == 0 {
		return ""
	}
	return fmt.Sprintf("\x1b[%d%c", steps, direction)
}

// show replaces the view.
func (s *screen) show(v *view) {
	s.mu.Lock()
	defer s.mu.Unlock()
	erasure := s.erasure()
	s.view = v
	s.write(erasure + s.drawing())
}

// leave writes all of a text for good. The terminal wraps it, so that it can be copied as it was typed.
func (s *screen) leave(v *view, mark string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.write(s.erasure() + strings.Join(v.layout(math.MaxInt).rows, "\r\n") + mark + "\r\n")
	s.view = nil
}

func (s *screen) clear() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.write("\x1b[H\x1b[2J" + s.drawing())
}

// suspend gives the terminal to the shell until the process goes on.
func (s *screen) suspend() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.write(s.erasure())
	s.release()
	stopProcess()
	_ = s.take()
	s.write(s.drawing())
}

// above writes whole lines above the view.
type above struct {
	*screen
	to io.Writer
	// terminal tells that the lines reach the terminal, which in raw mode needs carriage returns.
	terminal bool
}

func (a above) Write(lines []byte) (int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.terminal || a.cooked == nil {
		return a.to.Write(lines)
	}
	shown := bytes.ReplaceAll(lines, []byte("\n"), []byte("\r\n"))
	if _, err := io.WriteString(a.to, a.erasure()+string(shown)+a.drawing()); err != nil {
		return 0, err
	}
	return len(lines), nil
}
