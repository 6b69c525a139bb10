package lake

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/connector/remote"
	"nervix/runtime/net/httprule"
)

// catalog is one table in a REST catalogue. One goroutine uses it at a time.
type catalog struct {
	*storage.Service
	config clientconfig.IcebergRest
	header http.Header
	// name is the levels of the namespace, and then the table.
	name []string
	// table is nil until the catalogue has told its configuration.
	table *url.URL
}

// CheckCatalog is the Check of an ICEBERG_REST client.
func CheckCatalog(client *revision.Client, _ bool) error {
	_, err := openCatalog(connector.SinkConfig{Catalog: client}, nil)
	return err
}

// openCatalog makes no connection. The sink has no client of a storage if the settings are only checked.
func openCatalog(sink connector.SinkConfig, name []string) (c *catalog, err error) {
	c = &catalog{header: http.Header{"Content-Type": {"application/json"}}, name: name}
	settings := connector.SettingsOf(sink.Catalog)
	if err := settings.Read(&c.config); err != nil {
		return nil, err
	}
	if c.Service, err = storage.NewService("the catalogue", settings, "uri", c.config.URI, c.config.Timeout); err != nil {
		return nil, err
	}
	for _, key := range settings.Keys() {
		if header, is := strings.CutPrefix(key, "header."); is {
			value := strings.TrimSpace(settings.Get(key))
			if fault := cmp.Or(httprule.NameFault(header), httprule.ValueFault(value)); fault != "" {
				return nil, settings.Invalid(key, "is a header that "+fault)
			}
			c.Header.Set(header, value)
		}
	}
	return c, c.chooseLogin(settings, sink)
}

func (c *catalog) chooseLogin(settings connector.Settings, sink connector.SinkConfig) error {
	switch own, signed := &c.config, c.config.RestSigv4Enabled; {
	case own.HostIdentity && (signed || own.Credential != "" || own.Token != ""):
		return settings.Invalid("host_identity", storage.BesideALogin)
	case own.HostIdentity:
		c.UseGoogle(sink.Host)
	case signed && sink.Client == nil:
	case signed && sink.Client.System != "S3":
		return settings.Invalid("rest.sigv4-enabled", "needs an emitter ON S3, whose keys sign the requests")
	case signed:
		return c.UseKeys(sink.Client, sink.Host, own.RestSigningName, own.RestSigningRegion)
	case own.Credential != "":
		form := remote.HTTP("oauth2-server-uri")
		form.Example, form.Fits = "https://host/token, without a login", func(address *url.URL) bool { return address.User == nil }
		login, err := form.URL(settings, cmp.Or(own.OAuth2ServerURI, storage.Below(c.Address, "v1", "oauth", "tokens").String()))
		if err != nil {
			return err
		}
		id, secret, both := strings.Cut(own.Credential, ":")
		if !both {
			id, secret = "", id
		}
		parameters := url.Values{"scope": {own.Scope}, "audience": {own.Audience}, "resource": {own.Resource}}
		maps.DeleteFunc(parameters, func(_ string, values []string) bool { return values[0] == "" })
		c.UseCredentials(login, id, secret, parameters)
	case own.Token != "":
		return c.UseToken(settings, own.Token)
	}
	return nil
}

// unfit is the failure of a table that can take no row.
func (c *catalog) unfit(reason string) *failure.UnfitTable {
	return &failure.UnfitTable{Table: strings.Join(c.name, "."), Reason: reason}
}

// configure learns where the table is. Of the configuration only the prefix counts: another address would get the login.
func (c *catalog) configure(ctx context.Context) error {
	target := storage.Below(c.Address, "v1", "config")
	if warehouse := c.config.Warehouse; warehouse != "" {
		target.RawQuery = "warehouse=" + storage.Escape(warehouse)
	}
	_, answer, err := c.Call(ctx, http.MethodGet, target, c.header, nil)
	if err != nil {
		return err
	}
	var config struct{ Defaults, Overrides struct{ Prefix string } }
	if json.Unmarshal(answer, &config) != nil {
		return c.Foreign("its configuration cannot be read")
	}
	target = storage.Below(c.Address, "v1")
	// Catalogues send a prefix with its slashes, and encoded already.
	for level := range strings.FieldsFuncSeq(cmp.Or(config.Overrides.Prefix, c.config.Prefix, config.Defaults.Prefix), func(r rune) bool { return r == '/' }) {
		if plain, err := url.PathUnescape(level); err == nil {
			level = plain
		}
		target = storage.Below(target, level)
	}
	last := len(c.name) - 1
	c.table = storage.Below(target, "namespaces", strings.Join(c.name[:last], "\x1f"), "tables", c.name[last])
	return nil
}

// load returns the present state of the table.
func (c *catalog) load(ctx context.Context) (*metadata, error) {
	if c.table == nil {
		if err := c.configure(ctx); err != nil {
			return nil, err
		}
	}
	loaded, err := c.exchange(ctx, http.MethodGet, nil)
	if storage.Refused(err, http.StatusNotFound) {
		c.table = nil // a warehouse that is made again may have another prefix
		return nil, c.unfit("does not exist in the catalogue")
	}
	return loaded, err
}

// errOvertaken tells that the table has changed since it was loaded.
var errOvertaken = errors.New("other writers commit to the table first")

// commit makes a snapshot the head of the main branch, unless that has moved since base. After any other failure the outcome is unknown.
func (c *catalog) commit(ctx context.Context, base *metadata, added *snapshot) error {
	type object = map[string]any
	head := object{"action": "set-snapshot-ref", "ref-name": mainBranch, "type": "branch", "snapshot-id": added.ID}
	for name, value := range base.Refs[mainBranch] {
		if head[name] == nil {
			head[name] = value // how long the branch keeps its snapshots
		}
	}
	body, err := json.Marshal(object{
		"identifier": object{"namespace": c.name[:len(c.name)-1], "name": c.name[len(c.name)-1]},
		"requirements": []object{
			{"type": "assert-table-uuid", "uuid": base.UUID}, {"type": "assert-ref-snapshot-id", "ref": mainBranch, "snapshot-id": added.Parent},
		},
		"updates": []object{{"action": "add-snapshot", "snapshot": added}, head},
	})
	if err != nil {
		return err
	}
	after, err := c.exchange(ctx, http.MethodPost, body)
	switch {
	case storage.Refused(err, http.StatusConflict):
		return errOvertaken
	case err == nil && after.snapshot(added.ID) == nil:
		return c.Foreign("its answer to a commit lacks the new snapshot")
	}
	return err
}

func (c *catalog) exchange(ctx context.Context, method string, body []byte) (*metadata, error) {
	_, answer, err := c.Call(ctx, method, c.table, c.header, body)
	if err != nil {
		return nil, err
	}
	var result struct {
		Metadata *metadata
		storage.Access
	}
	if json.Unmarshal(answer, &result) != nil || result.Metadata == nil {
		return nil, c.Foreign("the metadata of the table cannot be read")
	}
	result.Metadata.access = result.Access
	return result.Metadata, nil
}
