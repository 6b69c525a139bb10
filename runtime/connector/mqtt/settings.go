package mqtt

import (
	"cmp"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"

	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

// Name is the system under which the connector is registered.
const Name = driver.MQTT

// defaultKeepAlive is in seconds.
const defaultKeepAlive = 30

// System offers sources and sinks for MQTT.
func System() connector.System { return connector.System{OpenSource: openSource, OpenSink: openSink} }

// dialer holds the checked settings of one client.
type dialer struct {
	address string
	tls     *tls.Config // nil without TLS
	login   *url.Userinfo
	// clientID and emitterID are as written; they may be empty.
	clientID, emitterID string
	readsRetained       bool
	versions            []version
	keepAlive           time.Duration
	maxPacket           int
}

func newDialer(client *revision.Client, notices *connector.Notices) (*dialer, error) {
	if client == nil {
		return nil, &failure.Internal{Detail: "an MQTT connector has no client"}
	}
	settings := connector.SettingsOf(client)
	d := &dialer{}
	query, err := d.locate(settings)
	if err != nil {
		return nil, err
	}
	settings = settings.WithQuery(query, connector.Parameters[Name], notices)
	for key, id := range map[string]*string{"client_id": &d.clientID, "emitter_client_id": &d.emitterID} {
		if *id = strings.TrimSpace(settings.Get(key)); textFault(*id) != "" {
			return nil, settings.Invalid(key, textFault(*id))
		}
	}
	switch strings.ToLower(strings.TrimSpace(settings.Get("read_retained"))) {
	case "", "false":
	case "true":
		d.readsRetained = true
	default:
		return nil, settings.Invalid("read_retained", "must be true or false")
	}
	switch strings.TrimSpace(settings.Get("protocol_version")) {
	case "":
		d.versions = []version{version5, version311}
	case "5", "5.0":
		d.versions = []version{version5}
	case "3.1.1", "4": // the level in CONNECT, as some libraries name it
		d.versions = []version{version311}
	default:
		return nil, settings.Invalid("protocol_version", "must be 5 or 3.1.1")
	}
	seconds, err := count(settings, "keep_alive_seconds", defaultKeepAlive, 1<<16-1)
	if err != nil {
		return nil, err
	}
	d.keepAlive = time.Duration(seconds) * time.Second
	d.maxPacket, err = count(settings, "max_packet_bytes", largestBody, largestBody)
	return d, err
}

// locate reads the address, the login and TLS. What url.Parse says of a wrong address would show its password.
func (d *dialer) locate(settings connector.Settings) (query url.Values, err error) {
	address, err := settings.Require("addr")
	if err != nil {
		return nil, err
	}
	if !strings.Contains(address, "://") {
		address = "mqtt://" + address
	}
	parsed, err := url.Parse(address)
	sound := err == nil
	if sound {
		query, sound = connector.QueryOf(parsed)
	}
	switch {
	case !sound || parsed.Hostname() == "" || len(parsed.Path) > 1 || len(address) > largestText:
		return nil, settings.Invalid("addr", "is no address such as mqtt://user:password@host:1883")
	case parsed.Scheme != "mqtt" && parsed.Scheme != "mqtts":
		return nil, settings.Invalid("addr", "must begin with mqtt:// or mqtts://")
	}
	port := "1883"
	if parsed.Scheme == "mqtts" || clienttls.Given(settings, clienttls.Standard) {
		port = "8883"
		d.tls, err = clienttls.Config(settings, clienttls.Standard)
	}
	d.address, d.login = net.JoinHostPort(parsed.Hostname(), cmp.Or(parsed.Port(), port)), parsed.User
	return query, err
}

func count(settings connector.Settings, key string, fallback, most int) (int, error) {
	text := strings.TrimSpace(settings.Get(key))
	if text == "" {
		return fallback, nil
	}
	value, err := strconv.Atoi(text)
	if err != nil || value < 1 || value > most {
		return 0, settings.Invalid(key, "must be a whole number from 1 to "+strconv.Itoa(most))
	}
	return value, nil
}

// identity returns a name at the broker for a node of a graph. It differs whenever one of its parts does.
func identity(domain, node, role string) string {
	sum := sha256.Sum256([]byte(domain + "\x00" + node + "\x00" + role))
	return fmt.Sprintf("nervix-%s-%s-%x", domain, node, sum[:4])
}

// numbered puts the number of an instance into a client id.
func numbered(id string, instance int) string {
	return strings.ReplaceAll(id, connector.InstanceTemplate, strconv.Itoa(instance))
}
