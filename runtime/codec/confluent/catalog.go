package confluent

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/text/charset"
)

const (
	requestTimeout = 10 * time.Second
	largestSchema  = 8 << 20  // bytes
	largestCatalog = 64 << 20 // bytes of a directory
	mostReferences = 256      // of one schema, direct or not
)

// The formats as a registry names them.
const (
	formatAvro     = "AVRO"
	formatJSON     = "JSON"
	formatProtobuf = "PROTOBUF"
)

// document is a schema as a registry answers with it.
type document struct {
	ID         uint32      `json:"id"`
	Format     string      `json:"schemaType"`
	Text       string      `json:"schema"`
	References []reference `json:"references"`
	ErrorCode  int         `json:"error_code"`
	// referenced are the texts of the references of an AVRO schema, each behind those that it needs.
	referenced []string
}

type reference struct {
	Subject string `json:"subject"`
	Version int    `json:"version"`
}

// catalog is where a client finds schemas: uploaded files first, then the registry.
type catalog struct {
	client     string
	uploaded   map[uint32]*document
	registries []*url.URL
	token      string
	web        http.Client
}

// errUnknown tells that the catalog certainly lacks a schema.
var errUnknown = errors.New("no such schema")

var certificates = clienttls.Names{
	AuthoritiesFile: "schema.registry.ssl.ca.location",
	CertificateFile: "schema.registry.ssl.certificate.location", KeyFile: "schema.registry.ssl.key.location",
}

func openCatalog(client string, settings connector.Settings) (*catalog, error) {
	c := &catalog{client: client, uploaded: map[uint32]*document{}, token: settings.Get("schema.registry.bearer.auth.token")}
	login := cmp.Or(settings.Get("schema.registry.basic.auth.user.info"), settings.Get("basic.auth.user.info"))
	for address := range strings.FieldsSeq(strings.ReplaceAll(settings.Get(settingRegistry), ",", " ")) {
		parsed, err := url.Parse(address)
		if err != nil || parsed.Scheme != "http" && parsed.Scheme != "https" || parsed.Host == "" {
			return nil, settings.Invalid(settingRegistry, "must be http:// or https:// addresses")
		}
		if user, password, _ := strings.Cut(login, ":"); login != "" {
			parsed.User = url.UserPassword(user, password)
		}
		c.registries = append(c.registries, parsed)
	}
	config, err := clienttls.Config(settings, certificates)
	if err != nil {
		return nil, err
	}
	// Requests are rare. Without idle connections there is nothing to close.
	c.web = http.Client{Timeout: requestTimeout, Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}}
	return c, c.readUploaded(settings)
}

var (
	fileName    = regexp.MustCompile(`^(\d+)(?:[-_.].*)?\.(avsc|json|proto)$`)
	fileFormats = map[string]string{"avsc": formatAvro, "json": formatJSON, "proto": formatProtobuf}
)

func (c *catalog) readUploaded(settings connector.Settings) error {
	directory := strings.TrimSpace(settings.Get(settingDirectory))
	if directory == "" {
		return nil
	}
	entries, err := os.ReadDir(directory)
	if err != nil {
		return settings.Invalid(settingDirectory, "names no directory that can be read")
	}
	total := 0
	for _, entry := range entries {
		parts := fileName.FindStringSubmatch(entry.Name())
		if parts == nil {
			continue
		}
		id, err := strconv.ParseUint(parts[1], 10, 31)
		if err != nil || c.uploaded[uint32(id)] != nil {
			return settings.Invalid(settingDirectory, "has an id twice or out of range: "+parts[1])
		}
		text, ok := readSchema(filepath.Join(directory, entry.Name()))
		if !ok {
			return settings.Invalid(settingDirectory, "has a file that is too large or cannot be read: "+entry.Name())
		}
		if total += len(text); total > largestCatalog {
			return settings.Invalid(settingDirectory, "has more than 64 MiB of schemas")
		}
		c.uploaded[uint32(id)] = &document{ID: uint32(id), Format: fileFormats[parts[2]], Text: text}
	}
	if len(c.uploaded) == 0 {
		return settings.Invalid(settingDirectory, "has no file named like 7.avsc, 7.json or 7.proto")
	}
	return nil
}

func readSchema(path string) (string, bool) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() > largestSchema {
		return "", false
	}
	text, err := os.ReadFile(path)
	return string(charset.TrimMark(text)), err == nil
}

// byID returns a schema. Every failure but errUnknown can pass.
func (c *catalog) byID(ctx context.Context, id uint32) (*document, error) {
	if found := c.uploaded[id]; found != nil {
		return found, nil
	}
	found, err := c.get(ctx, fmt.Sprint("schemas/ids/", id))
	if err != nil {
		return nil, err
	}
	found.ID = id
	return found, c.follow(ctx, found, found.References, map[reference]bool{})
}

// version returns a version of a subject, without the texts of its references.
func (c *catalog) version(ctx context.Context, subject, version string) (*document, error) {
	return c.get(ctx, "subjects/"+url.PathEscape(subject)+"/versions/"+version)
}

// follow fetches references. One that is gone or too many is left out; the parser then names what it lacks.
func (c *catalog) follow(ctx context.Context, root *document, references []reference, seen map[reference]bool) error {
	for _, next := range references {
		if root.Format != formatAvro || seen[next] || len(seen) == mostReferences {
			continue
		}
		seen[next] = true
		found, err := c.version(ctx, next.Subject, strconv.Itoa(next.Version))
		if errors.Is(err, errUnknown) {
			continue
		}
		if err == nil {
			err = c.follow(ctx, root, found.References, seen)
		}
		if err != nil {
			return err
		}
		root.referenced = append(root.referenced, found.Text)
	}
	return nil
}

// get returns the answer of the first registry that gives one.
func (c *catalog) get(ctx context.Context, path string) (*document, error) {
	failed := errUnknown
	for _, registry := range c.registries {
		found, err := c.ask(ctx, registry.JoinPath(path))
		if err == nil || errors.Is(err, errUnknown) {
			return found, err
		}
		if named, is := errors.AsType[*url.Error](err); is {
			err = named.Err // the address holds the login
		}
		failed = (&failure.SchemaRegistryUnavailable{Client: c.client}).WithCause(err)
	}
	return nil, failed
}

func (c *catalog) ask(ctx context.Context, address *url.URL) (*document, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address.String(), nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", "application/vnd.schemaregistry.v1+json, application/json")
	if c.token != "" {
		request.Header.Set("Authorization", "Bearer "+c.token)
	}
	response, err := c.web.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer := &document{Format: formatAvro}
	err = json.NewDecoder(io.LimitReader(response.Body, largestSchema)).Decode(answer)
	switch {
	// Only the registry's own codes count: the 404 of a proxy or a wrong path must not condemn records.
	case response.StatusCode == http.StatusNotFound && answer.ErrorCode/100 == http.StatusNotFound:
		return nil, errUnknown
	case response.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("it answers with status %d", response.StatusCode)
	case err != nil || answer.Text == "":
		return nil, errors.New("its answer is no schema")
	}
	return answer, nil
}
