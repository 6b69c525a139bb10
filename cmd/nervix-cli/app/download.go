package app

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/controlplane/client"
	"nervix/controlplane/inspect/definition"
	"nervix/generated/failure"
	"nervix/generated/statement"
	"nervix/grammar"
)

const aboutDownload = `Download writes the files of the resources of the selected domain: of all, of one, or of one version.
Each version gets the folder that SHOW CREATE DOMAIN uploads it from, so that this script can be applied
to an empty server. A folder that exists is left as it is. It needs the right CHANGE.`

func (a *application) downloadCommand() *cobra.Command {
	into := "."
	command := &cobra.Command{
		Use: "download [RESOURCE [VERSION]]", Short: "Write the files of resources", Long: aboutDownload, Args: cobra.MaximumNArgs(2),
		Example: "  nervix-cli --domain shop --output plain --command 'SHOW CREATE DOMAIN;' > shop.nspl\n  nervix-cli --domain shop download",
		RunE: func(c *cobra.Command, args []string) (err error) {
			var resource string
			var version uint64
			if len(args) > 0 {
				resource = strings.ToLower(args[0])
			}
			if len(args) > 1 {
				if version, err = strconv.ParseUint(args[1], 10, 64); err != nil || version == 0 {
					return misuse("a version is a number from 1 on")
				}
			}
			ctx, stop := a.Interruptible(c.Context())
			defer stop()
			return a.connected(ctx, func(ctx context.Context, c *client.Client, _ *runner.Runner) error {
				if err := a.download(ctx, c, resource, version, into); err != nil {
					return output.Because("", err)
				}
				return nil
			})
		},
	}
	command.Flags().StringVar(&into, "into", into, "the folder of the script; the files go below resources/ in it")
	return command
}

// download takes the versions from the script of the domain. An empty resource and version 0 stand for all.
func (a *application) download(ctx context.Context, c *client.Client, resource string, version uint64, into string) error {
	script, err := c.Execute(ctx, "SHOW CREATE DOMAIN;")
	if err == nil {
		err = script.Err()
	}
	if err != nil {
		return err
	}
	versions := map[string]uint64{}
	for piece := range grammar.Each(strings.Join(script.Lines, "\n")) {
		switch s := piece.Statement.(type) {
		case *statement.CreateResource:
			versions[s.Name] = 0
		case *statement.UploadResource:
			if versions[s.Name]++; (resource == "" || resource == s.Name) && (version == 0 || version == versions[s.Name]) {
				if err := a.downloadVersion(ctx, c, s, versions[s.Name], into); err != nil {
					return err
				}
			}
		}
	}
	switch count, exists := versions[resource]; {
	case resource != "" && !exists:
		return &failure.UnknownResource{Resource: resource, Domain: c.Domain()}
	case version > count:
		return &failure.UnknownResourceVersion{Resource: resource, Version: version}
	}
	return nil
}

func (a *application) downloadVersion(ctx context.Context, c *client.Client, upload *statement.UploadResource, version uint64, into string) error {
	below, err := filepath.Localize(upload.Directory)
	if err != nil {
		return new(failure.ArchiveNotWritten{Path: upload.Directory}).WithCause(err)
	}
	directory, result := filepath.Join(into, below), &client.Result{}
	line := fmt.Sprintf("resource '%s@%d' is in '%s' already", upload.Name, version, directory)
	if _, err := os.Stat(directory); err != nil {
		if result, err = c.Download(ctx, upload.Name, version, definition.Root(upload.Directory), directory); err != nil {
			return err
		}
		line = fmt.Sprintf("downloaded resource '%s@%d' to '%s'", upload.Name, version, directory)
	}
	if err := result.Err(); err != nil {
		return err
	}
	result.Lines = []string{line}
	return a.printer.Result(result)
}
