package mqtt

import (
	"bufio"
	"encoding/binary"
	"io"
	"math/bits"

	"nervix/generated/failure"
)

// version is the protocol level of CONNECT.
type version byte

const (
	version311 version = 4
	version5   version = 5
)

// The first bytes of packets. That of PUBLISH also carries flags.
const (
	connect     = 0x10
	connack     = 0x20
	publish     = 0x30
	puback      = 0x40
	pubrec      = 0x50
	pubrel      = 0x62
	pubcomp     = 0x70
	subscribe   = 0x82
	suback      = 0x90
	unsubscribe = 0xa2
	unsuback    = 0xb0
	pingreq     = 0xc0
	pingresp    = 0xd0
	disconnect  = 0xe0
)

// The flags of PUBLISH beside its QoS.
const (
	retainFlag    = 0x01
	duplicateFlag = 0x08
)

// The properties of MQTT 5 that the package uses.
const (
	subscriptionID           = 0x0b
	sessionExpiry            = 0x11
	serverKeepAlive          = 0x13
	receiveMaximum           = 0x21
	maximumQoS               = 0x24
	retainAvailable          = 0x25
	maximumPacketSize        = 0x27
	wildcardsAvailable       = 0x28
	subscriptionIDsAvailable = 0x29
	sharingAvailable         = 0x2a
)

const (
	// largestBody is the most that the length of a packet can say.
	largestBody = 1<<28 - 1
	// largestText is the most bytes of a topic, a client id or a login.
	largestText = 1<<16 - 1
)

func breach(reason string) error { return &failure.BrokerProtocol{Protocol: "MQTT", Reason: reason} }

// appendPacket appends a whole packet. MQTT writes lengths as Go's unsigned varints.
func appendPacket(to []byte, first byte, body []byte) []byte {
	return append(binary.AppendUvarint(append(to, first), uint64(len(body))), body...)
}

func appendText(to []byte, text string) []byte {
	return append(binary.BigEndian.AppendUint16(to, uint16(len(text))), text...)
}

// appendReceipt appends a PUBACK, PUBREC, PUBREL or PUBCOMP that tells of success.
func appendReceipt(to []byte, first byte, id uint16) []byte {
	return append(to, first, 2, byte(id>>8), byte(id))
}

// appendProperties appends the properties of a packet, where the version has them.
func (v version) appendProperties(to, properties []byte) []byte {
	if v != version5 {
		return to
	}
	return append(binary.AppendUvarint(to, uint64(len(properties))), properties...)
}

// publishSize returns the length of the body of a PUBLISH, and that of the whole packet.
func (v version) publishSize(topic string, qos byte, payload []byte) (body, whole int) {
	body = 2 + len(topic) + len(payload)
	if qos > 0 {
		body += 2
	}
	if v == version5 {
		body++
	}
	return body, 1 + (bits.Len(uint(body))+6)/7 + body
}

func (v version) appendPublish(to []byte, topic string, qos byte, retain bool, id uint16, payload []byte) []byte {
	body, _ := v.publishSize(topic, qos, payload)
	first := publish | qos<<1
	if retain {
		first |= retainFlag
	}
	to = appendText(binary.AppendUvarint(append(to, first), uint64(body)), topic)
	if qos > 0 {
		to = binary.BigEndian.AppendUint16(to, id)
	}
	return append(v.appendProperties(to, nil), payload...)
}

// packet is one that arrived. Its methods consume the body; past its end they give zeros and set short.
type packet struct {
	first byte
	body  []byte
	short bool
}

// readPacket returns a packet whose body is valid until the next read.
func readPacket(from *bufio.Reader) (p packet, err error) {
	if p.first, err = from.ReadByte(); err != nil {
		return p, err
	}
	size := 0
	for shift, more := 0, true; more; shift += 7 {
		if shift > 21 {
			return p, breach("the length of a packet has more than four bytes")
		}
		digit, err := from.ReadByte()
		if err != nil {
			return p, err
		}
		size, more = size|int(digit&0x7f)<<shift, digit >= 0x80
	}
	if size > from.Size() {
		p.body = make([]byte, size)
		_, err = io.ReadFull(from, p.body)
	} else if p.body, err = from.Peek(size); err == nil {
		_, err = from.Discard(size)
	}
	return p, err
}

func (p *packet) bytes(count uint64) []byte {
	if count > uint64(len(p.body)) {
		p.body, p.short = nil, true
		return nil
	}
	taken := p.body[:count]
	p.body = p.body[count:]
	return taken
}

// number reads a big-endian integer of a width in bytes.
func (p *packet) number(width uint64) (value uint64) {
	for _, b := range p.bytes(width) {
		value = value<<8 | uint64(b)
	}
	return value
}

func (p *packet) text() []byte { return p.bytes(p.number(2)) }

// reason reads a reason code, which a packet may leave out when it is 0.
func (p *packet) reason() byte {
	if len(p.body) == 0 {
		return 0
	}
	return byte(p.number(1))
}

// properties reads those of a packet, where the version has them.
func (p *packet) properties(v version) []byte {
	if v != version5 {
		return nil
	}
	return p.bytes(p.varint())
}

func (p *packet) varint() uint64 {
	value, width := binary.Uvarint(p.body)
	if width <= 0 {
		p.body, p.short = nil, true
		return 0
	}
	p.body = p.body[width:]
	return value
}

// eachNumber passes on the properties of a CONNACK or a PUBLISH that are numbers.
func eachNumber(properties []byte, take func(id byte, value uint64)) error {
	p := packet{body: properties}
	for len(p.body) > 0 {
		switch id := byte(p.number(1)); id {
		case 0x01, maximumQoS, retainAvailable, wildcardsAvailable, subscriptionIDsAvailable, sharingAvailable:
			take(id, p.number(1))
		case serverKeepAlive, receiveMaximum, 0x22, 0x23:
			take(id, p.number(2))
		case 0x02, sessionExpiry, maximumPacketSize:
			take(id, p.number(4))
		case subscriptionID:
			take(id, p.varint())
		case 0x03, 0x08, 0x09, 0x12, 0x15, 0x16, 0x1a, 0x1c, 0x1f:
			p.text()
		case 0x26: // a user property has a name and a value
			p.text()
			p.text()
		default:
			return breach("a packet has an unknown property")
		}
	}
	if p.short {
		return breach("a property is cut off")
	}
	return nil
}
