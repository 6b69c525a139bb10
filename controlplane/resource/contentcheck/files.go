package contentcheck

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// Folders are the local folders whose files clients may name.
type Folders []string

// Outside returns a failure for every setting of a client that names a file outside of its mounted resource and
// the folders. Settings that the stored client has already are left out; stored may be nil.
func (f Folders) Outside(client, stored *model.Client) (found []*failure.ClientFileOutside) {
	for i, entry := range client.Config {
		name := strings.ToLower(entry.Key)
		kept := stored != nil && stored.Type == client.Type && slices.Contains(stored.Config, entry)
		if !kept && !f.allowSetting(client.Type, name, strings.TrimSpace(entry.Value)) {
			place := failure.AtPath(fmt.Sprintf("config[%d].value", i))
			found = append(found, &failure.ClientFileOutside{Client: client.Name, Setting: name, Place: place})
		}
	}
	return found
}

// allowSetting also judges the socket file of ZeroMQ, which a resource cannot hold.
func (f Folders) allowSetting(client model.ClientType, name, value string) bool {
	if path, local := strings.CutPrefix(value, "ipc://"); local && client == model.ClientTypeZeromq && name == "addr" {
		return !strings.Contains(path, "{{") && f.allow(name, path)
	}
	return !connector.Files[connector.Setting{Client: client, Name: name}] || f.allow(name, value)
}

// mount matches the start of a path in a resource. A template of one word is the mounted resource or fails;
// a secret has two. Resources hold no links.
var mount = regexp.MustCompile(`^\{\{\s*[\w.~-]+\s*\}\}(/|$)`)

func (f Folders) allow(setting, path string) bool {
	rest := path[len(mount.FindString(path)):]
	switch {
	case path == "" || setting == "ssl.ca.location" && path == "probe":
		return true
	case strings.Contains(rest, "{{") || slices.Contains(strings.Split(filepath.ToSlash(rest), "/"), ".."):
		return false
	}
	return rest != path || slices.ContainsFunc(f, func(folder string) bool { return holds(folder, path) })
}

// holds reports whether a path, and every entry if it is a directory, stays in a folder. It looks at nothing
// outside of the folder, so that the answer tells nothing about other files.
func holds(folder, path string) bool {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return false
	}
	defer root.Close()
	folder, _ = filepath.Abs(folder)
	path, _ = filepath.Abs(path)
	below, err := filepath.Rel(folder, path)
	if err != nil || !filepath.IsLocal(below) || escapes(root, below) {
		return false
	}
	entries, _ := os.ReadDir(path)
	return !slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return escapes(root, filepath.Join(below, entry.Name())) })
}

func escapes(root *os.Root, path string) bool {
	_, err := root.Stat(path)
	return err != nil && !errors.Is(err, fs.ErrNotExist)
}
