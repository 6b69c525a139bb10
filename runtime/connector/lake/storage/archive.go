package storage

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

// Object is one version of a file.
type Object struct {
	// Name is the path below the location.
	Name, Version string
	Size          int64
}

// ErrChanged tells that a store no longer has a version.
var ErrChanged = errors.New("the file has changed or is gone")

// Denied reports whether a store has a file, but does not give it out. An archived object gets 403 from S3, and 409 from
// Azure. The error does not tell whether other files are denied too.
func Denied(err error) bool {
	return errors.Is(err, fs.ErrPermission) || Refused(err, http.StatusForbidden) || Refused(err, http.StatusConflict)
}

// Archive is the storage of a client for a source. It is safe for concurrent use.
type Archive interface {
	// List calls found for the files below a place, in any order, and never after it has returned. It leaves out those that
	// are empty, and paths with a level that starts with a dot.
	List(ctx context.Context, below location.Location, found func(Object)) error
	// Read fills a buffer with bytes that the version has from an offset on. After an error the buffer may still be written to.
	Read(ctx context.Context, below location.Location, of Object, into []byte, offset int64) error
	Close()
}

// OpenArchive is Open for a source. A FOLDER may also lie within own, the folder of its domain, unless that is empty.
func OpenArchive(client *revision.Client, below location.Location, host connector.HostIdentity, folders []string, own string) (Archive, error) {
	if client.System == "FOLDER" {
		flags := "--source-folders"
		if own != "" {
			flags += " or --domain-source-dir"
		}
		return openFolder(connector.SettingsOf(client), below, append([]string{own}, separated(folders)...), flags)
	}
	store, err := OpenRemote(client, below, host)
	if err != nil {
		return nil, err
	}
	return bucket{store.(paged)}, nil
}

// paged is what S3, GCS and Azure each do in their own way.
type paged interface {
	// page lists some objects under their whole keys. The first page has no token, and the last one returns none.
	page(ctx context.Context, bucket, prefix, token string) (objects []Object, next string, _ error)
	// part asks for a range of bytes, on the condition that the object has a version. It also returns the version that
	// the answer names, if any.
	part(ctx context.Context, at location.Location, version, bytes string) (content []byte, found string, _ error)
	Foreign(lack string) error
	Close()
}

type bucket struct{ paged }

func (b bucket) List(ctx context.Context, below location.Location, found func(Object)) error {
	prefix := below.Below("").Key
	for token := ""; ; {
		objects, next, err := b.page(ctx, below.Bucket, prefix, token)
		if err != nil {
			return err
		}
		for _, object := range objects {
			name, within := strings.CutPrefix(object.Name, prefix)
			if !within || object.Size == 0 || strings.HasSuffix(name, "/") || strings.Contains("/"+name, "/.") {
				continue
			}
			if object.Version == "" {
				return b.Foreign("a listed object has no version")
			}
			object.Name = name
			found(object)
		}
		if next == "" {
			return nil
		}
		if next == token {
			return b.Foreign("a listing repeats its page")
		}
		token = next
	}
}

func (b bucket) Read(ctx context.Context, below location.Location, of Object, into []byte, offset int64) error {
	at := below.Below(of.Name)
	content, version, err := b.part(ctx, at, of.Version, fmt.Sprintf("bytes=%d-%d", offset, offset+int64(len(into))-1))
	refusal, refused := errors.AsType[*Refusal](err)
	switch {
	case refused && slices.Contains(ofAnotherVersion, refusal.Status) && !slices.Contains(ofTheStore, refusal.Code):
		return ErrChanged
	case err != nil:
		return err
	case version != "" && version != of.Version: // a store may ignore the condition
		return ErrChanged
	case int64(len(content)) == of.Size: // and the range
		content = content[offset:]
	case len(content) != len(into):
		return b.Foreign("an answer has not the range of bytes that was asked for")
	}
	copy(into, content)
	return nil
}

var ofAnotherVersion = []int{http.StatusNotFound, http.StatusPreconditionFailed, http.StatusRequestedRangeNotSatisfiable}

// bare returns an ETag without the quotes that only some answers give it.
func bare(tag string) string { return strings.Trim(tag, `"`) }
