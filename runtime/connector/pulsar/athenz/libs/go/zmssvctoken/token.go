// Package zmssvctoken has the names that Pulsar's client needs to compile. It makes no token.
package zmssvctoken

import "errors"

// Token is never made.
type Token any

// TokenBuilder is never made.
type TokenBuilder interface{ Token() Token }

// NewTokenBuilder refuses the login.
func NewTokenBuilder(string, string, []byte, string) (TokenBuilder, error) {
	return nil, errors.ErrUnsupported
}
