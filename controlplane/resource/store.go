package resource

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"nervix/controlplane/fileset"
	"nervix/generated/failure"
	"nervix/runtime/store/database"
)

// Names inside the directory of a content, and of what is not complete.
const (
	manifestName  = "manifest"
	filesName     = "files"
	stagingPrefix = "incoming-"
)

// Store is the content on this node. Its methods may be called from any goroutine.
type Store struct {
	root   string
	limits fileset.Limits
	places places
	// staging begins the names of what this process receives, so that Sweep tells them from those of a former one.
	staging string
	// sealing lets one upload become visible at a time, so that an equal one finds it.
	sealing sync.Mutex
	// verified holds the places whose files this process has compared with their digests.
	verified sync.Map
	// held counts the holds of each place; removing guards it.
	held     map[string]int
	removing sync.Mutex
}

// Open opens or creates a store. It fails with failure.StoreUnavailable.
func Open(root string, limits fileset.Limits, uploads Uploads) (*Store, error) {
	if err := os.MkdirAll(root, 0o700); err != nil {
		return nil, database.Unavailable(root, err)
	}
	if err := syncDirectory(filepath.Dir(root)); err != nil {
		return nil, database.Unavailable(root, err)
	}
	return &Store{root: root, limits: limits, staging: stagingPrefix + rand.Text(), held: map[string]int{}, places: places{Uploads: uploads}}, nil
}

// Limits returns the bounds of one version.
func (s *Store) Limits() fileset.Limits { return s.limits }

func (s *Store) place(root []byte) string { return filepath.Join(s.root, hex.EncodeToString(root)) }

// Has reports whether the content of a root is here and whole. It reads the files until they were once found so,
// and afterwards notices one that is gone or has another size.
func (s *Store) Has(root []byte) bool {
	manifest, err := s.Manifest(root)
	if err != nil {
		s.verified.Delete(s.place(root))
		return false
	}
	_, verified := s.verified.Load(s.place(root))
	for _, file := range manifest.Files {
		path := filepath.Join(s.Directory(root), filepath.FromSlash(file.Path))
		if info, err := os.Stat(path); err != nil || uint64(info.Size()) != file.Size || !verified && !hasDigest(path, file.SHA256) {
			s.verified.Delete(s.place(root))
			return false
		}
	}
	s.verified.Store(s.place(root), true)
	return true
}

// Ready reports whether Has has found a content whole and it is still here. It reads no file. It waits for a removal
// in progress, so a content that is ready and in use stays.
func (s *Store) Ready(root []byte) bool {
	s.removing.Lock()
	defer s.removing.Unlock()
	_, verified := s.verified.Load(s.place(root))
	return verified && exists(filepath.Join(s.place(root), manifestName))
}

func hasDigest(path string, digest []byte) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	hash := sha256.New()
	_, err = io.Copy(hash, file)
	return err == nil && bytes.Equal(hash.Sum(nil), digest)
}

// Manifest reads the description of a content. It fails with failure.StoreRead or
// failure.CorruptRecord; a missing content is one that errors.Is finds as fs.ErrNotExist.
func (s *Store) Manifest(root []byte) (*fileset.Manifest, error) {
	path := filepath.Join(s.place(root), manifestName)
	info, err := os.Stat(path)
	if err == nil && info.Size() > fileset.MaximumManifest {
		return nil, &failure.CorruptRecord{Record: "manifest", Reason: "it is too large"}
	}
	if err == nil {
		var data []byte
		if data, err = os.ReadFile(path); err == nil {
			return fileset.DecodeManifest(data, root)
		}
	}
	return nil, new(failure.StoreRead{Subject: "the content of a resource"}).WithCause(err)
}

// Directory returns the directory with the files of a content.
func (s *Store) Directory(root []byte) string { return filepath.Join(s.place(root), filesName) }

// Sweep removes the contents that are neither held nor used, and what the uploads of former processes have left. It
// may run beside uploads. It fails with failure.StoreWrite after removing what it can.
func (s *Store) Sweep(used func() [][]byte) error {
	s.removing.Lock()
	defer s.removing.Unlock()
	keep := map[string]bool{}
	for _, root := range used() {
		keep[hex.EncodeToString(root)] = true
	}
	entries, err := os.ReadDir(s.root)
	if err != nil {
		return new(failure.StoreRead{Subject: "the resources"}).WithCause(err)
	}
	var faults []error
	for _, entry := range entries {
		name := entry.Name()
		digest := len(name) == 64 && strings.Trim(name, "0123456789abcdef") == ""
		left := strings.HasPrefix(name, stagingPrefix) && !strings.HasPrefix(name, s.staging)
		if place := filepath.Join(s.root, name); left || digest && !keep[name] && s.held[place] == 0 {
			s.verified.Delete(place)
			faults = append(faults, os.RemoveAll(place))
		}
	}
	if err := errors.Join(faults...); err != nil {
		return new(failure.StoreWrite{Operation: "the removal of unused resources"}).WithCause(err)
	}
	return nil
}

// Hold keeps a content from Remove until release is called. An upload holds its content until a record names it.
func (s *Store) Hold(root []byte) (release func()) {
	place := s.place(root)
	s.removing.Lock()
	defer s.removing.Unlock()
	s.held[place]++
	return func() {
		s.removing.Lock()
		defer s.removing.Unlock()
		if s.held[place]--; s.held[place] == 0 {
			delete(s.held, place)
		}
	}
}

// Remove deletes those of the contents that are neither held nor used. It may run beside uploads. It fails with
// failure.StoreWrite after removing what it can.
func (s *Store) Remove(roots [][]byte, used func() [][]byte) error {
	s.removing.Lock()
	defer s.removing.Unlock()
	keep := map[string]bool{}
	for _, root := range used() {
		keep[s.place(root)] = true
	}
	var faults []error
	for _, root := range roots {
		if place := s.place(root); !keep[place] && s.held[place] == 0 {
			s.verified.Delete(place)
			faults = append(faults, os.RemoveAll(place))
		}
	}
	if err := errors.Join(faults...); err != nil {
		return new(failure.StoreWrite{Operation: "the removal of dropped resources"}).WithCause(err)
	}
	return nil
}

// syncDirectory makes the entries of a directory durable.
func syncDirectory(path string) error {
	directory, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(directory.Sync(), directory.Close())
}

// exists reports whether a path is there.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
