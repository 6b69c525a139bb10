package forward

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"

	"nervix/generated/message"
	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/runtime/relay"
)

// exportedRows is the size of the batches in which a state leaves its owner.
const exportedRows = 4096

// EncodeState returns the rows of a materialized relay as FetchState reads them.
func EncodeState(shape Shape, state *relay.State) ([]byte, error) {
	batches, err := state.Export(exportedRows)
	if err != nil {
		return nil, err
	}
	var all []byte
	var body bytes.Buffer
	for _, b := range batches {
		for _, piece := range pieces(b) {
			body.Reset()
			if err := shape.encode(&body, shape.tableOf(piece), piece); err != nil {
				return nil, err
			}
			all = append(binary.LittleEndian.AppendUint32(all, uint32(body.Len())), body.Bytes()...)
		}
	}
	return all, nil
}

// FetchState merges the rows that the owner of a relay has into a copy of its state.
func (p *Port) FetchState(ctx context.Context, c Channel, shape Shape, into *relay.State) error {
	download, err := interconnect.Fetch(ctx, p.config.Hub, c.Peer, operation.RelayStateFetch, &message.Offer{Channel: c.Message(), Stamp: p.stamp(c.Domain)})
	if err != nil {
		return err
	}
	defer download.Close()
	for left := download.Length; left > 0; {
		var length uint32
		if err := binary.Read(download, binary.LittleEndian, &length); err != nil {
			return err
		}
		if left -= 4 + int64(length); left < 0 {
			return errLength
		}
		body := make([]byte, length)
		if _, err := io.ReadFull(download, body); err != nil {
			return err
		}
		rows, _, err := shape.decode(body)
		if err != nil {
			return err
		}
		into.Merge(rows)
	}
	return nil
}
