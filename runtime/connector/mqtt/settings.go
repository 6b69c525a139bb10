package mqtt

import (
	"cmp"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

// Name is the system under which the connector is registered.
const Name = driver.MQTT

var form = remote.Form{
	Setting: "addr", Plain: "mqtt", Secure: "mqtts", Port: "1883", SecurePort: "8883", Bare: true, Example: "mqtt://user:password@host:1883",
	Fits: func(address *url.URL) bool {
		return len(address.Path) <= 1 && len(address.User.String()) <= largestText
	},
}

// versions has those that are tried for each protocol_version.
var versions = map[string][]version{"": {version5, version311}, "5": {version5}, "3.1.1": {version311}}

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
	var c clientconfig.MQTT
	settings := connector.SettingsOf(client)
	err := settings.WithQuery(connector.ParametersOf(settings.Get("addr")), connector.Parameters[Name], notices).Read(&c)
	if err != nil {
		return nil, err
	}
	address, err := form.Address(settings, c.Addr)
	if err != nil {
		return nil, err
	}
	for key, id := range map[string]string{"client_id": c.ClientID, "emitter_client_id": c.EmitterClientID} {
		if textFault(id) != "" {
			return nil, settings.Invalid(key, textFault(id))
		}
	}
	return &dialer{
		address: address.Target, tls: address.TLS, login: address.User, clientID: c.ClientID, emitterID: c.EmitterClientID,
		readsRetained: c.ReadRetained, versions: versions[c.ProtocolVersion], keepAlive: c.KeepAlive, maxPacket: cmp.Or(c.MaxPacketBytes, largestBody),
	}, nil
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
