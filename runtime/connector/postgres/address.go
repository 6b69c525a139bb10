package postgres

import (
	"cmp"
	"context"
	"crypto/tls"
	"maps"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/net/direct"
)

// defaults are the parameters that addr may have. Each has a value, so that neither the environment of the process
// nor a file in its home directory supplies one. An emitter only writes, so of several hosts it takes one that allows that.
var defaults = map[string]string{
	"host": "", "port": "5432", "user": "", "password": "", "dbname": "", "sslmode": "", "connect_timeout": "0",
	"application_name": "", "options": "", "target_session_attrs": "read-write", "channel_binding": "prefer",
}

// noFiles keeps the library from reading files. Those of TLS are settings of the client, which may name a mount.
const noFiles = "passfile='' sslrootcert='' sslcert='' sslkey='' sslnegotiation=postgres client_encoding=UTF8"

var (
	parameter = regexp.MustCompile(`(?s)^\s*(\w+)\s*=\s*(?:'((?:[^'\\]|\\.)*)'|((?:[^\s'\\]|\\.)(?:[^\s\\]|\\.)*|$))`)
	escaped   = regexp.MustCompile(`(?s)\\(.)`)
	escape    = strings.NewReplacer(`\`, `\\`, `'`, `\'`)
)

// configure checks the settings of a client; name shows in pg_stat_activity. No failure repeats a part of addr.
func configure(settings connector.Settings, address, name string) (*pgconn.Config, error) {
	given, understood := parameters(address)
	if !understood {
		return nil, settings.Invalid("addr", "is neither postgres://user:password@host:5432/database nor host=… user=… dbname=…")
	}
	if given["sslrootcert"] == "system" { // as in libpq, which refuses a weaker mode beside it
		delete(given, "sslrootcert")
		if given["sslmode"] = cmp.Or(given["sslmode"], "verify-full"); given["sslmode"] != "verify-full" {
			return nil, settings.Invalid("addr", "has sslrootcert=system, which needs sslmode=verify-full")
		}
	}
	all := maps.Clone(defaults)
	all["application_name"] = name
	switch maps.Copy(all, given); {
	case len(all) > len(defaults):
		known := strings.Join(slices.Sorted(maps.Keys(defaults)), ", ")
		return nil, settings.Invalid("addr", "has a parameter other than "+known+"; certificates are the settings tls_ca_file, tls_cert_file and tls_key_file")
	case slices.Contains(strings.Split(all["host"], ","), ""):
		return nil, settings.Invalid("addr", "names no host")
	case all["user"] == "":
		return nil, settings.Invalid("addr", "names no user")
	}
	secure, err := security(settings, all)
	if err != nil {
		return nil, err
	}
	text := noFiles
	for key, value := range all {
		text += " " + key + "='" + escape.Replace(value) + "'"
	}
	config, err := pgconn.ParseConfig(text)
	if err != nil {
		return nil, settings.Invalid("addr", "has a wrong value for port, connect_timeout, target_session_attrs or channel_binding")
	}
	maps.DeleteFunc(config.RuntimeParams, func(_, value string) bool { return value == "" }) // poolers refuse even empty options
	dial := config.DialFunc
	config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		return direct.Conn(conn), err
	}
	config.TLSConfig = forHost(secure, config.TLSConfig, config.Host)
	for _, fallback := range config.Fallbacks {
		fallback.TLSConfig = forHost(secure, fallback.TLSConfig, fallback.Host)
	}
	return config, nil
}

// security settles sslmode and returns the configuration of the attempts that use TLS.
func security(settings connector.Settings, all map[string]string) (*tls.Config, error) {
	secure, err := clienttls.Config(settings, clienttls.Standard)
	if err != nil {
		return nil, err
	}
	files := clienttls.Given(settings, clienttls.Standard)
	if all["sslmode"] == "" {
		if all["sslmode"] = "prefer"; files {
			all["sslmode"] = "verify-full"
		}
	}
	switch mode := all["sslmode"]; {
	case mode == "verify-full":
	case mode == "verify-ca", mode == "require" && secure.RootCAs != nil:
		clienttls.WithoutHostName(secure)
	case mode == "require":
		clienttls.WithoutVerification(secure)
	case mode != "disable" && mode != "allow" && mode != "prefer":
		return nil, settings.Invalid("addr", "has an sslmode other than disable, allow, prefer, require, verify-ca or verify-full")
	case files:
		return nil, settings.Invalid("addr", "has an sslmode that allows plain text, but the client has TLS files")
	default:
		clienttls.WithoutVerification(secure)
	}
	return secure, nil
}

// forHost replaces the library's configuration of one attempt; nil is an attempt in plain text.
func forHost(secure, attempt *tls.Config, host string) *tls.Config {
	if attempt == nil {
		return nil
	}
	own := secure.Clone()
	own.ServerName = host
	return own
}

// parameters reads both forms of a connection string of libpq.
func parameters(address string) (given map[string]string, understood bool) {
	if scheme, rest, _ := strings.Cut(address, "://"); strings.EqualFold(scheme, "postgres") || strings.EqualFold(scheme, "postgresql") {
		return urlParameters(rest)
	}
	given = map[string]string{}
	for strings.TrimSpace(address) != "" {
		found := parameter.FindStringSubmatch(address)
		if found == nil {
			return nil, false
		}
		given[strings.ToLower(found[1])] = escaped.ReplaceAllString(found[2]+found[3], "$1")
		address = address[len(found[0]):]
	}
	return given, true
}

// urlParameters reads what follows the scheme. The hosts are cut out first, because package url knows no list of them.
func urlParameters(rest string) (given map[string]string, understood bool) {
	end := strings.IndexAny(rest+"/", "/?")
	start := strings.LastIndexByte(rest[:end], '@') + 1
	parsed, err := url.Parse("postgres://" + rest[:start] + "host" + rest[end:])
	if err != nil || parsed.Fragment != "" || strings.Contains(parsed.EscapedPath(), "@") { // an unescaped password
		return nil, false
	}
	var hosts, ports []string
	for place := range strings.SplitSeq(rest[start:end], ",") {
		host, port, err := net.SplitHostPort(place)
		if err != nil {
			host, port = strings.Trim(place, "[]"), defaults["port"]
		}
		if host, err = url.PathUnescape(host); err != nil {
			return nil, false
		}
		hosts, ports = append(hosts, host), append(ports, port)
	}
	password, _ := parsed.User.Password()
	given = map[string]string{
		"host": strings.Join(hosts, ","), "port": strings.Join(ports, ","), "user": parsed.User.Username(), "password": password,
		"dbname": strings.TrimPrefix(parsed.Path, "/"),
	}
	query, err := url.ParseQuery(strings.ReplaceAll(parsed.RawQuery, "+", "%2B"))
	for key, values := range query {
		given[strings.ToLower(key)] = values[len(values)-1]
	}
	return given, err == nil
}
