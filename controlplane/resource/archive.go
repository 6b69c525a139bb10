package resource

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"os"
	"path/filepath"

	"nervix/controlplane/fileset"
)

// restorePart is the bytes of an archive that are in memory at a time.
const restorePart = 64 << 10

// Archive returns a content as one stream, and its length. The stream holds the length of the manifest in eight
// bytes, the manifest, and the bytes of all files. Its receiver verifies it. Archive fails like Manifest.
func (s *Store) Archive(root []byte) (io.ReadCloser, int64, error) {
	manifest, err := s.Manifest(root)
	if err != nil {
		return nil, 0, err
	}
	encoded, err := manifest.Encode()
	if err != nil {
		return nil, 0, err
	}
	head := append(binary.BigEndian.AppendUint64(nil, uint64(len(encoded))), encoded...)
	length := int64(len(head))
	for i := range manifest.Files {
		length += int64(manifest.Files[i].Size)
	}
	return &archive{directory: s.Directory(root), files: manifest.Files, part: io.NopCloser(bytes.NewReader(head))}, length, nil
}

// archive reads the parts of a content in order, with one open file at most.
type archive struct {
	directory string
	files     []fileset.ManifestFile // not yet opened
	part      io.ReadCloser
}

func (a *archive) Read(p []byte) (int, error) {
	for {
		n, err := a.part.Read(p)
		if err != io.EOF || len(a.files) == 0 {
			return n, err
		}
		if n > 0 {
			return n, nil
		}
		file, err := os.Open(filepath.Join(a.directory, filepath.FromSlash(a.files[0].Path)))
		if err != nil {
			return 0, err
		}
		_ = a.part.Close()
		a.part, a.files = file, a.files[1:]
	}
}

func (a *archive) Close() error { return a.part.Close() }

// Restore installs the content of a root from what Archive returned on another node. It takes no place of an
// upload. It fails with failure.StoreWrite when this node is at fault. Every other error is one of the stream.
func (s *Store) Restore(ctx context.Context, root []byte, from io.Reader) error {
	manifest, err := fileset.ReadManifest(from, root)
	if err != nil {
		return err
	}
	u := &Upload{store: s, manifest: manifest, root: root}
	defer u.Close()
	u.mu.Lock()
	err = u.stage(ctx)
	u.mu.Unlock()
	for part := make([]byte, restorePart); err == nil; {
		var n int
		n, err = from.Read(part)
		if _, refused := u.Write(ctx, part[:n]); refused != nil {
			return refused
		}
	}
	if !errors.Is(err, io.EOF) {
		return err
	}
	_, err = u.Complete(ctx)
	return err
}
