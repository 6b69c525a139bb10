package storage

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

// Store is the storage of one client. It is safe for concurrent use.
type Store interface {
	// Put makes an object appear whole, or not at all. Names are never used twice, so an object that exists stems from
	// an earlier attempt, and counts as success. After an error the content may still be read.
	Put(ctx context.Context, at location.Location, content []byte) error
	Close()
}

// Remote is a Store that is no folder.
type Remote interface {
	Store
	Get(ctx context.Context, at location.Location) ([]byte, error)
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
func Open(client *revision.Client, below location.Location, folders []string) (Store, error) {
	if client.System == "FOLDER" {
		return openFolder(connector.SettingsOf(client), below, folders)
	}
	return OpenRemote(client, below)
}

// OpenRemote is Open for S3, GCS and AZURE_BLOB.
func OpenRemote(client *revision.Client, below location.Location) (Remote, error) {
	switch client.System {
	case "GCS":
		return openGCS(spelled(client, "gcs."))
	case "AZURE_BLOB":
		return openAzure(spelled(client, "azure.", "adls."), below)
	default:
		return openS3(spelled(client, "s3."))
	}
}

// Check judges the settings of a client for any location and any server.
func Check(client *revision.Client) error {
	_, err := Open(client, location.Location{Account: "any"}, []string{"/"})
	return err
}

// LacksAccount reports whether a client of Azure that passes Check has no account, and neither has a location.
func LacksAccount(client *revision.Client, below location.Location) bool {
	if client.System != "AZURE_BLOB" || Check(client) != nil {
		return false
	}
	_, err := OpenRemote(client, below)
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

// spelled reads settings that may have a prefix, and dashes for underscores.
func spelled(client *revision.Client, prefixes ...string) connector.Settings {
	plain := revision.Client{Name: client.Name, Settings: slices.Clone(client.Settings)}
	for i, setting := range plain.Settings {
		key := strings.ToLower(setting.Key)
		for _, prefix := range prefixes {
			key = strings.TrimPrefix(key, prefix)
		}
		if key = strings.ReplaceAll(key, "-", "_"); !strings.HasPrefix(key, "tls_") && key != "timeout_ms" {
			plain.Settings[i].Key = key
		}
	}
	return connector.SettingsOf(&plain)
}

// Text returns a setting without blanks around it.
func Text(settings connector.Settings, name string) string {
	return strings.TrimSpace(settings.Get(name))
}

// Flag reads true or false.
func Flag(settings connector.Settings, name string, absent bool) (bool, error) {
	if Text(settings, name) == "" {
		return absent, nil
	}
	value, err := strconv.ParseBool(strings.ToLower(Text(settings, name)))
	if err != nil {
		return false, settings.Invalid(name, "must be true or false")
	}
	return value, nil
}

// Address reads the URL that a setting gives. Its path has no slash at the end.
func Address(settings connector.Settings, name, text string) (*url.URL, error) {
	address, err := url.Parse(strings.TrimRight(text, "/"))
	if err != nil || address.Hostname() == "" || address.Scheme != "http" && address.Scheme != "https" || address.User != nil || address.RawQuery != "" {
		return nil, settings.Invalid(name, "must be a URL that starts with http:// or https://, without a login or a query")
	}
	return address, nil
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
