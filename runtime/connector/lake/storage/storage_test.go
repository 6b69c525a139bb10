package storage

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"path"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector/lake/laketest"
	"nervix/runtime/net/certificate/certificatetest"
	"nervix/runtime/net/location"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	systems = []string{"S3", "GCS", "AZURE_BLOB"}
	place   = location.Location{Bucket: "lake", Key: "a/k=%2F b+ä/c"}
)

func opened(t *testing.T, client *revision.Client) Remote {
	store, err := OpenRemote(client, place, nil)
	require.NoError(t, err)
	t.Cleanup(store.Close)
	return store
}

// keepsTheFirst shows that a name that exists takes no other content.
func keepsTheFirst(t *testing.T, store Remote, at location.Location) {
	_, err := store.Get(t.Context(), at)
	require.True(t, Refused(err, http.StatusNotFound), "%v", err)
	require.NoError(t, store.Put(t.Context(), at, []byte("first")))
	require.Error(t, Write(t.Context(), store, at, []byte("second"), new(sync.Map)))
	require.NoError(t, Write(t.Context(), store, at, []byte("first"), new(sync.Map)))
	content, err := store.Get(t.Context(), at)
	require.NoError(t, err)
	require.Equal(t, "first", string(content))
	listsAndReads(t, bucket{store.(paged)}, at)
}

// listsAndReads finds an object that holds "first".
func listsAndReads(t *testing.T, archive Archive, at location.Location) {
	folder, name := path.Split(at.Key)
	at.Key = path.Clean(folder)
	var found Object
	require.NoError(t, archive.List(t.Context(), at, func(object Object) {
		if object.Name == name {
			found = object
		}
	}))
	require.EqualValues(t, len("first"), found.Size)
	part := make([]byte, 3)
	require.NoError(t, archive.Read(t.Context(), at, found, part, 1))
	require.Equal(t, "irs", string(part))
	for _, other := range []Object{{name, "7", 5}, {name + "x", found.Version, 5}} {
		require.ErrorIs(t, archive.Read(t.Context(), at, other, part, 1), ErrChanged)
	}
}

func TestTLSWithACertificateOfTheClient(t *testing.T) {
	authority, mine := certificatetest.Mounted(t)
	secure, err := authority.Server(true, "127.0.0.1")
	require.NoError(t, err)
	for _, system := range systems {
		cloud := laketest.NewCloud(t, secure)
		require.ErrorContains(t, opened(t, cloud.Client(system)).Put(t.Context(), place, nil), "unknown authority")
		require.Error(t, opened(t, cloud.Client(system, "tls_ca_file", mine+"/ca.crt")).Put(t.Context(), place, nil))
		keepsTheFirst(t, opened(t, cloud.Client(system, "tls_ca_file", mine+"/ca.crt", "tls_cert_file", mine+"/tls.crt", "tls_key_file", mine+"/tls.key")), place)
		require.Contains(t, cloud.Objects(""), place.Key)
	}
}

func TestOnlyTheStoresOwnConfirmationCounts(t *testing.T) {
	for _, system := range systems {
		cloud := laketest.NewCloud(t, nil)
		store := opened(t, cloud.Client(system))
		for want, fault := range map[string]laketest.Fault{
			`status 503 Service Unavailable \(SlowDown\)$`: laketest.Refuse(503, "<Error><Code>SlowDown</Code><Message>private</Message></Error>"),
			`status 403 Forbidden \(quotaExceeded\)$`:      laketest.Refuse(403, `{"error":{"message":"private","errors":[{"reason":"quotaExceeded"}]}}`),
			`status 409 Conflict$`:                         laketest.Refuse(409, "<Code>private words</Code>"),
			`has no ETag$|does not name the stored`:        laketest.Refuse(200, "private"),
			`status 307 Temporary Redirect, because the bucket lies in eu-west-1;`: func(w http.ResponseWriter, r *http.Request, _ http.HandlerFunc) {
				w.Header().Set("X-Amz-Bucket-Region", "eu-west-1")
				http.Redirect(w, r, cloud.URL+"/private", http.StatusTemporaryRedirect)
			},
		} {
			cloud.Play(fault)
			err := store.Put(t.Context(), place, []byte("a"))
			require.Regexp(t, want, err)
			require.NotContains(t, err.Error(), "private")
		}
		thaw := cloud.Freeze()
		err := opened(t, cloud.Client(system, "timeout_ms", "20")).Put(t.Context(), place, []byte("a"))
		thaw()
		require.Regexp(t, "did not answer within 20ms|timeout", err)
	}
}

func TestAStoreWithoutConditionalWrites(t *testing.T) {
	cloud := laketest.NewCloud(t, nil)
	cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if r.Header.Get("If-None-Match") != "" {
			w.WriteHeader(http.StatusNotImplemented)
			return
		}
		serve(w, r)
	})
	require.NoError(t, opened(t, cloud.Client("S3")).Put(t.Context(), place, []byte("a")))
	require.Len(t, cloud.Objects(""), 1)
}

func TestAddressesWithoutAnEndpoint(t *testing.T) {
	cloud := laketest.NewCloud(t, nil)
	amazon := opened(t, cloud.Client("S3", "endpoint", "", "s3.region", "eu-west-1")).(*s3)
	require.Equal(t, "https://lake.s3.eu-west-1.amazonaws.com/a", amazon.target(location.Location{Bucket: "lake", Key: "a"}).String())
	require.Equal(t, "https://s3.eu-west-1.amazonaws.com/my.lake/a", amazon.target(location.Location{Bucket: "my.lake", Key: "a"}).String())
	require.Equal(t, "https://storage.googleapis.com", opened(t, cloud.Client("GCS", "service_path", "")).(gcs).Address.String())
	require.Equal(t, "https://account.blob.core.windows.net", opened(t, cloud.Client("AZURE_BLOB", "endpoint", "")).(azure).Address.String())
	below, _ := location.Parse("AZURE_BLOB", "abfss://c@onelake.dfs.fabric.microsoft.com/a")
	fabric, err := OpenRemote(cloud.Client("AZURE_BLOB", "endpoint", ""), below, nil)
	require.NoError(t, err)
	require.Equal(t, "https://onelake.blob.fabric.microsoft.com", fabric.(azure).Address.String())
}

