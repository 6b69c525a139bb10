package kafka

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/aws"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"nervix/generated/clientconfig"
	"nervix/runtime/connector"
	"nervix/runtime/connector/amazon"
	"nervix/runtime/connector/clienttls"
)

// certificates are the properties that make the TLS of a client.
var certificates = clienttls.Names{
	AuthoritiesFile: "ssl.ca.location", Authorities: "ssl.ca.pem",
	CertificateFile: "ssl.certificate.location", Certificate: "ssl.certificate.pem",
	KeyFile: "ssl.key.location", Key: "ssl.key.pem", Password: "ssl.key.password",
}

// securing are the properties of TLS.
var securing = []string{
	"enable.ssl.certificate.verification", "ssl.endpoint.identification.algorithm",
	"ssl.ca.location", "ssl.ca.pem", "ssl.certificate.location", "ssl.certificate.pem", "ssl.key.location", "ssl.key.pem", "ssl.key.password",
}

// security maps the protection of connections and tells the protocol.
func security(settings connector.Settings, host connector.HostIdentity, values map[string]string) (protocol string, options []kgo.Opt, err error) {
	var given clientconfig.Kafka
	if err := settings.Read(&given); err != nil {
		return "", nil, err
	}
	protocol = given.SecurityProtocol
	if strings.HasSuffix(protocol, "ssl") {
		encryption, err := encryption(settings, values)
		if err != nil {
			return "", nil, err
		}
		options = append(options, encryption)
	}
	if strings.HasPrefix(protocol, "sasl_") {
		mechanism, err := mechanism(settings, host, &given)
		if err = cmp.Or(err, known(settings, "sasl.")); err != nil {
			return "", nil, err
		}
		options = append(options, kgo.SASL(mechanism))
	}
	if given.HostIdentity && (!strings.HasPrefix(protocol, "sasl_") || !strings.EqualFold(given.SASLMechanism, "AWS_MSK_IAM")) {
		return "", nil, settings.Invalid("host_identity", "needs security.protocol sasl_ssl and sasl.mechanism AWS_MSK_IAM")
	}
	return protocol, options, nil
}

// known refuses properties of a family that nothing here obeys: to ignore what protects would be worse.
func known(settings connector.Settings, family string) error {
	obeyed := slices.Clone(securing)
	for _, field := range new(clientconfig.Kafka).Fields() {
		obeyed = append(obeyed, field.Name, field.Alias)
	}
	for _, key := range settings.Keys() {
		if strings.HasPrefix(key, family) && !slices.Contains(obeyed, key) && !asksNothing(key, settings.Get(key)) {
			return settings.Invalid(key, "is not supported")
		}
	}
	return nil
}

// asksNothing reports whether a property is empty or at librdkafka's default.
func asksNothing(name, value string) bool {
	defaults := map[string]string{
		"ssl.engine.id": "dynamic", "ssl.ca.certificate.stores": "Root", "sasl.kerberos.service.name": "kafka",
		"sasl.kerberos.principal": "kafkaclient", "sasl.kerberos.min.time.before.relogin": "60000", "sasl.oauthbearer.grant.type": "client_credentials",
	}
	value = strings.TrimSpace(value)
	return value == "" || value == defaults[name]
}

// probing leaves out a file of authorities that stands for those of the system.
func probing(settings connector.Settings, names clienttls.Names) clienttls.Names {
	if strings.TrimSpace(settings.Get(names.AuthoritiesFile)) == "probe" {
		names.AuthoritiesFile = ""
	}
	return names
}

// encryption maps the properties of TLS.
func encryption(settings connector.Settings, values map[string]string) (kgo.Opt, error) {
	if err := known(settings, "ssl."); err != nil {
		return nil, err
	}
	config, err := clienttls.Config(settings, probing(settings, certificates))
	if err != nil {
		return nil, err
	}
	switch strings.ToLower(values["ssl.endpoint.identification.algorithm"]) {
	case "", "https":
	case "none":
		clienttls.WithoutHostName(config)
	default:
		return nil, settings.Invalid("ssl.endpoint.identification.algorithm", "must be https or none")
	}
	switch truth(values["enable.ssl.certificate.verification"]) {
	case "", "true":
	case "false":
		clienttls.WithoutVerification(config)
	default:
		return nil, settings.Invalid("enable.ssl.certificate.verification", "must be true or false")
	}
	return kgo.DialTLSConfig(config), nil
}

// mechanism maps the properties of SASL.
func mechanism(settings connector.Settings, host connector.HostIdentity, given *clientconfig.Kafka) (sasl.Mechanism, error) {
	user, password, missing := given.SASLUsername, given.SASLPassword, required(settings, "sasl.username", "sasl.password")
	switch strings.ToUpper(given.SASLMechanism) {
	case "PLAIN":
		return plain.Auth{User: user, Pass: password}.AsMechanism(), missing
	case "SCRAM-SHA-256":
		return scram.Auth{User: user, Pass: password}.AsSha256Mechanism(), missing
	case "SCRAM-SHA-512":
		return scram.Auth{User: user, Pass: password}.AsSha512Mechanism(), missing
	case "OAUTHBEARER":
		if !slices.Contains([]string{"", "default", "oidc"}, strings.ToLower(given.SASLOauthbearerMethod)) {
			return nil, settings.Invalid("sasl.oauthbearer.method", "must be oidc")
		}
		return newBearer(settings, given)
	case "AWS_MSK_IAM":
		credentials, err := amazon.Credentials(settings, host, given.KeysGroup, given.RoleGroup)
		if err == nil && credentials == nil {
			err = settings.Invalid("sasl.mechanism", "needs host_identity or an access key for AWS_MSK_IAM")
		}
		return aws.ManagedStreamingIAM(func(ctx context.Context) (aws.Auth, error) {
			keys, err := credentials(ctx)
			return aws.Auth{AccessKey: keys.AccessKeyID, SecretKey: keys.SecretAccessKey, SessionToken: keys.SessionToken, UserAgent: "nervix"}, err
		}), err
	}
	return nil, settings.Invalid("sasl.mechanism", "must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or AWS_MSK_IAM")
}

// required fails for the first of the settings that is blank.
func required(settings connector.Settings, names ...string) error {
	for _, name := range names {
		if _, err := settings.Require(name); err != nil {
			return err
		}
	}
	return nil
}
