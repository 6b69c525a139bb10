package app

import (
	"context"
	"encoding/json"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/controlplane/apply"
	"nervix/controlplane/client"
	"nervix/controlplane/inspect/diagram"
	"nervix/generated/document"
	"nervix/generated/failure"
)

const aboutGraph = `Graph draws the steps, relays and branches of a domain, as text for Mermaid or for Graphviz.

With files it draws what apply would make of them, and needs neither a server nor the
content of resources. The file - is standard input. Without files it draws the domain of
--domain as the server has it.`

var pictureFormats = map[string]func(*document.Graph) string{"mermaid": diagram.Mermaid, "dot": diagram.DOT}

func (a *application) graphCommand() *cobra.Command {
	var format string
	command := &cobra.Command{
		Use: "graph [FILE...]", Short: "Draw files or a domain as Mermaid or DOT", Long: aboutGraph,
		Example: "  nervix-cli graph orders.nspl\n  nervix-cli --domain shop graph --format dot | dot -Tsvg > shop.svg",
		RunE: func(c *cobra.Command, paths []string) error {
			draw := pictureFormats[strings.ToLower(format)]
			if draw == nil {
				return misuse("--format must be mermaid or dot")
			}
			graph, err := a.graphOf(c.Context(), paths)
			if err != nil {
				return err
			}
			return a.printer.Text(draw(graph))
		},
	}
	command.Flags().StringVar(&format, "format", "mermaid", "Language of the picture: mermaid or dot.")
	a.declareParameters(command.Flags())
	return command
}

func (a *application) graphOf(ctx context.Context, paths []string) (*document.Graph, error) {
	if len(paths) == 0 {
		return a.servedGraph(ctx)
	}
	files, err := a.scripts(paths, a.parameters, apply.Unified)
	if err == nil {
		err = a.parameters.unknown("--param", a.declared)
	}
	if err != nil {
		return nil, err
	}
	asWritten := func(directory string, _ int) string { return directory }
	file, err := apply.Read(files.Text(), "", asWritten)
	if errors.Is(err, failure.CodeNoSelectedDomain) {
		file, err = apply.Read(files.Text(), "script", asWritten)
	}
	var graph *document.Graph
	if err == nil {
		graph, err = file.Draft()
	}
	if err != nil {
		return nil, a.show(files, output.Because(files.Text(), err))
	}
	return graph, nil
}

func (a *application) servedGraph(ctx context.Context) (*document.Graph, error) {
	if a.settings.Domain == "" {
		return nil, misuse("graph needs files, or a domain with --domain")
	}
	ctx, stop := a.Interruptible(ctx)
	defer stop()
	graph := &document.Graph{}
	return graph, a.connected(ctx, func(ctx context.Context, c *client.Client, _ *runner.Runner) error {
		const text = "SHOW GRAPH FORMAT JSON;"
		result, err := c.Run(ctx, client.Command{Text: text, Wait: a.settings.WaitTimeout})
		switch {
		case err != nil:
			return output.Because(text, err)
		case result.Err() != nil:
			return output.Refused(text, 0, result)
		}
		return json.Unmarshal([]byte(result.Document), graph)
	})
}
