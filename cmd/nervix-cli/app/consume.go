package app

import (
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"nervix/cmd/duration"
	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/controlplane/client"
	"nervix/generated/failure"
)

const aboutConsume = `Consume prints the rows of an emitter TO CLIENT, one per line, and acknowledges each batch after
it is written. Unlike subscribe it takes the rows: other consumers do not get them.
It continues through changes, moves and STOP. If an acknowledgement is lost, its batch is delivered again.

Exit codes: 0 after --count rows, or interrupted without --count; 124 after --timeout;
130 interrupted before --count rows.`

func (a *application) consumeCommand() *cobra.Command {
	wanted := &subscribing{}
	command := &cobra.Command{
		Use: "consume EMITTER", Short: "Take the rows of a client emitter", Long: aboutConsume, Args: cobra.ExactArgs(1),
		Example: "  nervix-cli --domain sales consume orders_out >> orders.jsonl",
		RunE: func(c *cobra.Command, args []string) error {
			if wanted.count < 0 || wanted.timeout < 0 {
				return misuse("--count and --timeout must not be negative")
			}
			a.handlesOnly = true
			return a.receive(c.Context(), wanted, func(ctx context.Context, c *client.Client, _ *runner.Runner, received *int) error {
				return a.consume(ctx, c, strings.ToLower(args[0]), wanted.count, received)
			})
		},
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.IntVar(&wanted.count, "count", 0, "end after the batch that reaches this number of rows; 0 never ends")
	flags.DurationVar(&wanted.timeout, "timeout", 0, "give up after this time; 0s never does")
	duration.Widen(flags)
	return command
}

// consume shows whole batches until there are enough rows; a count of 0 is never enough.
func (a *application) consume(ctx context.Context, c *client.Client, emitter string, count int, received *int) error {
	consumer, err := c.Consumer(ctx, emitter, client.ConsumerOptions{})
	if err != nil {
		return output.Because("", err)
	}
	// An interruption must not keep a written batch from being acknowledged.
	lasting := context.WithoutCancel(ctx)
	defer consumer.Close(lasting)
	for count == 0 || *received < count {
		batch, err := consumer.Next(ctx)
		if err == nil {
			err = a.printer.Rows(&client.Subscription{Name: emitter, Domain: c.Domain(), Relay: batch.Relay}, &client.Rows{Record: batch.Record}, -1)
		}
		if err != nil {
			return output.Because("", err)
		}
		*received += int(batch.Record.NumRows())
		settling, cancel := context.WithTimeout(lasting, farewell)
		err = batch.Ack(settling)
		if cancel(); errors.Is(err, failure.CodeStaleAttempt) || errors.Is(err, context.DeadlineExceeded) {
			a.printer.Remark("the acknowledgement of a batch is not confirmed; its rows may come again")
		} else if err != nil {
			return output.Because("", err)
		}
	}
	return nil
}
