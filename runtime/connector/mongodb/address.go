package mongodb

import (
	"cmp"
	"crypto/tls"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"time"

	"go.mongodb.org/mongo-driver/v2/x/mongo/driver/connstring"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/connector/table"
)

// parameters are those that addr may have. The driver knows more, which name files or the credentials of the host.
var parameters = []string{
	"appName", "authMechanism", "authSource", "compressors", "connectTimeoutMS", "directConnection", "heartbeatFrequencyMS", "journal",
	"loadBalanced", "maxIdleTimeMS", "maxPoolSize", "minPoolSize", "readPreference", "replicaSet", "retryReads", "retryWrites",
	"serverSelectionTimeoutMS", "ssl", "tls", "w",
}

var mechanisms = []string{"SCRAM-SHA-256", "SCRAM-SHA-1", "MONGODB-X509", "PLAIN"}

// appName finds the one parameter that may hold a bare @, as Cosmos DB prints it.
var appName = regexp.MustCompile(`(?i)[?&]appName=[^&]*`)

// address holds the checked settings of one client.
type address struct {
	uri, database string
	// parsed lacks what the DNS records of mongodb+srv add.
	parsed  *connstring.ConnString
	tls     *tls.Config // nil without TLS
	timeout time.Duration
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := read(client)
	return err
}

// read checks the settings of a client without a look at the DNS. What the driver says of a wrong address would show it.
func read(client *revision.Client) (a address, err error) {
	var c clientconfig.MongoDB
	settings := connector.SettingsOf(client)
	err = settings.Read(&c)
	if err != nil {
		return a, err
	}
	uri := appName.ReplaceAllStringFunc(c.Addr, strings.NewReplacer("@", "%40").Replace)
	a = address{uri: uri, database: c.Database, timeout: cmp.Or(c.Timeout, table.DefaultTimeout)}
	if len(a.database) > 63 || strings.ContainsAny(a.database, "/\\. \"$\x00") {
		return a, settings.Invalid("database", `must have at most 63 bytes, and no blank, /, \, ., " or $`)
	}
	malformed := settings.Invalid("addr", "is no address such as mongodb://user:password@host:27017/?replicaSet=name")
	_, text, _ := strings.Cut(a.uri, "?")
	query, err := url.ParseQuery(text)
	if err != nil || strings.Contains(text, "@") { // an unescaped password
		return a, malformed
	}
	for name, values := range query {
		if !among(parameters, name) {
			return a, settings.Invalid("addr", "has a parameter other than "+strings.Join(parameters, ", ")+"; certificates are the settings tls_ca_file, tls_cert_file and tls_key_file")
		}
		if strings.EqualFold(name, "authMechanism") && slices.ContainsFunc(values, func(value string) bool { return !among(mechanisms, value) }) {
			return a, settings.Invalid("addr", "has an authMechanism other than "+strings.Join(mechanisms, ", "))
		}
	}
	plain := a.uri
	rest, seeded := strings.CutPrefix(a.uri, "mongodb+srv://")
	if seeded {
		plain = "mongodb://" + rest
	}
	if a.parsed, err = connstring.ParseAndValidate(plain); err != nil || slices.ContainsFunc(a.parsed.Hosts, func(host string) bool { return strings.Contains(host, "/") }) {
		return a, malformed
	}
	if a.parsed.WNumberSet && a.parsed.WNumber == 0 {
		return a, settings.Invalid("addr", "has w=0, so the server confirms nothing")
	}
	files, off := clienttls.Given(settings, clienttls.Standard), a.parsed.SSLSet && !a.parsed.SSL
	if files && off {
		return a, settings.Invalid("addr", "turns TLS off, but the client has TLS files")
	}
	if files || a.parsed.SSL || seeded && !off {
		a.tls, err = clienttls.Config(settings, clienttls.Standard)
	}
	return a, err
}

func among(names []string, name string) bool {
	return slices.ContainsFunc(names, func(known string) bool { return strings.EqualFold(known, name) })
}
