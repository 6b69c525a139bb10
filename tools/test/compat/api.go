package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"nervix/tools/harness/release"
)

// promised are the packages whose exported API programs of users rely on.
var promised = []string{"nervix/controlplane/client", "nervix/grammar", "nervix/generated/session"}

// broken lists what of the exported API of a release vanished or changed its type.
func broken(ctx context.Context, released, today *release.Tree) ([]string, error) {
	apidiff, err := today.Run(ctx, "go", "tool", "-n", "apidiff")
	if err != nil {
		return nil, err
	}
	apidiff = strings.TrimSpace(apidiff)
	directory, err := os.MkdirTemp("", "nervix-api-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(directory)
	was, is := filepath.Join(directory, "was"), filepath.Join(directory, "is")
	var found []string
	for _, path := range promised {
		if _, err := released.Run(ctx, apidiff, "-w", was, path); err != nil {
			return nil, err
		}
		if _, err := today.Run(ctx, apidiff, "-w", is, path); err != nil {
			return nil, err
		}
		text, err := today.Run(ctx, apidiff, "-incompatible", was, is)
		if err != nil {
			return nil, err
		}
		for _, line := range lines(text) {
			if change, isChange := strings.CutPrefix(line, "- "); isChange {
				found = append(found, path+": "+change)
			}
		}
	}
	return found, nil
}
