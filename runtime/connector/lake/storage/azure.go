package storage

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/xml"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
	"nervix/runtime/net/location"
)

// azureVersion takes blobs of 5,000 MiB in one request.
const azureVersion = "2021-08-06"

type azure struct{ *Service }

func openAzure(settings connector.Settings, below location.Location, host connector.HostIdentity) (_ Remote, err error) {
	var c clientconfig.AzureBlob
	if err := settings.Read(&c); err != nil {
		return nil, err
	}
	connection := map[string]string{}
	for part := range strings.SplitSeq(c.ConnectionString, ";") {
		name, value, _ := strings.Cut(part, "=")
		connection[strings.ToLower(strings.TrimSpace(name))] = strings.TrimSpace(value)
	}
	if strings.Contains(c.ConnectionString, connector.Unread) {
		connection = map[string]string{"accountname": connector.Unread, "accountkey": connector.Unread}
	}
	// get looks into the connection string for a setting that is absent, and also returns where the value is from.
	get := func(value, setting, part string) (string, string) {
		if value != "" || connection[part] == "" {
			return value, setting
		}
		return connection[part], "connection_string"
	}
	account := cmp.Or(c.AccountName, connection["accountname"], below.Account)
	if account == "" {
		return nil, settings.Missing("account_name")
	}
	server := cmp.Or(below.Host, account+".blob.core.windows.net")
	if suffix := connection["endpointsuffix"]; suffix != "" {
		server = account + ".blob." + suffix
	}
	address, addressFrom := get(c.Endpoint, "endpoint", "blobendpoint")
	key, keyFrom := get(c.AccountKey, "account_key", "accountkey")
	signature, signatureFrom := get(c.SASToken, "sas_token", "sharedaccesssignature")
	var a azure
	a.Service, err = NewService("Azure", settings, addressFrom, cmp.Or(address, cmp.Or(connection["defaultendpointsprotocol"], "https")+"://"+server), c.Timeout)
	switch {
	case err != nil:
	case c.HostIdentity && cmp.Or(key, signature, c.ClientSecret) != "":
		err = settings.Invalid("host_identity", BesideALogin)
	case c.HostIdentity:
		a.useBearer(func(ctx context.Context, to *url.URL) (string, error) { return host.Azure(ctx, to, c.ClientID) })
	case key != "":
		err = a.useKey(settings, keyFrom, account, key)
	case signature != "":
		err = a.useSignature(settings, signatureFrom, signature)
	default:
		err = a.useApplication(settings, &c)
	}
	return a, err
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

// signedText is what Shared Key signs of a request.
func signedText(request *http.Request, account string, size int) string {
	lines, length := []string{request.Method}, ""
	if size > 0 {
		length = strconv.Itoa(size)
	}
	// The empty lines are standard headers that no request has.
	lines = append(lines, "", "", length, "", request.Header.Get("Content-Type"), "", "",
		request.Header.Get("If-Match"), request.Header.Get("If-None-Match"), "", request.Header.Get("Range"))
	for _, name := range slices.Sorted(maps.Keys(request.Header)) {
		if strings.HasPrefix(name, "X-Ms-") {
			lines = append(lines, strings.ToLower(name)+":"+request.Header.Get(name))
		}
	}
	lines = append(lines, "/"+account+request.URL.EscapedPath())
	query := request.URL.Query()
	for _, name := range slices.Sorted(maps.Keys(query)) {
		lines = append(lines, name+":"+query.Get(name))
	}
	return strings.Join(lines, "\n")
}

func (a azure) useSignature(settings connector.Settings, from, signature string) error {
	query, err := url.ParseQuery(strings.TrimPrefix(signature, "?"))
	if (err != nil || !query.Has("sig")) && !strings.Contains(signature, connector.Unread) {
		return settings.Invalid(from, "must have a shared access signature, with its parameter sig")
	}
	a.login = func(request *http.Request, _ []byte) error {
		request.URL.RawQuery = strings.TrimPrefix(request.URL.RawQuery+"&"+query.Encode(), "&")
		return nil
	}
	return nil
}

func (a azure) useApplication(settings connector.Settings, c *clientconfig.AzureBlob) error {
	switch {
	case c.ClientSecret == "":
		return settings.Missing("account_key")
	case c.TenantID == "":
		return settings.Missing("tenant_id")
	case c.ClientID == "":
		return settings.Missing("client_id")
	}
	authority, err := formOf("authority_host").URL(settings, strings.TrimRight(c.AuthorityHost, "/"))
	if err == nil {
		a.UseCredentials(Below(authority, c.TenantID, "oauth2", "v2.0", "token"), c.ClientID, c.ClientSecret, url.Values{"scope": {"https://storage.azure.com/.default"}})
	}
	return err
}

func (a azure) target(at location.Location) *url.URL {
	return Below(Below(a.Address, at.Bucket), strings.Split(at.Key, "/")...)
}

func (a azure) request(ctx context.Context, method string, target *url.URL, header http.Header, body []byte) (http.Header, []byte, error) {
	header.Set("X-Ms-Version", azureVersion)
	header.Set("X-Ms-Date", time.Now().UTC().Format(http.TimeFormat))
	return a.Call(ctx, method, target, header, body)
}

func (a azure) Put(ctx context.Context, at location.Location, content []byte) error {
	header := http.Header{"Content-Type": {"application/octet-stream"}, "If-None-Match": {"*"}, "X-Ms-Blob-Type": {"BlockBlob"}}
	answered, _, err := a.request(ctx, http.MethodPut, a.target(at), header, content)
	if err == nil && answered.Get("ETag") == "" {
		return a.Foreign("a stored blob has no ETag")
	}
	return err
}

func (a azure) Get(ctx context.Context, at location.Location) ([]byte, error) {
	_, content, err := a.request(ctx, http.MethodGet, a.target(at), http.Header{}, nil)
	return content, err
}

func (a azure) page(ctx context.Context, container, prefix, token string) (objects []Object, next string, _ error) {
	target := Below(a.Address, container)
	target.RawQuery = "restype=container&comp=list"
	if prefix != "" {
		target.RawQuery += "&prefix=" + Escape(prefix)
	}
	if token != "" {
		target.RawQuery += "&marker=" + Escape(token)
	}
	_, answer, err := a.request(ctx, http.MethodGet, target, http.Header{}, nil)
	if err != nil {
		return nil, "", err
	}
	var listing struct {
		XMLName    xml.Name `xml:"EnumerationResults"`
		NextMarker string
		Blobs      []struct {
			Name struct {
				Text    string `xml:",chardata"`
				Encoded bool   `xml:",attr"`
			}
			Tag  string `xml:"Properties>Etag"`
			Size int64  `xml:"Properties>Content-Length"`
		} `xml:"Blobs>Blob"`
	}
	if xml.Unmarshal(answer, &listing) != nil {
		return nil, "", a.Foreign("the answer is no listing of blobs")
	}
	for _, blob := range listing.Blobs {
		if blob.Name.Encoded {
			if blob.Name.Text, err = url.PathUnescape(blob.Name.Text); err != nil {
				return nil, "", a.Foreign("a listed name is not encoded")
			}
		}
		objects = append(objects, Object{blob.Name.Text, bare(blob.Tag), blob.Size})
	}
	return objects, listing.NextMarker, nil
}

func (a azure) part(ctx context.Context, at location.Location, version, bytes string) ([]byte, string, error) {
	answered, content, err := a.request(ctx, http.MethodGet, a.target(at), http.Header{"Range": {bytes}, "If-Match": {`"` + version + `"`}}, nil)
	return content, bare(answered.Get("ETag")), err
}
