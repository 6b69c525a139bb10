package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"nervix/gen/connector"
	"nervix/gen/frame"
	"nervix/gen/function"
	"nervix/gen/operation"
	"nervix/gen/record"
	"nervix/gen/spec"
)

// keep writes the present shapes and contracts as those of a release.
func keep(root string, release int) error {
	return errors.Join(record.Keep(root, release), frame.Keep(root, release), operation.Keep(root, release), function.Keep(root, release), connector.Keep(root, release))
}

// checkBuildRelease refuses a spec that has grown beyond a kept release, but still runs under that release's number.
// The nodes of the release would be sent what they cannot decode.
func checkBuildRelease(root string) error {
	build, err := spec.BuildRelease(root)
	if err != nil {
		return err
	}
	kept, err := filepath.Glob(filepath.Join(root, spec.ReleasedFolder, strconv.Itoa(build)+".*"))
	if len(kept) == 0 {
		return err
	}
	scratch, err := os.MkdirTemp("", "nervix-spec-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	folder := filepath.Join(scratch, spec.ReleasedFolder)
	err = errors.Join(os.CopyFS(filepath.Join(scratch, "spec"), os.DirFS(filepath.Join(root, "spec"))), os.RemoveAll(folder), os.Mkdir(folder, 0o755), keep(scratch, build))
	if err != nil {
		return err
	}
	for _, path := range kept {
		was, wasErr := os.ReadFile(path)
		is, isErr := os.ReadFile(filepath.Join(folder, filepath.Base(path)))
		if wasErr != nil || isErr != nil {
			return errors.Join(wasErr, isErr)
		}
		if !bytes.Equal(was, is) {
			return fmt.Errorf("the spec has grown beyond %s, so this build must become release %d; %s/README.md has the steps", path, build+1, spec.ReleasedFolder)
		}
	}
	return nil
}
