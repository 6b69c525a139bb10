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

// Instantiate returns a copy of a client whose templates are expanded for this node. The engine calls it before it opens a
// connector. A template names a secret, or the mounted resource, which stands for the local directory of the bound version.
// Instantiate fails with failure.ClientTemplate, failure.SecretUnavailable, or the error of the library if this node lacks
// the resource.
//
// The directory belongs to the resource store, and never changes. A connector may only read there, and only while it is
// being opened. A bound version is not dropped before the executions that bind it have ended.
func Instantiate(client *revision.Client, files content.Files) (*revision.Client, error) {
	return instantiate(client,
		func(secret string) (string, error) { return files.Secrets.Read(files.Domain, secret) },
		func() (string, error) { return files.Library.Directory(files.Domain, *client.Mount) })
}

// Available checks that this node can read the secrets of a client, and has the local files that the client names. It fails
// with the error of secret, or with failure.UnfitClient.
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

// Version returns a digest of the settings of instantiated clients, and of the sizes and times of the local files that they
// name. Callers compare versions to learn that a secret or file was renewed. A client may be nil.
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

// Expand replaces the templates of a text by the values of their variables, and does not expand those values again. For a
// wrong template, expanded is empty, and fault says what is wrong without showing the template.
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
