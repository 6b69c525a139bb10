package connector

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/store/content"
)

// The brackets of a template; between them stands the name of a variable, with blanks around it or
// without.
const (
	templateOpen  = "{{"
	templateClose = "}}"
)

// InstanceTemplate stays in the client_id of an MQTT client, where each instance of a source puts its number.
const InstanceTemplate = templateOpen + "instance" + templateClose

// Instantiate returns a client whose settings hold what their templates stand for on this node. A variable
// is a secret, or the mounted resource, whose value is the local directory of the bound version. The client
// itself stays as it is. It fails with failure.ClientTemplate, failure.SecretUnavailable, or like the library
// when the content is not here.
//
// The directory is that of the resource store and no copy of it: it never changes, connectors only
// read, and they read while they are opened, never afterwards. A version that is bound is not dropped
// before the executions that bind it have ended, and what they hold by then needs no file any more.
func Instantiate(client *revision.Client, files content.Files) (*revision.Client, error) {
	return instantiate(client,
		func(secret string) (string, error) { return files.Secrets.Read(files.Domain, secret) },
		func() (string, error) { return files.Library.Directory(files.Domain, *client.Mount) })
}

// Available fails unless the secrets of a client can be read, and the local files that it names exist. It fails like secret,
// or with failure.UnfitClient.
func Available(client *revision.Client, secret func(name string) (string, error)) error {
	instance, err := instantiate(client, secret, func() (string, error) { return Unread, nil })
	if err != nil {
		return err
	}
	for _, name := range driver.Files[client.System] {
		path := strings.TrimSpace(SettingsOf(instance).Get(name))
		if _, err := os.Stat(path); err != nil && filepath.IsAbs(path) {
			return &failure.UnfitClient{Client: client.Name, Setting: name, Requirement: "names a file that this node does not have"}
		}
	}
	return nil
}

func instantiate(client *revision.Client, secret func(name string) (string, error), mount func() (string, error)) (*revision.Client, error) {
	instance := *client
	instance.Settings = slices.Clone(client.Settings)
	for i := range instance.Settings {
		setting := &instance.Settings[i]
		var missing error
		expanded, fault := Expand(setting.Value, func(name string) (value string, known bool) {
			if named := secretName(name); named != "" {
				if value, missing = secret(named); SecretsOf(setting.Value) != Anywhere {
					value = inURL(value)
				}
				return value, missing == nil
			}
			if name == "instance" && client.System == "MQTT" && strings.EqualFold(setting.Key, "client_id") {
				return InstanceTemplate, true
			}
			if client.Mount == nil || !strings.EqualFold(name, client.Mount.Resource) {
				return "", false
			}
			value, missing = mount()
			return value, missing == nil
		})
		if fault == unknownVariable {
			fault = "names no mounted resource" + mounted(client)
		}
		switch {
		case missing != nil:
			return nil, missing
		case fault != "":
			return nil, &failure.ClientTemplate{Client: client.Name, Setting: strings.ToLower(setting.Key), Reason: fault}
		}
		setting.Value = expanded
	}
	return &instance, nil
}

// Version tells apart what instantiated clients stand for at different times: their secrets, and the local files
// that they name. It changes when one of them is renewed. A client may be nil.
func Version(clients ...*revision.Client) [sha256.Size]byte {
	var all []byte
	for _, client := range clients {
		if client != nil {
			all = appendVersion(all, client)
		}
	}
	return sha256.Sum256(all)
}

func appendVersion(all []byte, client *revision.Client) []byte {
	for _, setting := range client.Settings {
		all = fmt.Appendf(all, "%q", setting.Value) // a whole Setting is printed without its value
	}
	settings := SettingsOf(client)
	for _, name := range driver.Files[client.System] {
		if info, err := os.Stat(strings.TrimSpace(settings.Get(name))); err == nil {
			all = fmt.Append(all, name, info.Size(), info.ModTime().UnixNano())
		}
	}
	return all
}

// mounted tells which template would have been right: the one that was written may be part of a secret.
func mounted(client *revision.Client) string {
	if client.Mount == nil {
		return "; the client has no MOUNT"
	}
	return "; write " + templateOpen + " " + client.Mount.Resource + " " + templateClose
}

// unknownVariable is the fault of a template whose variable has no value.
const unknownVariable = "names an unknown variable"

// Expand replaces the templates of a text by the values of their variables; values are not expanded
// again. A fault is a predicate about the template that does not show it; the text is empty then.
func Expand(text string, value func(name string) (string, bool)) (expanded, fault string) {
	if !strings.Contains(text, templateOpen) {
		return text, ""
	}
	var to strings.Builder
	for {
		before, rest, found := strings.Cut(text, templateOpen)
		to.WriteString(before)
		if !found {
			return to.String(), ""
		}
		name, after, closed := strings.Cut(rest, templateClose)
		if !closed {
			return "", "has no closing " + templateClose
		}
		replacement, known := value(strings.TrimSpace(name))
		if !known {
			return "", unknownVariable
		}
		to.WriteString(replacement)
		text = after
	}
}
