package storage

import (
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

const (
	// unfinished holds files until they are whole. Readers skip a folder with a dot in front.
	unfinished = ".unfinished"
	// abandoned is the age at which a file there is taken for the rest of a crash. Another node may be writing the younger ones.
	abandoned = time.Hour
)

// folder reaches files only through the folder that the operator has allowed, so that no link leads out of it.
type folder struct {
	allowed, within string
	drafts          string // relative to within

	mu    sync.Mutex
	swept time.Time
}

func openFolder(settings connector.Settings, below location.Location, folders []string, flag string) (*folder, error) {
	var c clientconfig.Folder
	if err := settings.Read(&c); err != nil {
		return nil, err
	}
	if !filepath.IsAbs(c.Path) {
		return nil, settings.Invalid("path", "must be absolute")
	}
	for _, given := range folders {
		allowed, err := filepath.Abs(given)
		if err != nil || given == "" {
			continue
		}
		if within, err := filepath.Rel(allowed, c.Path); err == nil && filepath.IsLocal(within) {
			return &folder{allowed: allowed, within: within, drafts: below.Below(unfinished).Key}, nil
		}
	}
	return nil, settings.Invalid("path", "lies within no folder that the server's "+flag+" allows")
}

// separated splits lists at their commas, unless the comma belongs to the name of a folder that exists.
func separated(lists []string) (folders []string) {
	for _, list := range lists {
		if _, err := os.Stat(list); err == nil {
			folders = append(folders, list)
		} else {
			folders = append(folders, strings.Split(list, ",")...)
		}
	}
	return folders
}

func (*folder) Close() {}

// open does not make the folder of the client: it may be a disk that is not mounted.
func (f *folder) open() (*os.Root, error) {
	allowed, err := os.OpenRoot(f.allowed)
	if err != nil {
		return nil, err
	}
	defer allowed.Close()
	return allowed.OpenRoot(f.within)
}

func (f *folder) Put(ctx context.Context, at location.Location, content []byte) error {
	return leaving(ctx, func() error { return f.put(ctx, at, content) })
}

func (f *folder) reach(ctx context.Context) error {
	return leaving(ctx, func() error {
		root, err := f.open()
		if err != nil {
			return err
		}
		return root.Close()
	})
}

// leaving leaves work behind when the context ends, because nothing interrupts a call to a disk that hangs.
func leaving(ctx context.Context, work func() error) error {
	done := make(chan error, 1)
	go func() { done <- work() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (f *folder) put(ctx context.Context, at location.Location, content []byte) error {
	root, err := f.open()
	if err != nil {
		return err
	}
	defer root.Close()
	if err := root.MkdirAll(f.drafts, 0o777); err != nil {
		return err
	}
	f.sweep(root)
	draft := path.Join(f.drafts, rand.Text())
	if err = write(root, draft, content); err == nil {
		err = context.Cause(ctx) // the rows of a write that was left behind go into another file
	}
	if err == nil {
		err = publish(root, draft, at.Key)
	}
	if err != nil {
		_ = root.Remove(draft) // else a later sweep does
	}
	return err
}

func write(root *os.Root, name string, content []byte) error {
	file, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	if _, err = file.Write(content); err == nil {
		err = file.Sync()
	}
	return errors.Join(err, file.Close())
}

// publish gives a file its name, and makes each level of that durable. Its errors leave the name out, which holds values of rows.
func publish(root *os.Root, draft, name string) error {
	err := root.MkdirAll(path.Dir(name), 0o777)
	if err == nil {
		err = root.Rename(draft, name)
	}
	for err == nil && name != "." {
		name = path.Dir(name)
		var level *os.File
		if level, err = root.Open(name); err == nil {
			err = level.Sync()
			_ = level.Close() // nothing was written through it
		}
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}

// sweep removes what crashes have left. A failure costs only space, and the next sweep tries again.
func (f *folder) sweep(root *os.Root) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if time.Since(f.swept) < abandoned {
		return
	}
	f.swept = time.Now()
	entries, _ := fs.ReadDir(root.FS(), f.drafts)
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && time.Since(info.ModTime()) > abandoned {
			_ = root.Remove(path.Join(f.drafts, entry.Name()))
		}
	}
}
