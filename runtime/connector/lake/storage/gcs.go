package storage

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"net/http"
	"strings"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/jwt"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

// gcs speaks the JSON API, which emulators have too.
type gcs struct{ *Service }

func openGCS(settings connector.Settings, host connector.HostIdentity) (_ Remote, err error) {
	var c clientconfig.GCS
	if err := settings.Read(&c); err != nil {
		return nil, err
	}
	var g gcs
	g.Service, err = NewService("GCS", settings, "service_path", strings.TrimSuffix(strings.TrimRight(c.ServicePath, "/"), "/storage/v1"), c.Timeout)
	switch {
	case err != nil:
	case c.HostIdentity && (c.NoAuth || c.Token != "" || c.CredentialsJSON != ""):
		err = settings.Invalid("host_identity", BesideALogin)
	case c.HostIdentity:
		g.UseGoogle(host)
	case c.NoAuth:
	case c.Token != "":
		err = g.UseToken(settings, c.Token)
	case c.CredentialsJSON != "":
		err = g.useAccount(settings, c.CredentialsJSON)
	case !c.AllowAnonymous:
		err = settings.Missing("credentials_json")
	}
	return g, err
}

// useAccount takes only the key of a service account. Other kinds of credentials name files, programs and addresses of the host.
func (g gcs) useAccount(settings connector.Settings, text string) error {
	if strings.Contains(text, connector.Unread) {
		return nil
	}
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		text = string(decoded)
	}
	var account struct {
		Type  string `json:"type"`
		Email string `json:"client_email"`
		Key   string `json:"private_key"`
		KeyID string `json:"private_key_id"`
		Login string `json:"token_uri"`
	}
	err := json.Unmarshal([]byte(text), &account)
	if key, _ := pem.Decode([]byte(account.Key)); err != nil || key == nil || account.Type != "service_account" || account.Email == "" {
		return settings.Invalid("credentials_json", "must be the key of a service account")
	}
	config := jwt.Config{
		Email: account.Email, PrivateKey: []byte(account.Key), PrivateKeyID: account.KeyID,
		TokenURL: cmp.Or(account.Login, "https://oauth2.googleapis.com/token"), Scopes: []string{"https://www.googleapis.com/auth/devstorage.read_write"},
	}
	g.fetchTokens(func(ctx context.Context) (*oauth2.Token, error) { return config.TokenSource(ctx).Token() })
	return nil
}

func (g gcs) Put(ctx context.Context, at location.Location, content []byte) error {
	target := Below(g.Address, "upload", "storage", "v1", "b", at.Bucket, "o")
	target.RawQuery = "uploadType=media&ifGenerationMatch=0&name=" + Escape(at.Key)
	_, answer, err := g.Call(ctx, http.MethodPost, target, http.Header{"Content-Type": {"application/octet-stream"}}, content)
	var stored struct{ Name string }
	if err == nil && (json.Unmarshal(answer, &stored) != nil || stored.Name != at.Key) {
		return g.Foreign("the answer does not name the stored object")
	}
	return err
}

func (g gcs) Get(ctx context.Context, at location.Location) ([]byte, error) {
	target := Below(g.Address, "storage", "v1", "b", at.Bucket, "o", at.Key)
	target.RawQuery = "alt=media"
	_, content, err := g.Call(ctx, http.MethodGet, target, nil, nil)
	return content, err
}

// page takes the generation for the version: the ETag also changes with the metadata.
func (g gcs) page(ctx context.Context, bucket, prefix, token string) (objects []Object, next string, _ error) {
	target := Below(g.Address, "storage", "v1", "b", bucket, "o")
	target.RawQuery = "fields=" + Escape("kind,nextPageToken,items(name,generation,size)") + "&prefix=" + Escape(prefix)
	if token != "" {
		target.RawQuery += "&pageToken=" + Escape(token)
	}
	_, answer, err := g.Call(ctx, http.MethodGet, target, nil, nil)
	if err != nil {
		return nil, "", err
	}
	var listing struct {
		Kind, NextPageToken string
		Items               []struct {
			Name, Generation string
			Size             int64 `json:",string"`
		}
	}
	if json.Unmarshal(answer, &listing) != nil || listing.Kind != "storage#objects" {
		return nil, "", g.Foreign("the answer is no listing of objects")
	}
	for _, object := range listing.Items {
		objects = append(objects, Object{object.Name, object.Generation, object.Size})
	}
	return objects, listing.NextPageToken, nil
}

func (g gcs) part(ctx context.Context, at location.Location, version, bytes string) ([]byte, string, error) {
	target := Below(g.Address, "storage", "v1", "b", at.Bucket, "o", at.Key)
	target.RawQuery = "alt=media&ifGenerationMatch=" + Escape(version)
	// Otherwise GCS unpacks an object whose Content-Encoding is gzip, and ignores the range.
	answered, content, err := g.Call(ctx, http.MethodGet, target, http.Header{"Range": {bytes}, "Accept-Encoding": {"gzip"}}, nil)
	return content, answered.Get("X-Goog-Generation"), err
}
