package storage

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/location"
)

// Store is the storage of one client. It is safe for concurrent use.
type Store interface {
	// Put makes an object appear whole, or not at all. It may refuse a name that exists. After an error the content may still be read.
	Put(ctx context.Context, at location.Location, content []byte) error
	Close()
}

// Remote is a Store that is no folder.
type Remote interface {
	Store
	Get(ctx context.Context, at location.Location) ([]byte, error)
}

// taken are the codes with which S3, GCS and Azure refuse a name that exists. Policies refuse with the same statuses.
var taken = []string{"PreconditionFailed", "conditionNotMet", "BlobAlreadyExists", "ConditionNotMet", "UnauthorizedBlobOverwrite"}

// Write is a Put that may be repeated. sent notes the names that attempts may have stored: only such a name can exist already.
// Any other failed condition counts only if the content can be read back, as when a gateway has repeated the request.
func Write(ctx context.Context, store Store, at location.Location, content []byte, sent *sync.Map) error {
	err := store.Put(ctx, at, content)
	refusal, refused := errors.AsType[*Refusal](err)
	if !refused || refusal.Status >= http.StatusInternalServerError {
		sent.Store(at, true)
		return err
	}
	exists := slices.Contains(taken, refusal.Code)
	if _, earlier := sent.Load(at); earlier && exists {
		return nil
	}
	if exists || refusal.Status == http.StatusPreconditionFailed {
		if stored, unread := store.(Remote).Get(ctx, at); unread == nil && bytes.Equal(stored, content) {
			return nil
		}
	}
	return err
}

// Locate reads a location for a client. It fails with failure.UnfitLocation.
func Locate(client *revision.Client, text string) (location.Location, error) {
	at, fault := location.Parse(client.System, text)
	if fault != "" {
		return at, &failure.UnfitLocation{Location: text, Reason: fault}
	}
	return at, nil
}

// Open prepares the storage of a client for objects below a place, without a connection. A FOLDER must lie within one of folders.
func Open(client *revision.Client, below location.Location, host connector.HostIdentity, folders []string) (Store, error) {
	if client.System == "FOLDER" {
		return openFolder(connector.SettingsOf(client), below, separated(folders), "--sink-folders")
	}
	return OpenRemote(client, below, host)
}

// OpenRemote is Open for S3, GCS and AZURE_BLOB.
func OpenRemote(client *revision.Client, below location.Location, host connector.HostIdentity) (Remote, error) {
	switch settings := connector.SettingsOf(client); client.System {
	case "GCS":
		return openGCS(settings, host)
	case "AZURE_BLOB":
		return openAzure(settings, below, host)
	default:
		return openS3(settings, host)
	}
}

// Check judges the settings of a client for any location and any server.
func Check(client *revision.Client) error {
	_, err := Open(client, location.Location{Account: "any"}, nil, []string{"/"})
	return err
}

// LacksAccount reports whether a client of Azure that passes Check has no account, and neither has a location.
func LacksAccount(client *revision.Client, below location.Location) bool {
	if client.System != "AZURE_BLOB" || Check(client) != nil {
		return false
	}
	_, err := OpenRemote(client, below, nil)
	return errors.Is(err, failure.CodeConnectorSettingMissing)
}

// ofTheStore are the codes of 403 and 404 that tell of more than one object.
var ofTheStore = []string{"NoSuchBucket", "ContainerNotFound", "InvalidAccessKeyId", "SignatureDoesNotMatch", "AuthenticationFailed"}

// Reach tries a store without a write. It asks for an object that does not exist, which a login need not have the right to.
func Reach(ctx context.Context, store Store, below location.Location) error {
	if local, is := store.(*folder); is {
		return local.reach(ctx)
	}
	_, err := store.(Remote).Get(ctx, below.Below(unfinished))
	refusal, is := errors.AsType[*Refusal](err)
	if is && (refusal.Status == http.StatusNotFound || refusal.Status == http.StatusForbidden) && !slices.Contains(ofTheStore, refusal.Code) {
		return nil
	}
	return err
}

// formOf is that of a URL which gets further levels.
func formOf(setting string) remote.Form {
	form := remote.HTTP(setting)
	form.Example = "https://host/path, without a login or a query"
	form.Fits = func(address *url.URL) bool { return address.User == nil && address.RawQuery == "" }
	return form
}

// Escape encodes all but the unreserved characters of RFC 3986, which is the form that signatures are made of.
func Escape(text string) string { return strings.ReplaceAll(url.QueryEscape(text), "+", "%20") }

// Below returns an address with further levels of its path, which may hold slashes themselves.
func Below(address *url.URL, levels ...string) *url.URL {
	longer := *address
	longer.RawPath = address.EscapedPath()
	for _, level := range levels {
		longer.Path, longer.RawPath = longer.Path+"/"+level, longer.RawPath+"/"+Escape(level)
	}
	return &longer
}
