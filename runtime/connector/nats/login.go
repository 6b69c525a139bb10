package nats

import (
	"bytes"
	"strings"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nkeys"

	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

// keyLogin returns the option of a login by credentials or by an NKey; none without those settings.
func keyLogin(settings connector.Settings) ([]nats.Option, error) {
	credentials, credentialsFrom, err := clienttls.Text(settings, "credentials_file", "credentials")
	if err != nil {
		return nil, err
	}
	seed, from, err := clienttls.Text(settings, "nkey_file", "nkey")
	switch {
	case err != nil:
		return nil, err
	case credentialsFrom != "" && from != "":
		return nil, settings.Invalid(from, "and "+credentialsFrom+" exclude each other")
	case credentialsFrom != "":
		seed, from = credentials, credentialsFrom
	case from == "":
		return nil, nil
	}
	key, err := nkeys.ParseDecoratedUserNKey(bytes.Clone(seed))
	if err != nil {
		return nil, settings.Invalid(from, "holds no seed of a user, which begins with SU")
	}
	if credentialsFrom == "" {
		public, err := key.PublicKey()
		return []nats.Option{nats.Nkey(public, key.Sign)}, err
	}
	// The library takes a text without the marks of a JWT for the JWT itself, which would send the seed to the server.
	token, err := nkeys.ParseDecoratedJWT(credentials)
	if err != nil || !strings.HasPrefix(token, "eyJ") || strings.ContainsAny(token, " \n") {
		return nil, settings.Invalid(from, "holds no JWT of a user")
	}
	return []nats.Option{nats.UserJWT(func() (string, error) { return token, nil }, key.Sign)}, nil
}
