package shell

import (
	"context"
	"errors"
	"io"
	"strings"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/cmd/nervix-cli/script"
)

// ErrInterrupt tells that the user gave up the line that was being typed.
var ErrInterrupt = errors.New("interrupted")

// Editor reads what the user types.
type Editor interface {
	// Read returns a text for which Finished holds, ErrInterrupt, or io.EOF at the end of input.
	Read() (string, error)
}

// Shell reads and runs statements until the user leaves.
type Shell struct {
	Editor       Editor
	Conversation *runner.Runner
	Printer      *output.Printer
	// Interruptible derives a context that ends when the user interrupts.
	Interruptible func(context.Context) (context.Context, context.CancelFunc)
}

// help is what the word help shows.
const help = `Statements end with a semicolon and may span lines.
  help, \?          this text
  quit, \q          leave (also Ctrl-D)
  \details          switch the details of DESCRIBE on or off
  Tab               complete keywords and names; again for the next choice
  Up, Down, Ctrl-R  earlier statements; search them
  Ctrl-C            give up the line, or stop waiting for the running command
  LIST DOMAINS;     domains to select with USE name;
  BEGIN; … COMMIT;  change several things together
  CREATE SUBSCRIPTION s TO relay;  show rows as they pass; DELETE SUBSCRIPTION s; ends it`

// Run is the loop. It returns nil when the user leaves and the error of the terminal otherwise;
// failures of statements are shown and the loop goes on.
func (s *Shell) Run(ctx context.Context) error {
	for {
		typed, err := s.Editor.Read()
		switch {
		case errors.Is(err, ErrInterrupt):
			continue
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		}
		if s.answer(ctx, typed) {
			return nil
		}
	}
}

// answer does what was typed, up to the first failure, and reports whether the user leaves.
func (s *Shell) answer(ctx context.Context, typed string) (leaves bool) {
	for typed != "" {
		statements, command, rest := cutWord(typed)
		if !script.Finished(statements) && command == "quit" {
			s.Printer.Remark("The unfinished statement was not run.")
			return true
		}
		if !s.run(ctx, statements) {
			return false
		}
		switch typed = rest; command {
		case "":
		case "quit":
			return true
		case "help":
			s.Printer.Remark(help)
		case "details":
			s.Printer.Remark(map[bool]string{true: "Details are on.", false: "Details are off."}[s.Printer.SwitchDetails()])
		default:
			s.Printer.Remark(`The prompt knows \q, \details and \? for help.`)
		}
	}
	return false
}

// run runs a text, a statement at a time, and reports whether all succeeded.
func (s *Shell) run(ctx context.Context, typed string) bool {
	if strings.TrimSpace(typed) == "" {
		return true
	}
	ctx, stop := s.Interruptible(ctx)
	defer stop()
	statements, err := script.Split(typed)
	for i := 0; err == nil && i < len(statements); i++ {
		err = s.Conversation.Statement(ctx, statements[i])
	}
	if err != nil {
		s.Printer.Problem(output.Because(typed, err))
	}
	return err == nil
}

// cutWord cuts a text around the first line that the prompt answers itself. Such a line stands between
// statements; only \q also gives up an unfinished one.
func cutWord(typed string) (before, command, after string) {
	at := 0
	for line := range strings.Lines(typed) {
		before, at = typed[:at], at+len(line)
		if command = word(line); command == "" {
			continue
		}
		if script.Finished(before) || strings.TrimSpace(line) == `\q` && !inText(before) {
			return before, command, typed[at:]
		}
	}
	return typed, "", ""
}

// word returns what a line asks of the prompt; empty when it is for the server.
func word(line string) string {
	switch line = strings.ToLower(strings.TrimRight(strings.TrimSpace(line), "; \t")); line {
	case "help", "?", `\?`, `\h`:
		return "help"
	case "quit", "exit", `\q`, `\quit`:
		return "quit"
	case `\details`:
		return "details"
	}
	if strings.HasPrefix(line, `\`) {
		return "unknown"
	}
	return ""
}

// inText reports whether a semicolon would end nothing, because a text or comment of several lines is open.
func inText(typed string) bool { return !script.Finished(typed + "\n;") }

// Finished reports whether typed text can be handed over: it is blank, or ends with a semicolon or
// with a word of the prompt.
func Finished(typed string) bool {
	for {
		statements, command, rest := cutWord(typed)
		if command == "" {
			return script.Finished(statements)
		}
		typed = rest
	}
}

// unfinished tells what a statement waits for.
func unfinished(typed string) string {
	if inText(typed) {
		return "unfinished: a text or comment is open"
	}
	return "unfinished: ; runs it, Ctrl-C drops it"
}

// Prompt shows the selected domain and, with a star, an open transaction.
func Prompt(domain, transaction string) string {
	if domain == "" {
		domain = "nervix"
	}
	if transaction != "" {
		domain += "*"
	}
	return domain + "> "
}

// Continuation stands before further lines of a statement, as wide as the prompt.
func Continuation(domain, transaction string) string {
	return strings.Repeat(" ", max(0, len(Prompt(domain, transaction))-3)) + "-> "
}
