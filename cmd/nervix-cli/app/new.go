package app

import (
	"io"

	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/scaffold"
)

const aboutNewGuest = `Guest writes a Go project for a WASM processor: an example, the SDK, a graph and its test.

The project builds with Go 1.24 or later, and fetches nothing.`

func (a *application) newCommand() *cobra.Command {
	command := &cobra.Command{
		Use: "new", Short: "Create a WASM guest or an inferencer", Args: cobra.NoArgs, Example: "  nervix-cli new guest totals\n  nervix-cli new inferencer model/late.onnx",
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	command.AddCommand(a.newGuestCommand(), a.newInferencerCommand())
	return command
}

func (a *application) newGuestCommand() *cobra.Command {
	var update bool
	command := &cobra.Command{
		Use: "guest DIR", Short: "Write the Go project of a WASM guest", Long: aboutNewGuest, Args: operands(1, 1),
		Example: "  nervix-cli new guest totals\n  nervix-cli new guest --update totals",
		RunE: func(_ *cobra.Command, given []string) error {
			write := scaffold.NewGuest
			if update {
				write = scaffold.UpdateGuest
			}
			if err := write(given[0]); err != nil {
				return err
			}
			a.printer.Remark("Next, in " + word(given[0]) + ":\n  " + scaffold.Build + "\n  nervix-cli test .")
			return nil
		},
	}
	command.Flags().BoolVar(&update, "update", false, "Replaces the folder guest/ of a project by the SDK of this release.")
	return command
}

const aboutNewInferencer = `Inferencer prints the statements that run an ONNX model: an inferencer with its tensors, and a relay on each side.

The statements expect the folder of the file to be uploaded as the resource "model". If the ONNX model
cannot run, the error lists everything that is not supported.`

func (a *application) newInferencerCommand() *cobra.Command {
	return &cobra.Command{
		Use: "inferencer FILE", Short: "Print the statements that run an ONNX model", Long: aboutNewInferencer, Args: operands(1, 1),
		Example: "  nervix-cli new inferencer model/late.onnx >> graph.nspl",
		RunE: func(_ *cobra.Command, given []string) error {
			script, notes, err := scaffold.Inferencer(given[0])
			if err != nil {
				return err
			}
			for _, note := range notes {
				a.printer.Remark(note)
			}
			_, err = io.WriteString(a.Out, script)
			return err
		},
	}
}
