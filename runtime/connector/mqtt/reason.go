package mqtt

import (
	"fmt"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

// Reason codes from firstFailure on are failures. Lower ones are too in the CONNACK of MQTT 3.1.1.
const (
	unacceptableVersion  = 0x01
	firstFailure         = 0x80
	brokersOwnRule       = 0x83
	unsupportedVersion   = 0x84
	topicInvalid         = 0x90
	packetTooLarge       = 0x95
	payloadInvalid       = 0x99
	retainUnsupported    = 0x9a
	qosUnsupported       = 0x9b
	sharingUnsupported   = 0x9e
	wildcardsUnsupported = 0xa2
)

// reasons explains codes. The text that a broker may add is never shown: it can hold a login or a payload.
var reasons = map[byte]string{
	unacceptableVersion:  "it does not speak this version of MQTT",
	0x02:                 "the client id is not allowed",
	0x03:                 "it is unavailable",
	0x04:                 "the user or the password is wrong",
	0x05:                 "not authorized",
	0x81:                 "a packet is malformed",
	0x82:                 "protocol error",
	brokersOwnRule:       "a reason of its own, such as a full queue",
	unsupportedVersion:   "it does not speak this version of MQTT",
	0x85:                 "the client id is not allowed",
	0x86:                 "the user or the password is wrong",
	0x87:                 "not authorized",
	0x88:                 "it is unavailable",
	0x89:                 "it is busy",
	0x8a:                 "the client is banned",
	0x8b:                 "it is shutting down",
	0x8d:                 "the keep alive ran out",
	0x8e:                 "another client has the same client id",
	0x8f:                 "the topic filter is not allowed",
	topicInvalid:         "the topic is not allowed",
	packetTooLarge:       "a packet is too large",
	0x96:                 "the message rate is too high",
	0x97:                 "a quota is exceeded",
	0x98:                 "an administrator decided so",
	payloadInvalid:       "the format of the payload is not allowed",
	retainUnsupported:    "it retains no messages",
	qosUnsupported:       "it does not offer this QoS",
	0x9c:                 "another server is to be used",
	0x9d:                 "the server has moved",
	sharingUnsupported:   "it has no shared subscriptions",
	0x9f:                 "the connection rate is too high",
	wildcardsUnsupported: "it has no wildcard subscriptions",
}

func explain(code byte) string {
	if text, known := reasons[code]; known {
		return text
	}
	return fmt.Sprintf("reason code 0x%02x", code)
}

func refusal(request string, code byte) error {
	return &failure.BrokerRefusal{Request: request, Reason: explain(code)}
}

// outcome turns the reason code of a confirmation into the outcome of its record. Rights, quotas and full
// queues may change, so they blame no record.
func outcome(code byte) error {
	switch {
	case code < firstFailure:
		return nil
	case code == packetTooLarge:
		return &connector.RecordError{Cause: &failure.MessageTooLarge{}}
	case code == topicInvalid || code == payloadInvalid:
		return &connector.RecordError{Cause: &failure.MessageDeclined{Reason: explain(code)}}
	}
	return refusal("the publication", code)
}
