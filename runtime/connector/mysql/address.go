package mysql

import (
	"cmp"
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/go-sql-driver/mysql"

	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

// configure checks the settings of a client. No failure repeats a part of addr.
func configure(settings connector.Settings) (*mysql.Config, error) {
	address, err := settings.Require("addr")
	if err != nil {
		return nil, err
	}
	parsed, err := url.Parse(address)
	if err != nil || (parsed.Scheme != "mysql" && parsed.Scheme != "mariadb") || parsed.Hostname() == "" ||
		parsed.Fragment != "" || strings.Contains(parsed.EscapedPath(), "@") { // an unescaped password
		return nil, settings.Invalid("addr", "is no address such as mysql://user:password@host:3306/database")
	}
	options, understood := switches(parsed.RawQuery)
	if !understood {
		return nil, settings.Invalid("addr", "has a parameter other than require_ssl, verify_ca or verify_identity with true or false")
	}
	config := mysql.NewConfig()
	config.Net, config.Addr = "tcp", net.JoinHostPort(parsed.Hostname(), cmp.Or(parsed.Port(), "3306"))
	config.User, config.DBName = parsed.User.Username(), strings.TrimPrefix(parsed.Path, "/")
	config.Passwd, _ = parsed.User.Password()
	config.Logger = &mysql.NopLogger{}
	config.MaxAllowedPacket = largestPacket // the sink keeps to the server's limit itself
	return config, secure(config, settings, options, parsed.Hostname())
}

// switches reads the query of an address.
func switches(query string) (options map[string]bool, understood bool) {
	given, err := url.ParseQuery(strings.ToLower(query))
	if err != nil {
		return nil, false
	}
	options = map[string]bool{}
	for key, values := range given {
		on, err := strconv.ParseBool(values[len(values)-1])
		if err != nil || (key != "require_ssl" && key != "verify_ca" && key != "verify_identity") {
			return nil, false
		}
		options[key] = on
	}
	return options, true
}

// secure settles TLS. Where nothing asks for it, it is used unverified if the server offers it, as MySQL's clients do.
func secure(config *mysql.Config, settings connector.Settings, options map[string]bool, host string) (err error) {
	off := func(key string) bool { on, given := options[key]; return given && !on }
	wanted := options["require_ssl"] || options["verify_ca"] || options["verify_identity"] || clienttls.Given(settings, clienttls.Standard)
	if off("require_ssl") {
		if wanted {
			return settings.Invalid("addr", "has require_ssl=false, but the client has TLS files or asks for verification")
		}
		return nil
	}
	if config.TLS, err = clienttls.Config(settings, clienttls.Standard); err != nil {
		return err
	}
	config.TLS.ServerName, config.AllowFallbackToPlaintext = host, !wanted
	switch {
	case !wanted || off("verify_ca"):
		clienttls.WithoutVerification(config.TLS)
	case off("verify_identity"):
		clienttls.WithoutHostName(config.TLS)
	}
	return nil
}
