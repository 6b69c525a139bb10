package main

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

//go:embed files
var embedded embed.FS

// programs are what is installed in bin.
var programs = []string{"nervix-cli", "nervix-server"}

// copied maps installed files to those of the checkout.
var copied = map[string]string{
	"share/doc/nervix/LICENSE":                "LICENSE",
	"share/doc/nervix/installing.md":          "spec/manual/installing.md",
	"share/doc/nervix/upgrading.md":           "spec/manual/upgrading.md",
	"share/nervix/examples/orders.nspl":       "tools/demo/orders.nspl",
	"share/nervix/operations/alarms.yaml":     "tools/operations/alarms.yaml",
	"share/nervix/operations/dashboard.json":  "tools/operations/dashboard.json",
	"share/nervix/operations/kubernetes.yaml": "tools/operations/kubernetes.yaml",
}

// completions maps shells to the places where they look for a program's completion.
var completions = map[string]string{
	"bash": "share/bash-completion/completions/%s",
	"fish": "share/fish/vendor_completions.d/%s.fish",
	"zsh":  "share/zsh/site-functions/_%s",
}

const manuals = "share/man/man1"

// file is a file of a package, or with fs.ModeDir a folder. Its path is relative and has slashes.
type file struct {
	path    string
	mode    fs.FileMode
	content []byte
	// owner is the number of its user and group.
	owner int
}

func regular(path string, content []byte) file {
	return file{path: path, mode: 0o644, content: content}
}

// own returns a file of the folder files, which is compiled in.
func own(name string) []byte {
	content, err := embedded.ReadFile("files/" + name)
	if err != nil {
		panic(err)
	}
	return content
}

// files lists what a platform gets below a prefix.
func (r *release) files(p platform, prefix string) ([]file, error) {
	files := slices.Clone(r.shared)
	for _, name := range programs {
		content, err := os.ReadFile(filepath.Join(r.programs, p.String(), name))
		if err != nil {
			return nil, err
		}
		files = append(files, file{path: "bin/" + name, mode: 0o755, content: content})
	}
	if p.os == "linux" {
		files = append(files,
			regular("lib/systemd/system/nervix.service", bytes.ReplaceAll(own("nervix.service"), []byte("@PREFIX@/bin"), []byte(path.Join(prefix, "bin")))),
			regular("lib/sysusers.d/nervix.conf", own("nervix.conf")),
			regular("share/nervix/examples/server.env", own("server.env")))
	}
	return sorted(files), nil
}

func sorted(files []file) []file {
	slices.SortFunc(files, func(a, b file) int { return strings.Compare(a.path, b.path) })
	return files
}

// sharedFiles reads the documents, and asks the programs for their completions and manual pages.
func (r *release) sharedFiles() (files []file, err error) {
	for installed, source := range copied {
		content, err := os.ReadFile(filepath.Join(r.root, source))
		if err != nil {
			return nil, err
		}
		files = append(files, regular(installed, content))
	}
	folder, err := os.MkdirTemp("", "nervix-manual")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	for _, name := range programs {
		for shell, place := range completions {
			script, err := r.ask(name, "completion", shell)
			if err != nil {
				return nil, err
			}
			files = append(files, regular(fmt.Sprintf(place, name), script))
		}
		if _, err := r.ask(name, "--write-manual", folder); err != nil {
			return nil, err
		}
	}
	pages, err := readTree(folder, manuals)
	return append(files, pages...), err
}

// ask runs a program of this machine without an environment, which could change its answer.
func (r *release) ask(program string, arguments ...string) ([]byte, error) {
	command := exec.Command(filepath.Join(r.programs, host.String(), program), arguments...)
	command.Env, command.Stderr = []string{}, os.Stderr
	answer, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", command, err)
	}
	return answer, nil
}

// readTree reads the files of a folder, as if it lay at a path.
func readTree(folder, at string) (files []file, err error) {
	tree := os.DirFS(folder)
	err = fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(tree, name)
		files = append(files, regular(path.Join(at, name), content))
		return err
	})
	return files, err
}

// write replaces a file by renaming, which also works while it is a running program.
func (f file) write(path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	made, err := os.CreateTemp(filepath.Dir(path), "."+filepath.Base(path))
	if err != nil {
		return err
	}
	_, err = made.Write(f.content)
	if err = errors.Join(err, made.Chmod(f.mode), made.Close()); err == nil {
		err = os.Rename(made.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(made.Name()))
	}
	return nil
}
