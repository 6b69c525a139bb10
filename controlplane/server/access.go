package server

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"nervix/controlplane/access"
	"nervix/controlplane/access/audit"
	"nervix/generated/failure"
	"nervix/generated/setting"
)

// everyLevel passes all records on to a handler, whatever its level.
type everyLevel struct{ slog.Handler }

func (everyLevel) Enabled(context.Context, slog.Level) bool { return true }

// openAudit returns the audit log: its file, or else the log of the server.
func (s *Server) openAudit() (*audit.Log, error) {
	if s.config.audit == "" {
		return &audit.Log{To: slog.New(everyLevel{s.log.Handler()}), Metrics: s.metrics}, nil
	}
	file := audit.File{Path: s.config.audit, Failed: func(line []byte, err error) {
		s.metrics.AuditWriteFailuresTotal.Inc()
		s.log.Error("the audit log cannot be written", "error", err, "line", string(line))
	}}
	if err := file.Check(); err != nil {
		return nil, (&failure.InvalidSetting{Flag: "--audit-log", Environment: "NERVIX_AUDIT_LOG", Reason: "the file cannot be written"}).WithCause(err)
	}
	return &audit.Log{To: slog.New(slog.NewJSONHandler(file, nil)), Metrics: s.metrics}, nil
}

// mayPost reports whether a token is valid, and whether its user may post to an endpoint of a domain.
func (s *Server) mayPost(token, domain string, users []string) (valid, allowed bool) {
	view := s.state.View()
	who, valid := access.Token(view, token, time.Now())
	return valid, valid && access.MayPost(view, who.User, domain, users)
}

// permitOpenSuperuser refuses listeners that other machines reach, for a superuser without a stored password.
func permitOpenSuperuser(settings *setting.Server) error {
	return errors.Join(settings.ValidateWithoutStoredPassword(), settings.ValidateConsoleWithoutStoredPassword())
}

// warnOfOpenUsers names the stored users without a password. The superuser has a rule of its own.
func (s *Server) warnOfOpenUsers() {
	for _, u := range s.state.View().Users() {
		if u.Secret == nil && u.Name != s.settings.SuperuserName {
			s.log.Warn("a user has no password and gets in from this machine only; use ALTER USER or DROP USER", "user", u.Name)
		}
	}
}
