// Package ztsroletoken has the names that Pulsar's client needs to compile. Its tokens refuse every use.
package ztsroletoken

import (
	"errors"
	"time"
)

// RoleTokenOptions are ignored.
type RoleTokenOptions struct {
	BaseZTSURL, ProxyURL, AuthHeader       string
	MinExpire, MaxExpire, PrefetchInterval time.Duration
	CACert                                 []byte
}

// RoleToken refuses every use.
type RoleToken = *refusal

type refusal struct{}

func (*refusal) RoleTokenValue() (string, error) { return "", errors.ErrUnsupported }
func (*refusal) StartPrefetcher() error          { return errors.ErrUnsupported }
func (*refusal) StopPrefetcher() error           { return nil }

// NewRoleToken returns a token that refuses every use.
func NewRoleToken(any, string, RoleTokenOptions) RoleToken { return &refusal{} }

// NewRoleTokenFromCert returns a token that refuses every use.
func NewRoleTokenFromCert(string, string, string, RoleTokenOptions) RoleToken { return &refusal{} }
