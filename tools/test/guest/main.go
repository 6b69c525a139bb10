// Command guest is the WASM guest of the scenarios. The field op of each row tells what it does with that row.
//
// Its input has the fields op STRING and n I64. Its route to the relay out has sum I64 too.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"nervix/cmd/nervix-cli/scaffold/guest"
)

// state saves nothing while it is empty.
type state struct {
	Sum             int64
	Held, Lingering []guest.Row // lingering rows are acknowledged without an output
	Stubborn        bool
	Poisoned        bool
}

var ballast [][]byte

func init() {
	guest.Register(func(b guest.Branch) *state {
		// The start of this one branch takes several hundred million of fuel.
		if b.Key == `{"tenant":"costly"}` {
			for range 30_000_000 {
			}
		}
		return new(state)
	})
}

func main() {}

func (s *state) Process(in *guest.Batch, out *guest.Output) error {
	op, n := in.String("op"), in.Int64("n")
	for row := range in.Len() {
		own := in.Row(row)
		switch op.At(row) {
		case "add":
			s.Sum += n.At(row)
			s.emit(out, own)
		case "even":
			if n.At(row)%2 == 0 {
				s.emit(out, own)
			}
		case "second":
			if s.Sum++; s.Sum%2 == 0 {
				s.emit(out, own)
			}
		case "twice":
			s.emit(out, own)
			s.emit(out, own)
		case "both":
			s.emit(out, own)
			out.Route("other").Emit(own)
		case "blank":
			out.Route("out").Emit(own)
		case "timer":
			out.After(time.Duration(n.At(row)) * time.Millisecond)
			s.Held = append(s.Held, in.Hold(row))
		case "linger":
			out.After(time.Duration(n.At(row)) * time.Millisecond)
			s.Lingering = append(s.Lingering, in.Hold(row))
		case "keep":
			s.Stubborn = true
			fallthrough
		case "hold":
			s.Held = append(s.Held, in.Hold(row))
		case "release":
			s.Stubborn = false
			s.release(out)
			s.emit(out, own)
		case "poison":
			s.Poisoned = true
		case "reset":
			out.Reset()
		default:
			if err := misbehave(op.At(row), own, n.At(row), out); err != nil {
				return err
			}
		}
	}
	return nil
}

func misbehave(op string, row guest.Row, n int64, out *guest.Output) error {
	switch op {
	case "refuse":
		out.Fail(row, fmt.Sprint("no good: ", n))
	case "retry":
		out.Retry(row, "not now")
	case "error":
		return errors.New("out of order")
	case "panic":
		panic("at its wits' end")
	case "spin":
		for count := uint64(1); count != 0; count++ {
		}
	case "grow":
		for {
			ballast = append(ballast, make([]byte, 1<<20))
		}
	case "forge":
		out.Acknowledge(row + 1000)
	case "escape":
		_, file := os.ReadFile("/guest.wasm")
		_, listed := os.ReadDir(".")
		time.Sleep(time.Hour)
		out.Fail(row, fmt.Sprint("refused: ", file != nil, listed != nil, len(os.Environ()), time.Now().Equal(out.Now())))
	}
	return nil
}

func (s *state) emit(out *guest.Output, row guest.Row) {
	to := out.Route("out")
	to.Emit(row)
	to.Int64("sum").Append(s.Sum)
}

func (s *state) release(out *guest.Output) {
	for _, row := range s.Held {
		s.emit(out, row)
	}
	for _, row := range s.Lingering {
		out.Acknowledge(row)
	}
	s.Held, s.Lingering = nil, nil
}

func (s *state) Timeout(_ guest.Timer, out *guest.Output) error {
	s.release(out)
	return nil
}

func (s *state) Flush(out *guest.Output) error {
	if !s.Stubborn {
		s.release(out)
	}
	return nil
}

func (s *state) Save() ([]byte, error) {
	if s.Sum == 0 && s.Held == nil && s.Lingering == nil && !s.Poisoned {
		return nil, nil
	}
	return json.Marshal(s)
}

func (s *state) Load(save []byte) error {
	if err := json.Unmarshal(save, s); err != nil || !s.Poisoned {
		return err
	}
	return errors.New("poisoned")
}
