package audit

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"

	"nervix/controlplane/access"
	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/generated/statement"
)

// failedLogins bounds the lines of failed logins between two calls of Flush, so that strangers cannot fill the disk.
const failedLogins = 20

// longestField bounds a value in bytes. A client may send any text as its domain.
const longestField = 256

// Log writes audit lines. It is safe for concurrent use, and nil writes nothing.
type Log struct {
	To      *slog.Logger
	Metrics *metric.Families

	failed atomic.Int64
}

// Event is what became of one statement.
type Event struct {
	User, Address string
	// Domain is the selected one, or that of the transaction.
	Domain                 string
	Statement              statement.Statement
	Transaction, Reference string
	// Queued tells that the statement waits for COMMIT.
	Queued bool
	Err    error
}

// Statement writes the line of a statement.
func (l *Log) Statement(e Event) {
	if l == nil {
		return
	}
	if errors.Is(e.Err, failure.CodePermissionDenied) {
		l.Metrics.PermissionDeniedTotal.Inc()
	}
	result := resultOf(e.Err)
	if e.Queued {
		result = "queued"
	}
	kind, domain := e.Statement.Form(), access.Scope(e.Domain, e.Statement)
	subjectKind, name := e.Statement.Subject()
	switch s := e.Statement.(type) {
	case *statement.CreateModel, *statement.AlterModel, *statement.DropModel:
		if create, is := s.(*statement.CreateModel); is && create.OrReplace {
			kind += " OR REPLACE"
		}
		kind += " " + strings.ReplaceAll(subjectKind, "_", " ")
	case *statement.CreateDomain:
		domain = s.Name
	case *statement.DropDomain:
		domain = s.Name
	case *statement.UploadResource:
		name = s.Name
	case *statement.GrantRight:
		kind += " " + s.Grant.Right.String()
	case *statement.RevokeRight:
		kind += " " + s.Grant.Right.String()
	case *statement.CreateToken:
		name = cmp.Or(s.User, e.User) + "/" + name
	case *statement.DropToken:
		if e.Err != nil || s.IfExists {
			name = "" // people try the text of a token for its name
		}
		name = cmp.Or(s.User, e.User) + "/" + name
	}
	l.write("user", e.User, "address", e.Address, "domain", domain, "kind", kind, "subject", name, "result", result,
		"transaction", e.Transaction, "reference", e.Reference)
}

// Handle writes the line of a producer or consumer that was opened, or denied.
func (l *Log) Handle(user, address, domain, kind, step string, err error) {
	if l == nil {
		return
	}
	if errors.Is(err, failure.ClassPermission) {
		l.Metrics.PermissionDeniedTotal.Inc()
	}
	l.write("user", user, "address", address, "domain", domain, "kind", kind, "subject", step, "result", resultOf(err))
}

// Login writes the line of a login. Token is the name of its token, if it had one.
func (l *Log) Login(user, address, token string, err error) {
	if l == nil || err != nil && l.failed.Add(1) > failedLogins {
		return
	}
	l.write("user", user, "address", address, "kind", "LOGIN", "token", token, "result", resultOf(err))
}

// Recovery writes the line of a start that has given up the log of a cluster.
func (l *Log) Recovery(kind, birth string) {
	if l != nil {
		l.write("kind", kind, "subject", birth, "result", "ok", "note", "answered commands may be missing, and state may be older")
	}
}

// Flush writes how many failed logins had no line of their own.
func (l *Log) Flush() {
	if l == nil {
		return
	}
	if more := l.failed.Swap(0) - failedLogins; more > 0 {
		l.To.Info("audit", "kind", "LOGIN", "result", "further_failures", "count", more)
	}
}

func resultOf(err error) string {
	if err == nil {
		return "ok"
	}
	return string(failure.Project(err)[0].Code)
}

// write takes pairs of key and value, and leaves out the empty values.
func (l *Log) write(pairs ...string) {
	var fields []slog.Attr
	for ; len(pairs) > 0; pairs = pairs[2:] {
		if value := pairs[1]; value != "" {
			fields = append(fields, slog.String(pairs[0], value[:min(len(value), longestField)]))
		}
	}
	l.To.LogAttrs(context.Background(), slog.LevelInfo, "audit", fields...)
}
