package file

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"time"

	"nervix/generated/failure"
)

const (
	// PieceBytes is how much text is decoded together, and PieceRecords bounds the records of a piece that is no run of lines.
	PieceBytes, PieceRecords = 256 << 10, 4096
	// MaximumRecord bounds the bytes of one record.
	MaximumRecord = 64 << 20
	// SniffedLines are looked at for the format: a title may stand before the first record.
	SniffedLines = 10

	// A pipe is idle when it has been silent this long. Its records then go on, although their piece is not full.
	// The first lines decide on format and schema, and are waited for longer.
	Patience, FirstPatience = 50 * time.Millisecond, time.Second
)

// Stream reads a file from its start, and holds the bytes that are not done with.
type Stream struct {
	// Name is that of messages.
	Name string
	From io.Reader
	// Silent follows each read of some bytes, and tells whether no more come within a time; nil if they always do.
	Silent func(got int, patience time.Duration) bool

	// Text is read and not done with. It lies in buffer.
	Text, buffer []byte
	Ended, Idle  bool
	// Passed counts the lines before Text.
	Passed int
}

// Fill reads until the text has a size, the input ends, or a pipe that has given something is silent.
func (s *Stream) Fill(size int, patience time.Duration) error {
	if cap(s.Text) < size {
		if cap(s.buffer) < size {
			s.buffer = make([]byte, max(size, 2*cap(s.buffer)))
		}
		s.Text = append(s.buffer[:0], s.Text...)
	}
	for s.Idle = false; len(s.Text) < size && !s.Ended && !s.Idle; {
		n, err := s.From.Read(s.Text[len(s.Text):size])
		s.Text, s.Ended = s.Text[:len(s.Text)+n], errors.Is(err, io.EOF)
		if err != nil && !s.Ended {
			return s.Failed(err)
		}
		s.Idle = s.Silent != nil && s.Silent(n, patience)
	}
	return nil
}

// More reads on because the text holds no whole record. It doubles a long text, so that searching it again costs linear time.
func (s *Stream) More(patience time.Duration) error {
	if len(s.Text) > MaximumRecord {
		return s.Unusable(fmt.Sprintf("the record behind line %d has more than %d MiB", s.Passed, MaximumRecord>>20))
	}
	return s.Fill(max(PieceBytes, min(2*len(s.Text), MaximumRecord+PieceBytes)), patience)
}

// Rest returns all bytes that are not done with.
func (s *Stream) Rest() io.Reader {
	return io.MultiReader(bytes.NewReader(slices.Clone(s.Text)), s.From)
}

// Failed returns the failure for an error of reading.
func (s *Stream) Failed(err error) error {
	var typed failure.Failure
	if err == nil || err == io.EOF || errors.Is(err, context.Canceled) || errors.As(err, &typed) {
		return err
	}
	if path, is := errors.AsType[*fs.PathError](err); is {
		err = path.Err
	} else if errors.Is(err, io.ErrUnexpectedEOF) {
		err = errors.New("it is cut short")
	}
	return (&failure.ReadFailed{Path: s.Name}).WithCause(failure.Safe(err))
}

// Unusable returns the failure of a file that cannot be read for a reason.
func (s *Stream) Unusable(reason string) error {
	return &failure.UnusableFile{Path: s.Name, Reason: reason}
}

// FirstLine returns the first line without its end of any system, and its size with it; 0 when it may go on.
func FirstLine(text []byte, ended bool) (line []byte, size int) {
	const stride = 512 // so that the search for an end that a file does not use stays short
	for at := 0; at < len(text); at += stride {
		part := text[at:min(at+stride, len(text))]
		end := bytes.IndexByte(part, '\n')
		if end >= 0 {
			part = part[:end]
		}
		if earlier := bytes.IndexByte(part, '\r'); earlier >= 0 {
			end = earlier
		}
		switch rest := text[at+max(end, 0):]; {
		case end < 0:
		case string(rest) == "\r" && !ended:
			return nil, 0
		case bytes.HasPrefix(rest, []byte("\r\n")):
			return text[:at+end], at + end + 2
		default:
			return text[:at+end], at + end + 1
		}
	}
	if !ended {
		return nil, 0
	}
	return text, len(text)
}
