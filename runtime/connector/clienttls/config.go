package clienttls

import (
	"crypto/tls"
	"crypto/x509"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nervix/runtime/connector"
	"nervix/runtime/text/charset"
)

// Names are the settings that hold the parts of a configuration; an empty one does not exist. Of a
// file and a text with the same content at most one is given.
type Names struct {
	AuthoritiesFile, Authorities string // certificates that are trusted; without one, those of the system
	CertificateFile, Certificate string // own certificate and those that lead to its authority
	KeyFile, Key                 string // of the own certificate
	Password                     string // of an encrypted key
	ChecksName                   string // false takes a certificate of those authorities for any host
}

// Standard are the names that most systems share.
var Standard = Names{
	AuthoritiesFile: "tls_ca_file", CertificateFile: "tls_cert_file", KeyFile: "tls_key_file", ChecksName: "tls_hostname_verification_enabled",
}

// Given reports whether a client has any of the settings but a password.
func Given(settings connector.Settings, names Names) bool {
	return slices.ContainsFunc(names.parts(), func(name string) bool { return part(settings, name) != "" })
}

func (n Names) parts() []string {
	return []string{n.AuthoritiesFile, n.Authorities, n.CertificateFile, n.Certificate, n.KeyFile, n.Key, n.ChecksName}
}

// part returns the value of a setting; blank means absent.
func part(settings connector.Settings, name string) string {
	if name == "" {
		return ""
	}
	return strings.TrimSpace(settings.Get(name))
}

// Config reads what the settings name. Without any, servers are checked against the authorities of the
// system. It fails with failure.ConnectorSetting.
func Config(settings connector.Settings, names Names) (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if err := checkPair(settings, names); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(names.parts(), func(name string) bool { return strings.Contains(part(settings, name), connector.Unread) }) ||
		strings.Contains(part(settings, names.Password), connector.Unread) {
		return config, nil // the client is only checked
	}
	authorities, from, err := trusted(settings, names)
	if err != nil {
		return nil, err
	}
	if from != "" {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(charset.Joined(authorities)) {
			return nil, settings.Invalid(from, "holds no certificate in PEM form")
		}
	}
	own, err := certificate(settings, names)
	if err != nil {
		return nil, err
	}
	if own != nil {
		config.Certificates = []tls.Certificate{*own}
	}
	switch checks := strings.ToLower(part(settings, names.ChecksName)); {
	case checks == "" || checks == "true":
	case checks != "false":
		return nil, settings.Invalid(names.ChecksName, "must be true or false")
	case from == "":
		return nil, settings.Invalid(names.ChecksName, "needs "+names.AuthoritiesFile+": the authorities of the system sign a certificate for anybody")
	default:
		WithoutHostName(config)
	}
	return config, nil
}

// trusted returns the text of the authorities and its setting. The file may be a directory of files.
func trusted(settings connector.Settings, names Names) (authorities []byte, from string, err error) {
	directory := part(settings, names.AuthoritiesFile)
	entries, err := os.ReadDir(directory)
	if err != nil || part(settings, names.Authorities) != "" {
		return Text(settings, names.AuthoritiesFile, names.Authorities)
	}
	for _, entry := range entries {
		// Such directories also hold other directories, dangling links and keys that only their owner may read.
		if content, err := read(filepath.Join(directory, entry.Name())); err == nil {
			authorities = append(append(authorities, content...), '\n')
		}
		if len(authorities) > maximumDirectory {
			return nil, "", settings.Invalid(names.AuthoritiesFile, "names a directory of more than 16 MiB")
		}
	}
	return authorities, names.AuthoritiesFile, nil
}

// checkPair refuses a certificate without a key, and the reverse. It reads neither.
func checkPair(settings connector.Settings, names Names) error {
	given := func(names ...string) []string {
		return slices.DeleteFunc(names, func(name string) bool { return part(settings, name) == "" })
	}
	switch chain, key := given(names.CertificateFile, names.Certificate), given(names.KeyFile, names.Key); {
	case len(chain) > 0 && len(key) == 0:
		return settings.Invalid(names.KeyFile, "is required beside "+chain[0])
	case len(key) > 0 && len(chain) == 0:
		return settings.Invalid(names.CertificateFile, "is required beside "+key[0])
	}
	return nil
}

// certificate returns the own certificate; nil when there is none.
func certificate(settings connector.Settings, names Names) (*tls.Certificate, error) {
	chain, chainFrom, err := Text(settings, names.CertificateFile, names.Certificate)
	if err != nil {
		return nil, err
	}
	key, keyFrom, err := Text(settings, names.KeyFile, names.Key)
	if err != nil || keyFrom == "" {
		return nil, err
	}
	if key, err = decrypt(settings, names.Password, keyFrom, key); err != nil {
		return nil, err
	}
	pair, err := tls.X509KeyPair(charset.Joined(chain), charset.Joined(key))
	if err != nil {
		return nil, settings.Unusable(chainFrom, "makes no pair with "+keyFrom, err)
	}
	return &pair, nil
}

// WithoutHostName changes a configuration so that a trusted certificate may be that of any host.
func WithoutHostName(config *tls.Config) {
	roots := config.RootCAs
	config.InsecureSkipVerify = true // what is skipped follows, but for the name
	config.VerifyConnection = func(state tls.ConnectionState) error {
		options := x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool()}
		for _, intermediate := range state.PeerCertificates[1:] {
			options.Intermediates.AddCert(intermediate)
		}
		if _, err := state.PeerCertificates[0].Verify(options); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: state.PeerCertificates, Err: err}
		}
		return nil
	}
}

// WithoutVerification changes a configuration so that every certificate is accepted.
func WithoutVerification(config *tls.Config) {
	config.InsecureSkipVerify, config.VerifyConnection = true, nil
}
