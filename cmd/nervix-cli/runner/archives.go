package runner

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"nervix/controlplane/archive"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Backup runs the statement. Its file is whole or untouched afterwards.
func Backup(ctx context.Context, c *client.Client, s *statement.Backup) (*client.Result, error) {
	unwritten := func(err error) error { return new(failure.ArchiveNotWritten{Path: s.Path}).WithCause(err) }
	// The rename would put a file in the place of a device or a pipe.
	if info, err := os.Stat(s.Path); err == nil && !info.Mode().IsRegular() {
		return nil, unwritten(errors.New("it is no regular file"))
	}
	// Likewise in the place of a link, whose target would keep an older archive.
	path := s.Path
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	file, err := os.CreateTemp(filepath.Dir(path), ".nervix-backup-")
	if err != nil {
		return nil, unwritten(err)
	}
	defer os.Remove(file.Name())
	defer file.Close()
	result, err := BackupTo(ctx, c, s, file)
	if err != nil || result.Err() != nil {
		return result, err
	}
	if err := spare(s.Path, result); err != nil {
		return nil, err
	}
	if err = errors.Join(file.Sync(), file.Close()); err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		return nil, unwritten(err)
	}
	if directory, err := os.Open(filepath.Dir(path)); err == nil {
		_ = directory.Sync() // Not every system syncs a directory.
		_ = directory.Close()
	}
	result.Lines[0] += "; archive written to '" + s.Path + "'"
	return result, nil
}

// spare refuses to replace an archive that has domains by a backup without any, which most likely comes from the wrong cluster.
func spare(path string, backup *client.Result) error {
	var report struct{ Domains []struct{} }
	if json.Unmarshal([]byte(backup.Document), &report) != nil || len(report.Domains) > 0 {
		return nil
	}
	file, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer file.Close()
	if former, err := archive.Read(file); err == nil && len(former.Domains) > 0 {
		return &failure.EmptyBackup{Path: path, Domains: uint64(len(former.Domains))}
	}
	return nil
}

// BackupTo runs the statement, and writes the archive to a stream.
func BackupTo(ctx context.Context, c *client.Client, s *statement.Backup, to io.Writer) (*client.Result, error) {
	result, err := c.Backup(ctx, grammar.RenderStatement(s), destination{to, s.Path})
	if errors.Is(err, failure.CodeStillApplying) && ctx.Err() != nil {
		// Nobody can ask for this result again, so the usual hint would mislead.
		goesOn := fmt.Errorf("%w; the server goes on with the backup, and a domain that it pauses resumes after TIMEOUT at the latest", ctx.Err())
		err = new(failure.ArchiveNotWritten{Path: s.Path}).WithCause(goesOn)
	}
	return result, err
}

type destination struct {
	to   io.Writer
	path string
}

func (d destination) Write(p []byte) (int, error) {
	n, err := d.to.Write(p)
	if err != nil {
		err = new(failure.ArchiveNotWritten{Path: d.path}).WithCause(err)
	}
	return n, err
}

// reading gives the file of an archive to a function. An error that is no failure is one of the file.
func reading(path string, read func(*os.File) (*client.Result, error)) (result *client.Result, _ error) {
	file, err := os.Open(path)
	if err == nil {
		defer file.Close()
		result, err = read(file)
	}
	if unread, is := err.(*os.PathError); is {
		err = new(failure.ReadFailed{Path: path}).WithCause(unread)
	}
	return result, err
}

// Restore runs the statement with its file.
func Restore(ctx context.Context, c *client.Client, s *statement.Restore) (*client.Result, error) {
	return reading(s.Path, func(file *os.File) (*client.Result, error) { return c.Restore(ctx, grammar.RenderStatement(s), file) })
}

// DescribeBackup verifies a whole file, and needs no server.
func DescribeBackup(s *statement.DescribeBackup) (*client.Result, error) {
	return reading(s.Path, func(file *os.File) (*client.Result, error) {
		a, err := archive.Read(file)
		if err != nil {
			return nil, err
		}
		result := &client.Result{}
		report, lines := a.Describe()
		if result.Lines, result.Document = lines, report.JSON(); s.Format == statement.FormatJson {
			result.Lines = []string{result.Document}
		}
		return result, nil
	})
}

// Offline returns the statement of a text that needs no server; nil for any other text.
func Offline(text string) *statement.DescribeBackup {
	s, _ := sole(text).(*statement.DescribeBackup)
	return s
}
