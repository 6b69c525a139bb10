package interconnect

import (
	"encoding/binary"
	"fmt"
	"io"
	"math"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
)

// kind says what a frame is. Both directions of every exchange are sequences of frames: one byte of
// kind, eight bytes of length in big-endian order, and that many bytes.
type kind uint8

const (
	// kindRecord holds one encoded record.
	kindRecord kind = iota + 1
	// kindRefusal holds a message.Refusal and ends the exchange.
	kindRefusal
	// kindAccepted is empty. It confirms an event, opens a duplex stream, or grants a delivery.
	kindAccepted
	// kindBody holds the opaque bytes of a download or delivery.
	kindBody
	// kindEnd is empty and ends one direction of a duplex stream. A handler of net/http cannot end its
	// response and go on reading.
	kindEnd
	// kindKeep is empty. Before a body it asks to keep the stream, and before an answer it agrees.
	kindKeep
)

const headerSize = 9

func appendHeader(to []byte, k kind, length int64) []byte {
	return binary.BigEndian.AppendUint64(append(to, byte(k)), uint64(length))
}

// frameOf returns a record as a frame.
func frameOf(k kind, record operation.Record, limit int) ([]byte, error) {
	encoded, err := record.Encode()
	if err != nil {
		return nil, err
	}
	if len(encoded) > limit {
		return nil, tooLarge(int64(len(encoded)), limit)
	}
	return append(appendHeader(make([]byte, 0, headerSize+len(encoded)), k, int64(len(encoded))), encoded...), nil
}

// readHeader returns the header of the next frame from a node. It returns a refusal as its failure.
func readHeader(r io.Reader, node string) (kind, int64, error) {
	var header [headerSize]byte
	if _, err := io.ReadFull(r, header[:]); err != nil {
		return 0, 0, err
	}
	k, length := kind(header[0]), binary.BigEndian.Uint64(header[1:])
	if length > math.MaxInt64 || length > 0 && (k == kindAccepted || k == kindEnd || k == kindKeep) {
		return 0, 0, malformed("a frame has an impossible length")
	}
	if k != kindRefusal {
		return k, int64(length), nil
	}
	refusal, err := decodeNotice(r, int64(length), message.DecodeRefusal)
	if err != nil {
		return 0, 0, err
	}
	return 0, 0, failureOf(refusal, node)
}

// readNotice returns a record of the transport itself. Notices are small and use no budget, so that a
// full node can still connect and refuse.
func readNotice[R operation.Record](r io.Reader, node string, decode operation.Decoder[R]) (none R, _ error) {
	k, length, err := readHeader(r, node)
	if err != nil {
		return none, err
	}
	if k != kindRecord {
		return none, misplaced()
	}
	return decodeNotice(r, length, decode)
}

func decodeNotice[R operation.Record](r io.Reader, length int64, decode operation.Decoder[R]) (none R, _ error) {
	if length > operation.MaxNoticeBytes {
		return none, tooLarge(length, operation.MaxNoticeBytes)
	}
	encoded := make([]byte, length)
	if _, err := io.ReadFull(r, encoded); err != nil {
		return none, err
	}
	return validate(encoded, decode)
}

func validate[R operation.Record](encoded []byte, decode operation.Decoder[R]) (none R, _ error) {
	record, err := decode(encoded)
	if err != nil {
		return none, malformed("a record is not valid").WithCause(err)
	}
	return record, nil
}

func malformed(reason string) *failure.ExchangeMalformed {
	return &failure.ExchangeMalformed{Reason: reason}
}

func misplaced() error { return malformed("a frame is of the wrong kind") }

func tooLarge(length int64, limit int) error {
	return malformed(fmt.Sprintf("%d bytes exceed the limit of %d", length, limit))
}
