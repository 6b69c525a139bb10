// Package scaffold writes the project of a WASM guest in Go.
//
// The folder project is the example, and guest the SDK. A project gets copies, because the module nervix cannot be
// fetched by its name. The example has a build constraint here, so that it is not built among the programs of Nervix.
package scaffold

import (
	"bytes"
	"embed"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"nervix/generated/failure"
	"nervix/runtime/guest/wire"
)

//go:embed project guest
var sources embed.FS

// Build is the command that builds a project in its folder.
const Build = "GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared -o module/guest.wasm ."

const sdk, example = "guest", "project"

var (
	unfit      = regexp.MustCompile(`[^a-z0-9]+`)
	moduleLine = regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`)
)

// NewGuest writes a project into a folder that is empty or does not exist.
func NewGuest(folder string) error {
	if entries, err := os.ReadDir(folder); len(entries) > 0 {
		return &failure.UsageError{Reason: "the folder '" + folder + "' is not empty; --update renews the SDK of a project"}
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return unwritable(folder, err)
	}
	whole, err := filepath.Abs(folder)
	if err != nil {
		return unwritable(folder, err)
	}
	// With a dot in its first part, no name is that of a package of Go itself.
	module := "example.com/" + strings.Trim(unfit.ReplaceAllString(strings.ToLower(filepath.Base(whole)), "-")+"-guest", "-")
	return errors.Join(
		write(filepath.Join(folder, "go.mod"), []byte("module "+module+"\n\ngo 1.24\n")),
		write(filepath.Join(folder, ".gitignore"), []byte("/module/\n")),
		copyFolder(sources, example, folder, module), writeSDK(folder, module),
	)
}

// UpdateGuest replaces the SDK of a project.
func UpdateGuest(folder string) error {
	declared, _ := os.ReadFile(filepath.Join(folder, "go.mod"))
	module := moduleLine.FindSubmatch(declared)
	if _, err := os.Stat(filepath.Join(folder, sdk, "wire", "flat.go")); err != nil || module == nil {
		return &failure.UsageError{Reason: "the folder '" + folder + "' is no project of a guest: it needs go.mod and the SDK in guest/"}
	}
	if err := os.RemoveAll(filepath.Join(folder, sdk)); err != nil {
		return unwritable(folder, err)
	}
	return writeSDK(folder, string(module[1]))
}

func writeSDK(folder, module string) error {
	return errors.Join(copyFolder(sources, sdk, filepath.Join(folder, sdk), module), copyFolder(wire.Source, ".", filepath.Join(folder, sdk, "wire"), module))
}

// copyFolder writes the files of a folder, with the import paths of a module.
func copyFolder(from fs.FS, name, to, module string) error {
	return fs.WalkDir(from, name, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(path, "_test.go") {
			return err
		}
		content, err := fs.ReadFile(from, path)
		if err != nil {
			return err
		}
		if name == example {
			content = bytes.TrimPrefix(content, []byte("//go:build wasip1\n\n"))
		}
		content = bytes.ReplaceAll(content, []byte(`"nervix/runtime/guest/wire"`), []byte(`"`+module+`/guest/wire"`))
		content = bytes.ReplaceAll(content, []byte(`"nervix/cmd/nervix-cli/scaffold/guest"`), []byte(`"`+module+`/guest"`))
		return write(filepath.Join(to, entry.Name()), content)
	})
}

func write(path string, content []byte) error {
	err := os.MkdirAll(filepath.Dir(path), 0o777)
	if err == nil {
		err = os.WriteFile(path, content, 0o666)
	}
	return unwritable(path, err)
}

func unwritable(path string, err error) error {
	if err == nil {
		return nil
	}
	return (&failure.WriteFailed{Path: path}).WithCause(failure.Safe(err))
}
