package connector

import (
	"net/url"
	"regexp"
	"strings"
)

var (
	secretVariable = regexp.MustCompile(`^(?i:secret)\s+(\S.*)$`)
	// address finds the start of a URL, login its user and password, and parameter a value in its query.
	address   = regexp.MustCompile(`^\s*[\w+]+://`)
	login     = regexp.MustCompile(`(^|,)\s*[\w+]+://[^/?#@,]*@`)
	parameter = regexp.MustCompile(`=[^&#]*`)
)

// secretName returns the secret that the variable of a template names; empty for any other variable.
func secretName(variable string) string {
	if found := secretVariable.FindStringSubmatch(variable); found != nil {
		return found[1]
	}
	return ""
}

// Secrets tells where the value of a setting names secrets. Each constant includes the places of the lower constants.
type Secrets uint8

// The places of secrets.
const (
	NoSecrets Secrets = iota
	// InLogins means before the @ of a URL.
	InLogins
	// InQueries means behind the = of a parameter of a URL.
	InQueries
	Anywhere
)

// SecretsOf returns where the value of a setting names secrets.
func SecretsOf(value string) Secrets {
	const mark = "\x00"
	names := false
	marked, _ := Expand(value, func(variable string) (string, bool) {
		if secretName(variable) == "" {
			return "/", true // a directory
		}
		names = true
		return mark, true
	})
	place, query, _ := strings.Cut(login.ReplaceAllString(marked, "//"), "?")
	switch {
	case !names:
		return NoSecrets
	case !strings.Contains(place+query, mark):
		return InLogins
	case address.MatchString(marked) && !strings.Contains(place+parameter.ReplaceAllString(query, ""), mark):
		return InQueries
	}
	return Anywhere
}

// inURL escapes a secret, so that no part of it becomes a host that errors would name, or a further parameter.
// A colon stays: a secret may hold both user and password.
func inURL(secret string) string {
	return strings.NewReplacer("+", "%20", "%3A", ":").Replace(url.QueryEscape(secret))
}
