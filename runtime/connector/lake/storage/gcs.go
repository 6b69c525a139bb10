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

	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

// gcs speaks the JSON API, which emulators have too.
type gcs struct{ *Service }

func openGCS(settings connector.Settings) (Remote, error) {
	address := cmp.Or(Text(settings, "service_path"), Text(settings, "endpoint"), "https://storage.googleapis.com")
	service, err := NewService("GCS", settings, "service_path", strings.TrimSuffix(strings.TrimRight(address, "/"), "/storage/v1"))
	if err != nil {
		return nil, err
	}
	g := gcs{service}
	never, err := Flag(settings, "no_auth", false)
	if err != nil {
		return nil, err
	}
	anonymous, err := Flag(settings, "allow_anonymous", false)
	switch {
	case err != nil || never:
		return g, err
	case Text(settings, "token") != "":
		return g, service.UseToken(settings, "token")
	case anonymous && Text(settings, "credentials_json") == "":
		return g, nil
	}
	return g, g.useAccount(settings)
}

// useAccount takes only the key of a service account. Other kinds of credentials name files, programs and addresses of the host.
func (g gcs) useAccount(settings connector.Settings) error {
	const setting = "credentials_json"
	text, err := settings.Require(setting)
	if err != nil || strings.Contains(text, connector.Unread) {
		return err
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
	err = json.Unmarshal([]byte(text), &account)
	if key, _ := pem.Decode([]byte(account.Key)); err != nil || key == nil || account.Type != "service_account" || account.Email == "" {
		return settings.Invalid(setting, "must be the key of a service account")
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
	switch {
	case Refused(err, http.StatusPreconditionFailed):
		return g.confirm(ctx, at, err)
	case err == nil && (json.Unmarshal(answer, &stored) != nil || stored.Name != at.Key):
		return g.Foreign("the answer does not name the stored object")
	}
	return err
}

// confirm returns a refusal unless the object exists: a policy of the organisation refuses with the same status. A login
// that may only write has to believe it.
func (g gcs) confirm(ctx context.Context, at location.Location, refusal error) error {
	_, _, err := g.Call(ctx, http.MethodGet, Below(g.Address, "storage", "v1", "b", at.Bucket, "o", at.Key), nil, nil)
	switch {
	case Refused(err, http.StatusNotFound):
		return refusal
	case Refused(err, http.StatusForbidden):
		return nil
	}
	return err
}

func (g gcs) Get(ctx context.Context, at location.Location) ([]byte, error) {
	target := Below(g.Address, "storage", "v1", "b", at.Bucket, "o", at.Key)
	target.RawQuery = "alt=media"
	_, content, err := g.Call(ctx, http.MethodGet, target, nil, nil)
	return content, err
}
