package storage

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"

	"nervix/runtime/net/location"
)

// listedAtOnce is the number of entries of a folder that are looked at in one go.
const listedAtOnce = 1024

func versionOf(info fs.FileInfo) string {
	return strconv.FormatInt(info.Size(), 10) + " " + strconv.FormatInt(info.ModTime().UnixNano(), 10)
}

// gone reports whether an error tells that nothing has a name.
func gone(err error) bool { return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) }

// List takes a location that does not exist for empty, as a bucket does. It follows links to files within the folder of
// the client, and none to folders, which could form a circle.
func (f *folder) List(ctx context.Context, below location.Location, found func(Object)) error {
	parts, ended := make(chan []Object), make(chan error, 1)
	go func() { // it is left behind, as in leaving
		root, err := f.open()
		if err == nil {
			err = walk(root, below, "", func(objects []Object) error {
				select {
				case parts <- objects:
					return nil
				case <-ctx.Done():
					return context.Cause(ctx)
				}
			})
			_ = root.Close() // nothing was written through it
		}
		ended <- err
	}()
	for {
		select {
		case objects := <-parts:
			for _, object := range objects {
				found(object)
			}
		case err := <-ended:
			return err
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

func walk(root *os.Root, below location.Location, within string, found func([]Object) error) error {
	place := path.Join(".", below.Key, within)
	level, err := root.OpenFile(place, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer level.Close()
	for {
		names, err := level.Readdirnames(listedAtOnce)
		if err == io.EOF {
			return nil
		}
		if within == "" && errors.Is(err, syscall.ENOTDIR) {
			return errors.New("LOCATION names a file; give it the folder, and MATCH the name of the file")
		}
		if err != nil {
			return err
		}
		var objects []Object
		for _, name := range names {
			// Each disk of Linux has lost+found, which only root may read.
			if strings.HasPrefix(name, ".") || name == "lost+found" {
				continue
			}
			info, err := root.Lstat(path.Join(place, name))
			if err == nil && info.Mode()&fs.ModeSymlink != 0 {
				if info, err = root.Stat(path.Join(place, name)); err != nil || info.IsDir() {
					continue
				}
			}
			switch {
			case err != nil:
			case info.IsDir():
				err = walk(root, below, path.Join(within, name), found)
			case info.Mode().IsRegular() && info.Size() > 0:
				objects = append(objects, Object{path.Join(within, name), versionOf(info), info.Size()})
			}
			if err != nil && !gone(err) {
				return err
			}
		}
		if err := found(objects); err != nil {
			return err
		}
	}
}

func (f *folder) Read(ctx context.Context, below location.Location, of Object, into []byte, offset int64) error {
	return leaving(ctx, func() error {
		root, err := f.open()
		if err != nil {
			return err
		}
		defer root.Close()
		// The name may be that of a pipe by now.
		file, err := root.OpenFile(below.Below(of.Name).Key, os.O_RDONLY|syscall.O_NONBLOCK, 0)
		if gone(err) {
			return ErrChanged
		}
		if err != nil {
			return err
		}
		defer file.Close()
		_, err = file.ReadAt(into, offset)
		// The look comes afterwards, so that it also sees a write during the read.
		info, unknown := file.Stat()
		if unknown == nil && versionOf(info) != of.Version {
			return ErrChanged
		}
		return errors.Join(err, unknown)
	})
}
