package pulsar

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/connector/remote"
)

// defaultTimeout bounds a call where the client has no timeout_ms.
const defaultTimeout = 10 * time.Second

var (
	namespaceName = regexp.MustCompile(`^[\w=:.-]+(/[\w=:.-]+){1,2}$`)
	topicName     = regexp.MustCompile(`^([^/]+|((non-)?persistent://)?[\w=:.-]+/[\w=:.-]+/.+)$`)
)

// broker holds the checked settings of one client.
type broker struct {
	scheme, namespace string
	hosts             []string
	tls               *tls.Config // nil without TLS
	login             pulsar.Authentication
	timeout           time.Duration
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newBroker(client, nil)
	return err
}

// Rules returns those of sources and sinks.
func Rules() connector.Rules {
	return connector.Rules{Topic: func(name string) string {
		if !topicName.MatchString(name) {
			return "is neither a name without / nor persistent://tenant/namespace/name"
		}
		return ""
	}}
}

func newBroker(client *revision.Client, notices *connector.Notices) (*broker, error) {
	var c clientconfig.Pulsar
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return nil, err
	}
	b := &broker{namespace: c.Namespace, timeout: cmp.Or(c.Timeout, defaultTimeout)}
	if !b.locate(c.Addr) {
		return nil, settings.Invalid("addr", "is no address such as pulsar://host:6650 or pulsar+ssl://a:6651,b:6651, without a login and parameters")
	}
	if !namespaceName.MatchString(b.namespace) {
		return nil, settings.Invalid("namespace", "is no name such as tenant/namespace")
	}
	if b.scheme == "pulsar+ssl" {
		b.tls, err = clienttls.Config(settings, clienttls.Standard)
	} else if strings.TrimSpace(settings.Get("tls_ca_file")+settings.Get("tls_cert_file")+settings.Get("tls_key_file")) != "" {
		err = settings.Invalid("addr", "must start with pulsar+ssl:// when TLS files are given")
	}
	if err != nil {
		return nil, err
	}
	if c.TLSAllowInsecureConnection && b.tls != nil {
		clienttls.WithoutVerification(b.tls)
		notices.Warn("tls", "tls_allow_insecure_connection is true, so anybody can pose as the broker")
	}
	if c.Token != "" {
		b.login = pulsar.NewAuthenticationToken(c.Token)
	} else if b.tls != nil && len(b.tls.Certificates) > 0 {
		b.login = pulsar.NewAuthenticationFromTLSCertSupplier(func() (*tls.Certificate, error) { return &b.tls.Certificates[0], nil })
	}
	return b, nil
}

// locate reads the scheme and the hosts of an address, and reports whether it is one.
func (b *broker) locate(address string) bool {
	scheme, hosts, _ := strings.Cut(strings.TrimSuffix(address, "/"), "://")
	port, known := map[string]string{"pulsar": "6650", "pulsar+ssl": "6651"}[scheme]
	for host := range strings.SplitSeq(hosts, ",") {
		parsed, err := url.Parse("//" + host)
		if err != nil || parsed.Hostname() == "" || parsed.Host != host {
			return false
		}
		b.hosts = append(b.hosts, net.JoinHostPort(parsed.Hostname(), cmp.Or(parsed.Port(), port)))
	}
	b.scheme = scheme
	return known
}

// fullName returns the name of a topic with its kind and namespace.
func (b *broker) fullName(topic string) string {
	if !strings.Contains(topic, "/") {
		topic = b.namespace + "/" + topic
	}
	if !strings.Contains(topic, "://") {
		topic = "persistent://" + topic
	}
	return topic
}

// reach tries the hosts until one takes a connection. The library would try for its whole timeout, and then not say why.
func (b *broker) reach(ctx context.Context) (err error) {
	for _, host := range b.hosts {
		var conn net.Conn
		conn, err = remote.Dial(ctx, "tcp", host, b.tls, b.timeout)
		if err == nil {
			_ = conn.Close() // nothing was sent
			break
		}
	}
	return err
}
