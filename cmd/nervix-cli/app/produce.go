package app

import (
	"context"
	"errors"
	"fmt"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/spf13/cobra"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/replay"
	"nervix/cmd/nervix-cli/runner"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	wire "nervix/generated/session"
)

const aboutProduce = `Produce sends files to an ingestor FROM CLIENT, in order, and ends when the graph has
acknowledged every row. It reads what run reads; without a file, standard input.
It waits through pauses, moves and STOP. Without --log it never sends a row twice.

--log NAME sets a producer id, and gives the rows sequence numbers from 0. Produce then
resends rows that failed or whose outcome is unknown. Windows and other state count each row
once, even if you repeat the whole command, so always use the same NAME for the same input
and never for another. With --log, produce stops at the first record that cannot be sent.

Exit codes: 0 all rows are completed; 1 some records failed, and without --log the others are completed, or
the producer was refused; 5 the outcome of some rows is not known; 130 interrupted.`

// producing is one run of produce.
type producing struct {
	*application
	reading  reading
	log      string
	producer *client.Producer
	// sent are the batches whose outcomes were not looked at, oldest first.
	sent []sentBatch
	// shown is the most failures that are printed.
	shown, printed             int
	completed, failed, unknown int
}

type sentBatch struct {
	*client.Pending
	file string
	rows int
}

func (a *application) produceCommand() *cobra.Command {
	p := &producing{application: a}
	command := &cobra.Command{
		Use: "produce INGESTOR [FILE...]", Short: "Send files to a client ingestor", Long: aboutProduce, Args: cobra.MinimumNArgs(1),
		Example: "  nervix-cli --domain sales produce orders_in monday.csv tuesday.parquet",
		RunE: func(c *cobra.Command, args []string) error {
			if c.Flags().Changed("type") {
				return misuse("--type does not go with produce: the ingestor declares the types")
			}
			if c.Flags().Changed("log") && p.log == "" {
				return misuse("--log needs a name")
			}
			options, err := p.reading.options(c.Flags().Changed)
			if err != nil {
				return err
			}
			options.Notice = a.printer.Remark
			files := args[1:]
			if len(files) == 0 && a.InTerminal {
				return misuse("name a file to read, or pipe records in")
			} else if len(files) == 0 {
				files = []string{datafile.Standard}
			}
			a.handlesOnly = true
			ctx, stop := a.Interruptible(c.Context())
			defer stop()
			return a.connected(ctx, func(ctx context.Context, c *client.Client, _ *runner.Runner) error {
				return p.run(ctx, c, args[0], options, files)
			})
		},
	}
	flags := command.Flags()
	flags.SortFlags = false
	flags.StringVar(&p.reading.format, "in-format", "", "Format of the inputs: "+formats(datafile.Read)+".")
	p.reading.declare(flags)
	flags.Lookup("type").Hidden = true
	flags.StringVar(&p.log, "log", "", "Producer id of this input. With it, state counts a repeated row only once.")
	flags.IntVar(&p.shown, "failures", 20, "Number of failed records to print. All failed records are counted.")
	return command
}

func (p *producing) run(ctx context.Context, c *client.Client, ingestor string, options datafile.Options, files []string) (err error) {
	repeating := func(cause error) { p.printer.Remark("sending rows again: " + cause.Error()) }
	if p.producer, err = c.Producer(ctx, ingestor, client.ProducerOptions{Log: p.log, OnRepeat: repeating}); err != nil {
		return output.Because("", err)
	}
	defer p.producer.Close(ctx)
	for i := 0; i < len(files) && err == nil && !p.halted(); i++ {
		err = p.file(ctx, options, files[i])
	}
	// Also after a failure, so that the count is true. An unknown outcome matters more than what caused it.
	for len(p.sent) > 0 {
		if late := p.await(ctx, 0); late != nil && (err == nil || errors.Is(late, failure.ClassOutcomeUnknown)) {
			err = late
		}
	}
	p.printer.Remark(fmt.Sprintf("%d row(s) completed", p.completed))
	if p.unknown > 0 {
		p.printer.Remark(fmt.Sprintf("%d row(s) have no known outcome, and may still arrive", p.unknown))
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return ended(output.ExitInterrupted)
	case err != nil:
		return output.Because("", err)
	case p.halted():
		p.printer.Remark("a log has no holes, so the rest was not sent; mend the record, and run the command again")
		return ended(1)
	case p.failed > 0:
		return &failure.RecordsFailed{Count: p.failed}
	}
	return nil
}

func (p *producing) file(ctx context.Context, options datafile.Options, path string) error {
	in, err := options.Open(ctx, path, p.In)
	if err != nil {
		return err
	}
	defer in.Close()
	for record, err := range replay.Records(in, p.producer.Schema(), func(err error) { p.fail(in.Name, 1, err) }) {
		switch {
		case err != nil:
		case p.halted():
			return nil
		case record.NumRows() == 0:
			err = p.await(ctx, 0)
		default:
			err = p.send(ctx, in.Name, record)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// halted reports whether a log lacks a record. Once that is mended, the rows behind it have other offsets, so none may be sent.
func (p *producing) halted() bool { return p.log != "" && p.failed > 0 }

// send submits rows, in halves if they are too many for one batch.
func (p *producing) send(ctx context.Context, file string, record arrow.RecordBatch) error {
	rows := record.NumRows()
	pending, err := p.producer.Submit(ctx, record)
	switch {
	case err == nil:
		p.sent = append(p.sent, sentBatch{pending, file, int(rows)})
		return p.await(ctx, int(p.producer.Terms().Batches))
	case !errors.Is(err, failure.CodeBatchTooLarge):
		return err
	case rows == 1:
		p.fail(file, 1, err)
		return nil
	}
	if err := p.send(ctx, file, record.NewSlice(0, rows/2)); err != nil || p.halted() {
		return err
	}
	return p.send(ctx, file, record.NewSlice(rows/2, rows))
}

// await counts outcomes until only so many batches are left, or one is neither Completed nor Failed.
func (p *producing) await(ctx context.Context, left int) error {
	for len(p.sent) > left {
		oldest := p.sent[0]
		p.sent = p.sent[1:]
		err := oldest.Wait(ctx)
		if outcome, is := errors.AsType[*client.BatchError](err); is && outcome.Outcome == wire.BatchOutcomeFailed {
			p.fail(oldest.file, len(outcome.Rows), outcome.Cause)
			oldest.rows -= len(outcome.Rows)
		} else if err != nil {
			if !is || outcome.Outcome != wire.BatchOutcomeNotAdmitted {
				p.unknown += oldest.rows
			}
			return err
		}
		p.completed += oldest.rows
	}
	return nil
}

func (p *producing) fail(file string, rows int, err error) {
	if p.failed, p.printed = p.failed+rows, p.printed+1; p.printed <= p.shown {
		p.printer.Record(file, output.Because("", err).Failures[0])
	}
}
