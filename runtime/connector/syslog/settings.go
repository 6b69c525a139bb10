package syslog

import (
	"crypto/tls"

	"nervix/generated/clientconfig"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
	"nervix/runtime/connector/remote"
)

const (
	// largestMessage bounds max_message_size: each connection of a listener may hold one.
	largestMessage = 16 << 20
	// largestDatagram is what UDP carries over IPv4.
	largestDatagram = 65507
)

// framing tells where a message of a stream ends.
type framing uint8

const (
	detected framing = iota
	counted
	delimited
)

var framings = map[string]framing{"": detected, "octet-counting": counted, "non-transparent": delimited}

// peer holds the checked settings of a client.
type peer struct {
	network, address string
	tls              *tls.Config // nil without TLS
	framing          framing
	largest          int
}

func peerOf(client *revision.Client, listens bool) (*peer, error) {
	var c clientconfig.Syslog
	settings := connector.SettingsOf(client)
	err := settings.Read(&c)
	if err != nil {
		return nil, err
	}
	host, fits := remote.HostOf(c.Addr)
	if !fits || host == "" && !listens {
		return nil, settings.Invalid("addr", "is no address such as 127.0.0.1:514")
	}
	p := &peer{network: c.Protocol, address: c.Addr, framing: framings[c.Framing], largest: min(c.MaxMessageSize, largestMessage)}
	if c.Protocol == "tls" {
		p.network = "tcp"
		p.tls, err = clienttls.Config(settings, clienttls.Standard)
	} else if clienttls.Given(settings, clienttls.Standard) {
		err = settings.Invalid("protocol", "must be tls when TLS files are given")
	}
	if err == nil && p.tls != nil && listens {
		_, err = settings.Require(clienttls.Standard.CertificateFile)
	}
	return p, err
}

// CheckSource implements connector.Check.
func CheckSource(client *revision.Client, _ bool) error {
	_, err := peerOf(client, true)
	return err
}

// CheckSink implements connector.Check.
func CheckSink(client *revision.Client, _ bool) error {
	_, err := peerOf(client, false)
	return err
}
