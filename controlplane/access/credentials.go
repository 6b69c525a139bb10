package access

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/record"
	"nervix/generated/statement"
)

// Credentials are what a session was opened with.
type Credentials struct {
	User, Session string
	// Revision is that of the user's password at the login.
	Revision uint64
	// Token is the hash of the token; empty for a password.
	Token string
}

// Valid fails with failure.CredentialsEnded once the same login would be refused. The session that has set the
// password stays valid.
func (c Credentials) Valid(v *state.View, now time.Time) error {
	u, valid := v.User(c.User)
	switch {
	case !valid:
	case c.Token != "":
		valid = slices.ContainsFunc(u.Tokens, func(t record.Token) bool { return t.Hash == c.Token && !expired(t, now) })
	default:
		valid = u.Revision == c.Revision || c.Session != "" && u.SetBy == c.Session
	}
	if !valid {
		return &failure.CredentialsEnded{}
	}
	return nil
}

func expired(t record.Token, now time.Time) bool { return t.Expires <= now.UnixMilli() }

// tokenPrefix lets people and scanners recognise a token. The user and 130 random bits follow.
const tokenPrefix = "nvx_"

// NewToken returns the text of a new token of a user, and its hash.
func NewToken(user string) (text, hash string) {
	text = tokenPrefix + user + "_" + rand.Text()
	return text, hashOf(text)
}

// hashOf is fast and unsalted, because a token cannot be guessed. For the same reason the time that a comparison of
// hashes takes tells nothing.
func hashOf(token string) string {
	sum := sha256.Sum256([]byte(token))
	return hex.EncodeToString(sum[:])
}

// Token returns the credentials of a text that is a valid token.
func Token(v *state.View, text string, now time.Time) (_ Credentials, valid bool) {
	text = strings.TrimSpace(text)
	rest, is := strings.CutPrefix(text, tokenPrefix)
	end := strings.LastIndexByte(rest, '_')
	if !is || end < 0 {
		return Credentials{}, false
	}
	// The revision stays 0: a command can be repeated with a token whatever happens to the password.
	c := Credentials{User: rest[:end], Token: hashOf(text)}
	return c, c.Valid(v, now) == nil
}

// MayPost reports whether a user may post to an endpoint of a domain that names these users.
func MayPost(v *state.View, user, domain string, named []string) bool {
	if len(named) == 0 {
		return Holds(v, user, statement.RightChange, domain)
	}
	return slices.Contains(named, user)
}
