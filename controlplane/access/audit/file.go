package audit

import (
	"errors"
	"os"
)

// File appends lines to a path. It opens the path for each line, so that a rotation needs no signal.
type File struct {
	Path string
	// Failed takes a line that could not be written.
	Failed func(line []byte, err error)
}

// Check creates the file, or returns why it cannot be written.
func (f File) Check() error { return f.append(nil) }

// Write implements io.Writer.
func (f File) Write(line []byte) (int, error) {
	if err := f.append(line); err != nil {
		f.Failed(line, err)
		return 0, err
	}
	return len(line), nil
}

func (f File) append(line []byte) error {
	file, err := os.OpenFile(f.Path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	written, err := file.Write(line)
	if err != nil && written > 0 {
		// A full disk must not leave half a line in front of the next one.
		if info, unknown := file.Stat(); unknown == nil {
			_ = file.Truncate(info.Size() - int64(written))
		}
	}
	return errors.Join(err, file.Close())
}
