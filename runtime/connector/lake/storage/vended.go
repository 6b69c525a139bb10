package storage

import (
	"context"
	"errors"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/net/location"
)

// Access is what a catalogue hands out with a table.
type Access struct {
	Config map[string]any
	Grants []grant `json:"storage-credentials"`
}

type grant struct {
	Prefix string
	Config map[string]any
}

// handedOut pairs the properties of a catalogue with settings. No other is taken, because some name files or the identity of the host.
var handedOut = map[string][][2]string{
	"S3": {
		{"s3.access-key-id", "access_key_id"},
		{"s3.secret-access-key", "secret_access_key"},
		{"s3.session-token", "session_token"},
		{"client.region", "region"},
		{"s3.region", "region"},
		{"s3.endpoint", "endpoint"},
		{"s3.path-style-access", "path_style_access"},
		{"s3.sse.type", "sse.type"},
		{"s3.sse.key", "sse.key"},
	},
	"GCS":        {{"gcs.oauth2.token", "token"}, {"gcs.service.host", "endpoint"}},
	"AZURE_BLOB": {{"adls.sas-token", "sas_token"}},
}

// LacksLogin reports whether a store could not be opened only because its client has no login.
func LacksLogin(err error) bool {
	missing, is := errors.AsType[*failure.ConnectorSettingMissing](err)
	return is && slices.Contains([]string{"access_key_id", "credentials_json", "account_key"}, missing.Setting)
}

// Vended is the storage of a client without a login. It serves after a Renew that has succeeded, and not during one.
type Vended struct {
	Client *revision.Client
	Below  location.Location

	stores []granted
}

type granted struct {
	Remote
	// place is empty for a login that is not bound to one.
	place location.Location
}

// Renew replaces the logins. The client's own settings count before those of the catalogue.
func (v *Vended) Renew(access Access) (err error) {
	v.Close()
	v.stores = nil
	for _, g := range append([]grant{{}}, access.Grants...) {
		client := *v.Client
		client.Settings = slices.Concat(v.settings(access.Config), v.settings(g.Config), client.Settings)
		var store Remote
		if store, err = OpenRemote(&client, v.Below, nil); err == nil {
			place, _ := location.Parse(client.System, g.Prefix) // a prefix may be a bare scheme
			v.stores = append(v.stores, granted{store, place})
		}
	}
	if len(v.stores) == 0 {
		return err
	}
	return nil
}

func (v *Vended) settings(config map[string]any) (settings []revision.Setting) {
	for _, pair := range handedOut[v.Client.System] {
		for key, value := range config {
			// The name of a signature of Azure ends in its account, or in the host of that.
			if text, is := value.(string); is && (key == pair[0] || strings.HasPrefix(key+".", pair[0]+"."+v.Below.Account+".")) {
				settings = append(settings, revision.Setting{Key: pair[1], Value: text})
			}
		}
	}
	return settings
}

// of returns the store whose place is nearest above an object. Without such a one, any will tell its refusal.
func (v *Vended) of(at location.Location) Remote {
	best, longest := v.stores[0].Remote, 0
	for _, s := range v.stores {
		length := len(s.place.Bucket + s.place.Key)
		if length >= longest && (length == 0 || s.place.Bucket == at.Bucket && strings.HasPrefix(at.Key, s.place.Key)) {
			best, longest = s.Remote, length
		}
	}
	return best
}

// Put implements Store.
func (v *Vended) Put(ctx context.Context, at location.Location, content []byte) error {
	return v.of(at).Put(ctx, at, content)
}

// Get implements Remote.
func (v *Vended) Get(ctx context.Context, at location.Location) ([]byte, error) {
	return v.of(at).Get(ctx, at)
}

// Close implements Store.
func (v *Vended) Close() {
	for _, s := range v.stores {
		s.Close()
	}
}
