package connector

import (
	"net/url"
	"regexp"
	"strings"
)

var (
	secretVariable = regexp.MustCompile(`^(?i:secret)\s+(\S.*)$`)
	// login finds the user and password of a URL.
	login = regexp.MustCompile(`(^|,)\s*\w+://[^/?#@,]*@`)
)

// secretName returns the secret that the variable of a template names; empty for any other variable.
func secretName(variable string) string {
	if found := secretVariable.FindStringSubmatch(variable); found != nil {
		return found[1]
	}
	return ""
}

// NamesSecret reports whether a setting names a secret, and whether it does so only in the logins of URLs.
func NamesSecret(value string) (names, inLogins bool) {
	const mark = "\x00"
	marked, _ := Expand(value, func(variable string) (string, bool) {
		if secretName(variable) == "" {
			return "/", true // a directory
		}
		names = true
		return mark, true
	})
	return names, names && !strings.Contains(login.ReplaceAllString(marked, ""), mark)
}

// asLogin escapes a secret, so that no part of it becomes a host that errors would name. A colon stays: a secret may
// hold both user and password.
func asLogin(secret string) string {
	return strings.NewReplacer("+", "%20", "%3A", ":").Replace(url.QueryEscape(secret))
}
