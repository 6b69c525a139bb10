package sqs

import (
	"encoding/hex"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/aws/aws-sdk-go-v2/service/sqs/types"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

const (
	// mostBytes bounds a message with its attributes, and also a batch.
	mostBytes = 1 << 20
	// mostAttributes is the limit of a message, and textual the type of each.
	mostAttributes, textual = 10, "String"
)

var (
	attributeName = regexp.MustCompile(`^[\w-]+(\.[\w-]+)*$`)
	reservedName  = regexp.MustCompile(`^(?i:aws|amazon)\.`)
	groupName     = regexp.MustCompile(`^[!-~]{1,128}$`)
)

// entryOf returns a message as it is sent, and the bytes that count. An error is the record's.
func entryOf(message *connector.Message) (entry types.SendMessageBatchRequestEntry, size int, _ error) {
	if size = len(message.Payload); size > mostBytes {
		return entry, 0, &failure.MessageTooLarge{}
	}
	if entry.MessageBody = new(string(message.Payload)); !fits(*entry.MessageBody) {
		return entry, 0, &failure.MessageDeclined{Reason: "SQS takes only a body of text that is not empty and has no control characters"}
	}
	if len(message.Headers) > 0 {
		entry.MessageAttributes = make(map[string]types.MessageAttributeValue, len(message.Headers))
	}
	for _, field := range message.Headers {
		entry.MessageAttributes[field.Name] = types.MessageAttributeValue{DataType: new(textual), StringValue: new(field.Value)}
	}
	for name, value := range entry.MessageAttributes {
		switch size += len(name) + len(textual) + len(*value.StringValue); {
		case len(entry.MessageAttributes) > mostAttributes:
			return entry, 0, &failure.InvalidHeader{Reason: "SQS takes at most 10"}
		case len(name) > 256 || !attributeName.MatchString(name) || reservedName.MatchString(name):
			return entry, 0, &failure.InvalidHeader{Reason: "its name must have up to 256 letters, digits, _, - and single inner dots, and not begin with AWS. or Amazon."}
		case !fits(*value.StringValue):
			return entry, 0, &failure.InvalidHeader{Reason: "its value is empty or has control characters"}
		}
	}
	if size > mostBytes {
		return entry, 0, &failure.MessageTooLarge{}
	}
	if message.Attributes != nil {
		if !groupName.MatchString(message.Attributes.Key) {
			return entry, 0, &failure.MessageDeclined{Reason: "a FIFO GROUP has 1 to 128 printable ASCII characters without blanks"}
		}
		// Deduplication by content would drop true records with equal bodies.
		identity := message.Identify()
		entry.MessageGroupId, entry.MessageDeduplicationId = new(message.Attributes.Key), new(hex.EncodeToString(identity[:]))
	}
	return entry, size, nil
}

// fits reports whether a text has characters, and only those of XML.
func fits(text string) bool {
	return text != "" && utf8.ValidString(text) && !strings.ContainsFunc(text, func(c rune) bool {
		return c < ' ' && c != '\t' && c != '\n' && c != '\r' || c == 0xFFFE || c == 0xFFFF
	})
}
