package fileset

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"nervix/generated/failure"
	"nervix/generated/manifest"
)

// Manifest lists the files of a resource version, in the order of their paths.
type Manifest = manifest.Manifest

// ManifestFile is one of those files.
type ManifestFile = manifest.ManifestFile

// maximumPath bounds the bytes of one path.
const maximumPath = 1024

// maximumDepth bounds the folders above one file.
const maximumDepth = 32

// Limits bound the content of one version.
type Limits struct {
	// Files is the most files and folders, Bytes the most bytes of all of them.
	Files, Bytes uint64
}

// Check reports whether a manifest describes a directory that may be stored: at least one file, clean
// relative paths in order without repetition or a file where another one needs a directory, whole
// digests, and no more than the limits. It fails with failure.UploadRefused or failure.UploadTooLarge.
func (l Limits) Check(m *Manifest) error {
	if len(m.Files) == 0 {
		return Refused("it holds no file")
	}
	if uint64(len(m.Files)) > l.Files {
		return &failure.UploadTooLarge{Limit: l.Files, Unit: "files"}
	}
	total, entries, previous := uint64(0), uint64(len(m.Files)), ""
	for i := range m.Files {
		file := &m.Files[i]
		if reason := pathFault(file.Path); reason != "" {
			return Refused("the path %q %s", file.Path, reason)
		}
		if i > 0 {
			if reason := orderFault(previous, file.Path); reason != "" {
				return Refused("the path %q %s", file.Path, reason)
			}
		}
		if len(file.SHA256) != sha256.Size {
			return Refused("the digest of %q is not one of SHA-256", file.Path)
		}
		if file.Size > l.Bytes-total {
			return &failure.UploadTooLarge{Limit: l.Bytes, Unit: "bytes"}
		}
		if entries += newFolders(previous, file.Path); entries > l.Files {
			return &failure.UploadTooLarge{Limit: l.Files, Unit: "files and folders"}
		}
		total, previous = total+file.Size, file.Path
	}
	return nil
}

// newFolders returns how many folders of a path the one before it does not have.
func newFolders(previous, path string) uint64 {
	shared := 0
	for shared < min(len(previous), len(path)) && previous[shared] == path[shared] {
		shared++
	}
	return uint64(strings.Count(path[shared:], "/"))
}

// Refused returns a failure.UploadRefused with a formatted reason.
func Refused(format string, arguments ...any) error {
	return &failure.UploadRefused{Reason: fmt.Sprintf(format, arguments...)}
}

// pathFault tells why a path is refused; empty when it is not.
func pathFault(path string) string {
	switch {
	case len(path) > maximumPath:
		return "is longer than 1024 bytes"
	case strings.Count(path, "/") > maximumDepth:
		return "is more than 32 folders deep"
	case !utf8.ValidString(path) || strings.ContainsFunc(path, unicode.IsControl):
		return "holds unprintable characters"
	case strings.ContainsRune(path, '\\'):
		return "holds a backslash"
	case path == "." || !fs.ValidPath(path):
		return "leads out of the directory or is not clean"
	}
	return ""
}

// orderFault tells why a path may not follow another one. Segments are compared, so that what lies
// below a path follows it directly.
func orderFault(previous, path string) string {
	switch order := ComparePaths(previous, path); {
	case order == 0:
		return "is named twice"
	case order > 0:
		return "is out of order"
	case strings.HasPrefix(path, previous+"/"):
		return "lies below a file"
	}
	return ""
}

// ComparePaths orders paths by their segments, as manifests list them.
func ComparePaths(a, b string) int {
	return slices.Compare(strings.Split(a, "/"), strings.Split(b, "/"))
}

// Root returns the digest that names the content of a manifest: SHA-256 over the path, size and digest
// of every file, each text preceded by its length.
func Root(m *Manifest) []byte {
	h := sha256.New()
	number := func(n uint64) { _, _ = h.Write(binary.BigEndian.AppendUint64(nil, n)) }
	number(uint64(len(m.Files)))
	for i := range m.Files {
		file := &m.Files[i]
		number(uint64(len(file.Path)))
		_, _ = h.Write([]byte(file.Path))
		number(file.Size)
		_, _ = h.Write(file.SHA256)
	}
	return h.Sum(nil)
}
