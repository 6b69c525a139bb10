package laketest

import (
	"crypto/tls"
	"encoding/json"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"nervix/generated/revision"
	"nervix/runtime/connector/servertest"
)

// Cloud has the bucket "lake". Its proxy plays the outages.
type Cloud struct {
	*servertest.Proxy
	URL string

	t     testing.TB
	fault atomic.Pointer[Fault]

	mu       sync.Mutex
	objects  map[string][]byte
	versions map[string]int
	tables   map[string]object
}

// Fault answers a request in place of the cloud. It may let the cloud serve it.
type Fault func(w http.ResponseWriter, r *http.Request, serve http.HandlerFunc)

type object = map[string]any

// NewCloud starts one, until the test ends. secure may be nil.
func NewCloud(t testing.TB, secure *tls.Config) *Cloud {
	c := &Cloud{t: t, objects: map[string][]byte{}, versions: map[string]int{}, tables: map[string]object{}}
	routes := http.NewServeMux()
	routes.HandleFunc("PUT /lake/{key...}", func(w http.ResponseWriter, r *http.Request) { c.put(w, r, r.PathValue("key")) })
	routes.HandleFunc("POST /upload/storage/v1/b/lake/o", func(w http.ResponseWriter, r *http.Request) { c.put(w, r, r.URL.Query().Get("name")) })
	routes.HandleFunc("GET /lake/{key...}", c.get)
	routes.HandleFunc("GET /storage/v1/b/lake/o/{key}", c.get)
	routes.HandleFunc("GET /lake/{$}", c.listS3)
	routes.HandleFunc("GET /storage/v1/b/lake/o", c.listGCS)
	routes.HandleFunc("GET /lake", c.listAzure)
	routes.HandleFunc("GET /v1/config", func(w http.ResponseWriter, _ *http.Request) { answer(w, object{"overrides": object{"prefix": "main"}}) })
	routes.HandleFunc("/v1/main/namespaces/{namespace}/tables/{table}", c.serveTable)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if fault := c.fault.Load(); fault != nil {
			(*fault)(w, r, routes.ServeHTTP)
		} else {
			routes.ServeHTTP(w, r)
		}
	}))
	server.Config.ErrorLog = log.New(io.Discard, "", 0) // tests break handshakes on purpose
	if server.TLS = secure; secure != nil {
		server.StartTLS()
	} else {
		server.Start()
	}
	t.Cleanup(server.Close)
	c.Proxy = servertest.NewProxy(t, server.Listener.Addr().String())
	c.URL = strings.Replace(server.URL, server.Listener.Addr().String(), c.Address, 1)
	return c
}

// Play gives all requests to a fault until mend is called.
func (c *Cloud) Play(fault Fault) (mend func()) {
	c.fault.Store(&fault)
	return func() { c.fault.Store(nil) }
}

// Refuse is a fault that gives one answer to all.
func Refuse(status int, body string) Fault {
	return func(w http.ResponseWriter, _ *http.Request, _ http.HandlerFunc) { http.Error(w, body, status) }
}

// Client returns one of a type, with a login. Further pairs replace or add settings, and an empty value removes one.
func (c *Cloud) Client(system string, pairs ...string) *revision.Client {
	settings := map[string]map[string]string{
		"S3":           {"endpoint": c.URL, "access_key_id": AccessKey, "secret_access_key": SecretKey},
		"GCS":          {"service_path": c.URL, "token": SecretKey},
		"AZURE_BLOB":   {"endpoint": c.URL, "account_name": "account", "account_key": SecretKey},
		"ICEBERG_REST": {"uri": c.URL},
	}[system]
	for pair := range slices.Chunk(pairs, 2) {
		settings[pair[0]] = pair[1]
	}
	client := &revision.Client{Name: "c", System: system}
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		if settings[key] != "" {
			client.Settings = append(client.Settings, revision.Setting{Key: key, Value: settings[key]})
		}
	}
	return client
}

// Objects returns those whose keys have a prefix.
func (c *Cloud) Objects(prefix string) map[string][]byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	found := maps.Clone(c.objects)
	maps.DeleteFunc(found, func(key string, _ []byte) bool { return !strings.HasPrefix(key, prefix) })
	return found
}

func (c *Cloud) put(w http.ResponseWriter, r *http.Request, key string) {
	content, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	switch exists := c.objects[key] != nil; {
	case exists && r.Header.Get("X-Ms-Blob-Type") != "":
		http.Error(w, "<Code>BlobAlreadyExists</Code>", http.StatusConflict)
	case exists && r.Header.Get("If-None-Match") == "*":
		http.Error(w, "<Code>PreconditionFailed</Code>", http.StatusPreconditionFailed)
	case exists && r.URL.Query().Get("ifGenerationMatch") == "0":
		http.Error(w, `{"error":{"errors":[{"reason":"conditionNotMet"}]}}`, http.StatusPreconditionFailed)
	default:
		c.objects[key] = content
		c.versions[key]++
		w.Header().Set("ETag", `"1"`)
		answer(w, object{"name": key})
	}
}

func answer(w http.ResponseWriter, body object) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(body) // the client notices
}
