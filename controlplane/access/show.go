package access

import (
	"fmt"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
	"nervix/grammar"
)

// UserLines returns the output of SHOW USERS.
func UserLines(v *state.View) (lines []string) {
	for _, u := range v.Users() {
		password := "set"
		if u.Secret == nil {
			password = "none"
		}
		lines = append(lines, fmt.Sprintf("%s password=%s grants=%d tokens=%d", u.Name, password, len(grantsOf(u)), len(u.Tokens)))
	}
	return lines
}

// GrantLines returns the output of SHOW GRANTS for a viewer, as statements that can be run again. It fails with
// failure.UnknownUser for those who may list the users.
func GrantLines(v *state.View, viewer, of string) (lines []string, err error) {
	if _, exists := v.User(of); of != "" && !exists && Holds(v, viewer, statement.RightAdmin, Cluster) {
		return nil, &failure.UnknownUser{User: of}
	}
	for _, u := range v.Users() {
		for _, g := range grantsOf(u) {
			if (of == "" || of == u.Name) && (u.Name == viewer || Holds(v, viewer, statement.RightAdmin, g.Domain)) {
				lines = append(lines, grammar.RenderStatement(&statement.GrantRight{Grant: g, User: u.Name}))
			}
		}
	}
	return orLine(lines, "no grants that you may see"), nil
}

// TokenLines returns the output of SHOW TOKENS for a viewer.
func TokenLines(v *state.View, viewer string, now time.Time) (lines []string) {
	for _, u := range v.Users() {
		if u.Name != viewer && !Holds(v, viewer, statement.RightAdmin, Cluster) {
			continue
		}
		for _, t := range u.Tokens {
			lines = append(lines, fmt.Sprintf("%s user=%s expires=%s expired=%t", t.Name, u.Name, endOf(t), expired(t, now)))
		}
	}
	return orLine(lines, "no tokens")
}

func endOf(t record.Token) string { return time.UnixMilli(t.Expires).UTC().Format(time.RFC3339) }

func orLine(lines []string, otherwise string) []string {
	if len(lines) == 0 {
		return []string{otherwise}
	}
	return lines
}
