package storage

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

// azureVersion takes blobs of 5,000 MiB in one request.
const azureVersion = "2021-08-06"

type azure struct{ *Service }

// azureSettings looks a value up in its own setting, and then in the connection string.
type azureSettings struct {
	connector.Settings
	connection map[string]string
}

// get also returns the setting that has given the value.
func (s azureSettings) get(setting, part string) (value, from string) {
	if value = Text(s.Settings, setting); value != "" || s.connection[part] == "" {
		return value, setting
	}
	return s.connection[part], "connection_string"
}

func openAzure(own connector.Settings, below location.Location) (Remote, error) {
	settings := azureSettings{own, map[string]string{}}
	for part := range strings.SplitSeq(Text(own, "connection_string"), ";") {
		name, value, _ := strings.Cut(part, "=")
		settings.connection[strings.ToLower(strings.TrimSpace(name))] = strings.TrimSpace(value)
	}
	if strings.Contains(own.Get("connection_string"), connector.Unread) {
		settings.connection = map[string]string{"accountname": connector.Unread, "accountkey": connector.Unread}
	}
	account, _ := settings.get("account_name", "accountname")
	if account = cmp.Or(account, below.Account); account == "" {
		_, err := own.Require("account_name")
		return nil, err
	}
	address, from := settings.get("endpoint", "blobendpoint")
	if address == "" {
		address = cmp.Or(settings.connection["defaultendpointsprotocol"], "https") + "://" + account + ".blob." + cmp.Or(settings.connection["endpointsuffix"], "core.windows.net")
	}
	service, err := NewService("Azure", own, from, address)
	if err != nil {
		return nil, err
	}
	a := azure{service}
	if key, from := settings.get("account_key", "accountkey"); key != "" {
		return a, a.useKey(own, from, account, key)
	}
	if signature, from := settings.get("sas_token", "sharedaccesssignature"); signature != "" {
		return a, a.useSignature(own, from, signature)
	}
	if Text(own, "client_secret") == "" {
		_, err := own.Require("account_key")
		return nil, err
	}
	return a, a.useApplication(own)
}

func (a azure) useKey(settings connector.Settings, from, account, text string) error {
	key, err := base64.StdEncoding.DecodeString(text)
	if err != nil && !strings.Contains(text, connector.Unread) {
		return settings.Invalid(from, "must have a key in Base64")
	}
	a.login = func(request *http.Request, body []byte) error {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(signedText(request, account, len(body))))
		request.Header.Set("Authorization", "SharedKey "+account+":"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
		return nil
	}
	return nil
}

// signedText is what Shared Key signs of a request without a query.
func signedText(request *http.Request, account string, size int) string {
	lines, length := []string{request.Method}, ""
	if size > 0 {
		length = strconv.Itoa(size)
	}
	// The empty lines are standard headers that no request has.
	lines = append(lines, "", "", length, "", request.Header.Get("Content-Type"), "", "", "", request.Header.Get("If-None-Match"), "", "")
	for _, name := range slices.Sorted(maps.Keys(request.Header)) {
		if strings.HasPrefix(name, "X-Ms-") {
			lines = append(lines, strings.ToLower(name)+":"+request.Header.Get(name))
		}
	}
	return strings.Join(append(lines, "/"+account+request.URL.EscapedPath()), "\n")
}

func (a azure) useSignature(settings connector.Settings, from, signature string) error {
	query, err := url.ParseQuery(strings.TrimPrefix(signature, "?"))
	if (err != nil || !query.Has("sig")) && !strings.Contains(signature, connector.Unread) {
		return settings.Invalid(from, "must have a shared access signature, with its parameter sig")
	}
	a.login = func(request *http.Request, _ []byte) error {
		request.URL.RawQuery = query.Encode()
		return nil
	}
	return nil
}

func (a azure) useApplication(settings connector.Settings) error {
	tenant, err := settings.Require("tenant_id")
	if err != nil {
		return err
	}
	id, err := settings.Require("client_id")
	if err != nil {
		return err
	}
	authority, err := Address(settings, "authority_host", cmp.Or(Text(settings, "authority_host"), "https://login.microsoftonline.com"))
	if err != nil {
		return err
	}
	a.UseCredentials(Below(authority, tenant, "oauth2", "v2.0", "token"), id, Text(settings, "client_secret"), "https://storage.azure.com/.default")
	return nil
}

func (a azure) request(ctx context.Context, method string, at location.Location, header http.Header, body []byte) (http.Header, []byte, error) {
	header.Set("X-Ms-Version", azureVersion)
	header.Set("X-Ms-Date", time.Now().UTC().Format(http.TimeFormat))
	return a.Call(ctx, method, Below(Below(a.Address, at.Bucket), strings.Split(at.Key, "/")...), header, body)
}

func (a azure) Put(ctx context.Context, at location.Location, content []byte) error {
	header := http.Header{"Content-Type": {"application/octet-stream"}, "If-None-Match": {"*"}, "X-Ms-Blob-Type": {"BlockBlob"}}
	answered, _, err := a.request(ctx, http.MethodPut, at, header, content)
	if refused, is := errors.AsType[*Refusal](err); is && (refused.Code == "BlobAlreadyExists" || refused.Code == "ConditionNotMet") {
		return nil
	}
	if err == nil && answered.Get("ETag") == "" {
		return a.Foreign("a stored blob has no ETag")
	}
	return err
}

func (a azure) Get(ctx context.Context, at location.Location) ([]byte, error) {
	_, content, err := a.request(ctx, http.MethodGet, at, http.Header{}, nil)
	return content, err
}