func TestHeadersThatBucketsDemand(t *testing.T) {
	const sse, key = "X-Amz-Server-Side-Encryption", "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="
	for kind, want := range map[string]http.Header{
		"none": {"Content-Md5": {"DMF1ucDxtqgxw5niaXcmYQ=="}}, "s3": {sse: {"AES256"}}, "KMS": {sse: {"aws:kms"}, sse + "-Aws-Kms-Key-Id": {key}},
		"custom": {sse + "-Customer-Algorithm": {"AES256"}, sse + "-Customer-Key": {key}, sse + "-Customer-Key-Md5": {"cLyPS3KoaSFGi/joRB3OUQ=="}},
	} {
		cloud := laketest.NewCloud(t, nil)
		cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
			assert.Subset(t, r.Header, want)
			serve(w, r)
		})
		require.NoError(t, opened(t, cloud.Client("S3", "s3.sse.type", kind, "s3.sse.key", key)).Put(t.Context(), place, []byte("a")))
	}
}

func serviceAccount(t *testing.T, kind, login string) string {
	key, err := rsa.GenerateKey(rand.Reader, 1024)
	require.NoError(t, err)
	text, err := json.Marshal(map[string]string{
		"type": kind, "client_email": "me@example.com", "token_uri": login,
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})),
	})
	require.NoError(t, err)
	return string(text)
}

func TestLogins(t *testing.T) {
	cloud := laketest.NewCloud(t, nil)
	var seen atomic.Value
	var tokens atomic.Int32
	cloud.Play(func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc) {
		if strings.HasSuffix(r.URL.Path, "/token") {
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprintf(w, `{"access_token":"%d%s/%s/%s","expires_in":3600}`, tokens.Add(1), r.URL.Path, r.FormValue("grant_type"), r.FormValue("client_secret"))
			return
		}
		seen.Store(r.Header.Get("Authorization") + "|" + r.Header.Get("X-Amz-Security-Token") + r.URL.Query().Get("sig"))
		serve(w, r)
	})
	account := serviceAccount(t, "service_account", cloud.URL+"/token")
	for _, c := range []struct {
		client *revision.Client
		want   string
	}{
		{cloud.Client("S3", "s3.session-token", "more", "region", "eu"), `^AWS4-HMAC-SHA256 Credential=test/\d+/eu/s3/aws4_request, .*\|more$`},
		{cloud.Client("S3", "access_key_id", "", "allow_anonymous", "true"), `^\|$`},
		{cloud.Client("GCS"), `^Bearer testtesttest\|$`},
		{cloud.Client("GCS", "gcs.no-auth", "true"), `^\|$`},
		{cloud.Client("GCS", "token", "", "allow_anonymous", "true"), `^\|$`},
		{cloud.Client("GCS", "token", "", "credentials_json", account), `^Bearer 1/token/.*jwt-bearer/\|$`},
		{cloud.Client("GCS", "token", "", "credentials_json", base64.StdEncoding.EncodeToString([]byte(account))), `^Bearer 1/token/`},
		{cloud.Client("AZURE_BLOB"), `^SharedKey account:\S{44}\|$`},
		{cloud.Client("AZURE_BLOB", "account_key", "", "adls.sas-token", "?sv=1&sig=a%2Bb"), `^\|a\+b$`},
		{cloud.Client("AZURE_BLOB", "account_key", "", "account_name", "", "endpoint", "", "connection_string", "AccountName=other;AccountKey=YQ==;BlobEndpoint="+cloud.URL), `^SharedKey other:`},
		{
			cloud.Client("AZURE_BLOB", "account_key", "", "tenant_id", "t", "client_id", "c", "client_secret", "s", "authority_host", cloud.URL),
			`^Bearer 1/t/oauth2/v2.0/token/client_credentials/s\|$`,
		},
	} {
		tokens.Store(0)
		store := opened(t, c.client)
		for range 2 { // with the same token
			require.NoError(t, store.Put(t.Context(), place.Below(rand.Text()), []byte("a")))
			require.Regexp(t, c.want, seen.Load())
		}
	}

	store := opened(t, cloud.Client("GCS", "token", "", "credentials_json", account))
	require.NoError(t, store.Put(t.Context(), place, nil))
	cloud.Play(laketest.Refuse(http.StatusUnauthorized, `{"error":"invalid_grant","error_description":"private"}`))
	require.EqualError(t, store.Put(t.Context(), place, nil), "GCS answered with status 401 Unauthorized (invalid_grant)")
	require.EqualError(t, store.Put(t.Context(), place, nil), "the login of GCS answered with status 401 Unauthorized (invalid_grant)", "a refused token is fetched again")
}

func TestNoLoginOfTheHostIsUsed(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "host")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "host")
	t.Setenv("AZURE_STORAGE_KEY", "aG9zdA==")
	for _, system := range systems {
		require.ErrorIs(t, Check(&revision.Client{Name: "c", System: system}), failure.CodeConnectorSettingMissing)
	}
	cloud := laketest.NewCloud(t, nil)
	require.ErrorContains(t, Check(cloud.Client("GCS", "token", "", "credentials_json", serviceAccount(t, "external_account", cloud.URL))), "must be the key of a service account")
}
