package remote

import (
	"cmp"
	"crypto/tls"
	"net"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

// Form is what a system takes as its address.
type Form struct {
	// Setting holds the address. Plain and Secure are its schemes, and Example may show one in a failure.
	Setting, Plain, Secure, Example string
	// Port and SecurePort are the usual ones of a broker. TLS files make its plain scheme secure, and its query must be
	// sound. Where the ports are empty, the query is free, and TLS files need the secure scheme.
	Port, SecurePort string
	// Bare allows an address without a scheme.
	Bare bool
	// Fits judges the rest of the URL; it may be nil.
	Fits func(*url.URL) bool
	// Protecting finds the parameters that it would be unsafe to go on without; it may be nil.
	Protecting *regexp.Regexp
}

// HTTP is the form of a setting with a URL of HTTP.
func HTTP(setting string) Form { return Form{Setting: setting, Plain: "http", Secure: "https"} }

// Address is a checked one.
type Address struct {
	*url.URL
	// Target is the host of a broker with its port.
	Target string
	TLS    *tls.Config // nil without TLS
}

// URL checks the text of an address, but not its TLS. It fails with failure.ConnectorSetting.
func (f Form) URL(settings connector.Settings, text string) (*url.URL, error) {
	if f.Bare && !strings.Contains(text, "://") {
		text = f.Plain + "://" + text
	}
	parsed, err := url.Parse(text)
	fits := err == nil && parsed.Hostname() != "" && (f.Fits == nil || f.Fits(parsed))
	if fits && f.Port != "" {
		_, fits = connector.QueryOf(parsed)
	}
	schemes := f.Plain + ":// or " + f.Secure + "://"
	switch known := fits && (parsed.Scheme == f.Plain || parsed.Scheme == f.Secure); {
	case !known && f.Example == "":
		return nil, settings.Invalid(f.Setting, "must be a URL that starts with "+schemes)
	case !fits:
		return nil, settings.Invalid(f.Setting, "is no address such as "+f.Example)
	case !known:
		return nil, settings.Invalid(f.Setting, "is no address of this system; it must begin with "+schemes)
	}
	for name := range parsed.Query() {
		if f.Protecting != nil && f.Protecting.MatchString(name) {
			return nil, settings.Invalid(f.Setting, "has a parameter for a login or for TLS; write "+f.Secure+"://user:password@host and the settings of TLS instead")
		}
	}
	return parsed, nil
}

// HostOf returns the host of an address that is only host:port, and whether it is one. The host may be empty.
func HostOf(address string) (host string, fits bool) {
	host, port, err := net.SplitHostPort(address)
	number, _ := strconv.ParseUint(port, 10, 64)
	return host, err == nil && number > 0 && number <= 65535 && !strings.ContainsAny(host, "/@")
}

// Address is URL with the TLS that the scheme and the settings ask for.
func (f Form) Address(settings connector.Settings, text string) (a Address, err error) {
	a.URL, err = f.URL(settings, text)
	if err != nil {
		return a, err
	}
	port := f.Port
	switch files := clienttls.Given(settings, clienttls.Standard); {
	case a.Scheme == f.Secure || files && f.Port != "":
		port = f.SecurePort
		a.TLS, err = clienttls.Config(settings, clienttls.Standard)
	case files:
		err = settings.Invalid(f.Setting, "must start with "+f.Secure+":// when TLS files are given")
	}
	a.Target = net.JoinHostPort(a.Hostname(), cmp.Or(a.Port(), port))
	return a, err
}
