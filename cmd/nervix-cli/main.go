package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"golang.org/x/term"

	"nervix/cmd/nervix-cli/app"
	_ "nervix/cmd/nervix-cli/ballast"
)

// version is set when a release is built.
var version = "development"

func main() {
	// Without its own path the client looks for the server on PATH only.
	executable, _ := os.Executable()
	os.Exit(app.Run(context.Background(), app.Environment{
		Arguments: os.Args[1:], LookupEnv: os.LookupEnv, Version: version, Executable: executable,
		In: os.Stdin, Out: os.Stdout, Err: os.Stderr,
		InTerminal: isTerminal(os.Stdin), OutTerminal: isTerminal(os.Stdout), ErrTerminal: isTerminal(os.Stderr),
		Interruptible: func(ctx context.Context) (context.Context, context.CancelFunc) {
			return signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
		},
		AskPassword: askPassword, Width: width,
	}))
}

func askPassword(prompt string) (string, error) {
	fmt.Fprint(os.Stderr, prompt)
	password, err := term.ReadPassword(int(os.Stdin.Fd()))
	fmt.Fprintln(os.Stderr)
	return string(password), err
}

func isTerminal(file *os.File) bool { return term.IsTerminal(int(file.Fd())) }

// width is 0 when standard output is no terminal.
func width() int {
	columns, _, err := term.GetSize(int(os.Stdout.Fd()))
	if err != nil {
		return 0
	}
	return columns
}
