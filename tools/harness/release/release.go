package release

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// MissingError tells that a clone does not have a commit.
type MissingError struct{ Commit string }

func (e *MissingError) Error() string {
	return "this clone does not have the commit " + e.Commit + ": run git fetch --unshallow, or git fetch --all"
}

// Tree is the source of the product at one time.
type Tree struct {
	// Commit is the full name of its commit; empty for a checkout that people work in.
	Commit string
	// Source is the folder with its files, Programs the one for what is built from them.
	Source, Programs string
}

// Open returns the source of a commit of a repository, below a cache folder. It fails with a MissingError
// when the clone does not have the commit.
func Open(ctx context.Context, repository, cache, commit string) (*Tree, error) {
	name, err := run(ctx, repository, "git", "rev-parse", "--quiet", "--verify", "--end-of-options", commit+"^{commit}")
	if err != nil {
		return nil, &MissingError{Commit: commit}
	}
	if cache, err = filepath.Abs(cache); err != nil {
		return nil, err
	}
	full := strings.TrimSpace(name)
	folder := filepath.Join(cache, full)
	tree := &Tree{Commit: full, Source: filepath.Join(folder, "source"), Programs: filepath.Join(folder, "bin")}
	if _, err := os.Stat(tree.Source); !errors.Is(err, fs.ErrNotExist) {
		return tree, err
	}
	return tree, tree.unpack(ctx, repository, folder)
}

// unpack writes the files of the commit. They get their name last, so that a folder with it is complete.
func (t *Tree) unpack(ctx context.Context, repository, folder string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	part, err := os.MkdirTemp(folder, "part-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(part)
	archive, files := filepath.Join(part, "tar"), filepath.Join(part, "files")
	if err := os.Mkdir(files, 0o755); err != nil {
		return err
	}
	if _, err := run(ctx, repository, "git", "archive", "--format=tar", "--output="+archive, t.Commit); err != nil {
		return err
	}
	if _, err := run(ctx, files, "tar", "-xf", archive); err != nil {
		return err
	}
	return os.Rename(files, t.Source)
}

var tagsLine = regexp.MustCompile(`(?m)^(?:TAGS := |-tags=)(\S+)`)

// Build builds programs of one module of the tree, as the product is shipped.
func (t *Tree) Build(ctx context.Context, module string, packages ...string) error {
	var tags string
	// The releases up to the third have their tags in the Makefile.
	for _, name := range []string{"Makefile", "tools/gate/goflags"} {
		text, err := os.ReadFile(filepath.Join(t.Source, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		found := tagsLine.FindSubmatch(text)
		if found != nil {
			tags = string(found[1])
		}
	}
	arguments := append([]string{"build", "-buildvcs=false", "-tags=" + tags, "-o", t.Programs + string(filepath.Separator)}, packages...)
	_, err := run(ctx, filepath.Join(t.Source, module), "go", arguments...)
	return err
}

// Run runs a command in the source and returns its output.
func (t *Tree) Run(ctx context.Context, name string, arguments ...string) (string, error) {
	return run(ctx, t.Source, name, arguments...)
}

// run runs a command and returns its output. An error has what the command said. What Go compiles has no
// paths in it, so that commits share what is the same in them.
func run(ctx context.Context, directory, name string, arguments ...string) (string, error) {
	command := exec.CommandContext(ctx, name, arguments...)
	command.Dir, command.Env = directory, append(os.Environ(), "CGO_ENABLED=0", "GOFLAGS="+os.Getenv("GOFLAGS")+" -trimpath")
	var complaint bytes.Buffer
	command.Stderr = &complaint
	output, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s%s", name, strings.Join(arguments, " "), err, output, complaint.Bytes())
	}
	return string(output), nil
}
