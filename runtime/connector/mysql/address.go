package mysql

import (
	"cmp"
	"maps"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/go-sql-driver/mysql"

	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

// configure checks the settings of a client. No failure repeats a part of addr.
func configure(settings connector.Settings, address string) (*mysql.Config, error) {
	parsed, err := url.Parse(address)
	if err != nil || (parsed.Scheme != "mysql" && parsed.Scheme != "mariadb") || parsed.Hostname() == "" ||
		parsed.Fragment != "" || strings.Contains(parsed.EscapedPath(), "@") { // an unescaped password
		return nil, settings.Invalid("addr", "is no address such as mysql://user:password@host:3306/database")
	}
	options, understood := switches(parsed.RawQuery)
	if !understood {
		return nil, settings.Invalid("addr", "has a parameter other than ssl-mode with one of its modes, or require_ssl, verify_ca or verify_identity with true or false")
	}
	config := mysql.NewConfig()
	config.Net, config.Addr = "tcp", net.JoinHostPort(parsed.Hostname(), cmp.Or(parsed.Port(), "3306"))
	config.User, config.DBName = parsed.User.Username(), strings.TrimPrefix(parsed.Path, "/")
	config.Passwd, _ = parsed.User.Password()
	config.Logger = &mysql.NopLogger{}
	config.MaxAllowedPacket = largestPacket // the sink keeps to the server's limit itself
	return config, secure(config, settings, options, parsed.Hostname())
}

// modes are the ways in which hosts of databases ask for TLS in the addresses that they print, without - and _.
// Those of ssl-mode mean what they do for MySQL's own client.
var modes = map[string]map[string]bool{
	"sslmode=disabled":       {"require_ssl": false},
	"sslmode=preferred":      {},
	"sslmode=required":       {"require_ssl": true, "verify_ca": false, "required": true},
	"sslmode=verifyca":       {"require_ssl": true, "verify_identity": false},
	"sslmode=verifyidentity": {"require_ssl": true},
	"sslaccept=strict":       {"require_ssl": true},
	"ssl=true":               {"require_ssl": true},
	"tls=true":               {"require_ssl": true},
	"charset=utf8mb4":        {}, // the session has it anyway
}

var withoutDashes = strings.NewReplacer("-", "", "_", "")

// meaning returns the options that a parameter sets.
func meaning(key, value string) (options map[string]bool, understood bool) {
	if mode, known := modes[withoutDashes.Replace(key+"="+value)]; known {
		return mode, true
	}
	on, err := strconv.ParseBool(value)
	return map[string]bool{key: on}, err == nil && (key == "require_ssl" || key == "verify_ca" || key == "verify_identity")
}

// switches reads the query of an address. Of parameters that disagree the last counts.
func switches(query string) (options map[string]bool, understood bool) {
	query = strings.ToLower(query)
	given, err := url.ParseQuery(query)
	if err != nil {
		return nil, false
	}
	options = map[string]bool{}
	at := func(key string) int { return strings.LastIndex("&"+query, "&"+key+"=") }
	for _, key := range slices.SortedFunc(maps.Keys(given), func(a, b string) int { return at(a) - at(b) }) {
		set, understood := meaning(key, given[key][len(given[key])-1])
		if !understood {
			return nil, false
		}
		maps.Copy(options, set)
	}
	return options, true
}

// contradicts reports whether one parameter of an address turns off what another asks for.
func contradicts(address string) bool {
	on, off, named := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for key, values := range connector.ParametersOf(strings.ToLower(address)) {
		for _, value := range values {
			set, _ := meaning(key, value)
			for option, is := range set {
				on[option], off[option] = on[option] || is, off[option] || !is
			}
			if key := withoutDashes.Replace(key); key == "sslmode" || key == "sslaccept" {
				mode := withoutDashes.Replace(value)
				named[mode] = true
				on["verify_ca"] = on["verify_ca"] || mode == "verifyca"
				on["verify_identity"] = on["verify_identity"] || mode == "verifyidentity" || mode == "strict"
			}
		}
	}
	delete(named, "strict")
	return len(named) > 1 || on["require_ssl"] && off["require_ssl"] || on["verify_identity"] && off["verify_identity"] ||
		(on["verify_ca"] || on["verify_identity"]) && off["verify_ca"]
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
	// As for MySQL's client, an authority beside ssl-mode=REQUIRED is checked.
	unchecked := !wanted || off("verify_ca") && !(options["required"] && config.TLS.RootCAs != nil)
	switch {
	case unchecked:
		clienttls.WithoutVerification(config.TLS)
	case off("verify_identity") || off("verify_ca"):
		clienttls.WithoutHostName(config.TLS)
	}
	// Logins through IAM, LDAP or PAM send the password itself. Only a server that was checked may ask for it.
	config.AllowCleartextPasswords = !unchecked
	return nil
}
