package lake

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/lake/storage"
	"nervix/runtime/net/httprule"
)

// catalog is one table in a REST catalogue. One goroutine uses it at a time.
type catalog struct {
	*storage.Service
	settings connector.Settings
	header   http.Header
	// name is the levels of the namespace, and then the table.
	name []string
	// table is nil until the catalogue has told its configuration.
	table *url.URL
}

// CheckCatalog is the Check of an ICEBERG_REST client.
func CheckCatalog(client *revision.Client, _ bool) error {
	_, err := openCatalog(client, nil, nil)
	return err
}

// openCatalog makes no connection. keys is the client of the storage; nil if the settings are only checked.
func openCatalog(client, keys *revision.Client, name []string) (*catalog, error) {
	c := &catalog{settings: connector.SettingsOf(client), header: http.Header{"Content-Type": {"application/json"}}, name: name}
	address, err := c.settings.Require("uri")
	if err != nil {
		return nil, err
	}
	if c.Service, err = storage.NewService("the catalogue", c.settings, "uri", address); err != nil {
		return nil, err
	}
	for _, key := range slices.Sorted(slices.Values(c.settings.Keys())) {
		if header, is := strings.CutPrefix(key, "header."); is {
			if fault := cmp.Or(httprule.NameFault(header), httprule.ValueFault(c.text(key))); fault != "" {
				return nil, c.settings.Invalid(key, "is a header that "+fault)
			}
			c.header.Set(header, c.text(key))
		}
	}
	return c, c.chooseLogin(keys)
}

func (c *catalog) text(setting string) string { return storage.Text(c.settings, setting) }

func (c *catalog) chooseLogin(keys *revision.Client) error {
	const signing = "rest.sigv4-enabled"
	switch signed, err := storage.Flag(c.settings, signing, false); {
	case err != nil || signed && keys == nil:
		return err
	case signed && keys.System != "S3":
		return c.settings.Invalid(signing, "needs an emitter ON S3, whose keys sign the requests")
	case signed:
		return c.UseKeys(keys, cmp.Or(c.text("rest.signing-name"), "execute-api"), c.text("rest.signing-region"))
	case c.text("credential") != "":
		login := storage.Below(c.Address, "v1", "oauth", "tokens")
		if given := c.text("oauth2-server-uri"); given != "" {
			if login, err = storage.Address(c.settings, "oauth2-server-uri", given); err != nil {
				return err
			}
		}
		id, secret, both := strings.Cut(c.text("credential"), ":")
		if !both {
			id, secret = "", id
		}
		c.UseCredentials(login, id, secret, cmp.Or(c.text("scope"), "catalog"))
	case c.text("token") != "":
		return c.UseToken(c.settings, "token")
	}
	return nil
}

// unfit is the failure of a table that can take no row.
func (c *catalog) unfit(reason string) error {
	return &failure.UnfitTable{Table: strings.Join(c.name, "."), Reason: reason}
}

// configure learns where the table is. Of the configuration only the prefix counts: another address would get the login.
func (c *catalog) configure(ctx context.Context) error {
	target := storage.Below(c.Address, "v1", "config")
	if warehouse := c.text("warehouse"); warehouse != "" {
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
	for level := range strings.FieldsFuncSeq(cmp.Or(config.Overrides.Prefix, c.text("prefix"), config.Defaults.Prefix), func(r rune) bool { return r == '/' }) {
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
	var result struct{ Metadata *metadata }
	if json.Unmarshal(answer, &result) != nil || result.Metadata == nil {
		return nil, c.Foreign("the metadata of the table cannot be read")
	}
	return result.Metadata, nil
}
