package syslog

import (
	"crypto/tls"
	"net"
	"strconv"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clienttls"
)

const (
	usualMessage = 128 << 10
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

func peerOf(client *revision.Client, listens bool) (_ *peer, err error) {
	settings := connector.SettingsOf(client)
	p := &peer{largest: usualMessage}
	if p.address, err = settings.Require("addr"); err != nil {
		return nil, err
	}
	host, port, err := net.SplitHostPort(p.address)
	if number, _ := strconv.ParseUint(port, 10, 64); err != nil || number == 0 || number > 65535 || strings.ContainsAny(host, "/@") || host == "" && !listens {
		return nil, settings.Invalid("addr", "is no address such as 127.0.0.1:514")
	}
	protocol, err := settings.Require("protocol")
	if err != nil {
		return nil, err
	}
	switch p.network = strings.ToLower(protocol); p.network {
	case "tls":
		p.network = "tcp"
		if p.tls, err = clienttls.Config(settings, clienttls.Standard); err != nil {
			return nil, err
		}
		if _, err := settings.Require(clienttls.Standard.CertificateFile); listens && err != nil {
			return nil, err
		}
	case "udp", "tcp":
		if clienttls.Given(settings, clienttls.Standard) {
			return nil, settings.Invalid("protocol", "must be tls when TLS files are given")
		}
	default:
		return nil, settings.Invalid("protocol", "must be udp, tcp or tls")
	}
	var known bool
	if p.framing, known = framings[strings.ToLower(strings.TrimSpace(settings.Get("framing")))]; !known {
		return nil, settings.Invalid("framing", "must be octet-counting or non-transparent")
	}
	if text := strings.TrimSpace(settings.Get("max_message_size")); text != "" {
		if p.largest, err = strconv.Atoi(text); err != nil || p.largest <= 0 {
			return nil, settings.Invalid("max_message_size", "must be a whole number above 0")
		}
	}
	p.largest = min(p.largest, largestMessage)
	return p, nil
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
