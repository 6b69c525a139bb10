package app

import (
	"bufio"
	"context"
	"errors"
	"os"
	"strings"
	"time"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/runner"
	"nervix/controlplane/client"
	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// farewell bounds the clean end of a session.
const farewell = 5 * time.Second

// connected runs something with a conversation over a new session, which it ends afterwards.
func (a *application) connected(ctx context.Context, run func(context.Context, *client.Client, *runner.Runner) error) error {
	c, err := a.dial(ctx)
	if err != nil {
		return err
	}
	talk := runner.New(c, a.printer, a.settings.WaitTimeout)
	defer func() {
		ending, cancel := context.WithTimeout(context.WithoutCancel(ctx), farewell)
		defer cancel()
		// The readers of subscriptions end first: to them the end of the session is a loss.
		talk.Close()
		c.Close(ending)
	}()
	return run(ctx, c, talk)
}

// dial opens a session and selects the domain.
func (a *application) dial(ctx context.Context) (*client.Client, error) {
	password, err := a.password()
	if err != nil {
		return nil, err
	}
	c, err := a.authenticate(ctx, password)
	if err != nil && password == "" && a.InTerminal && errors.Is(err, failure.ClassAuthentication) {
		if password, err = a.AskPassword("Password of " + a.settings.User + ": "); err == nil {
			c, err = a.authenticate(ctx, password)
		}
	}
	if err != nil {
		return nil, output.Because("", err)
	}
	if a.settings.Domain == "" || a.handlesOnly {
		return c, nil
	}
	result, err := c.SelectDomain(ctx, strings.ToLower(a.settings.Domain))
	if err == nil {
		err = result.Err()
	}
	if err != nil {
		c.Close(context.WithoutCancel(ctx))
		return nil, output.Because("", err)
	}
	return c, nil
}

func (a *application) authenticate(ctx context.Context, password string) (_ *client.Client, err error) {
	config := client.Config{
		Address: a.settings.Address, User: a.settings.User, Password: password, Name: "nervix-cli " + a.Version,
		ConnectTimeout: a.settings.ConnectTimeout, OnNotice: a.printer.Notice, OneRun: a.oneRun,
	}
	if a.handlesOnly {
		config.Domain = strings.ToLower(a.settings.Domain)
	}
	files := client.TLSFiles{
		CA: a.settings.TLSCaFile, Certificate: a.settings.TLSCertFile, Key: a.settings.TLSKeyFile, ServerName: a.settings.TLSServerName,
	}
	if a.settings.TLS || files != (client.TLSFiles{}) {
		if config.TLS, err = files.Load(); err != nil {
			return nil, err
		}
	}
	return client.Dial(ctx, config)
}

// password returns the token or else the password, from the settings or from the first line of its file.
func (a *application) password() (string, error) {
	given, path := a.settings.Token, a.settings.TokenFile
	if given == "" && path == "" {
		given, path = a.settings.Password, a.settings.PasswordFile
	}
	if path == "" {
		return given, nil
	}
	file, err := os.Open(path)
	if err != nil {
		return "", (&failure.ReadFailed{Path: path}).WithCause(err)
	}
	defer file.Close()
	line, _, err := bufio.NewReader(charset.Reader(file)).ReadLine()
	if err != nil {
		return "", (&failure.ReadFailed{Path: path}).WithCause(err)
	}
	return strings.TrimSuffix(string(line), "\r"), nil
}
