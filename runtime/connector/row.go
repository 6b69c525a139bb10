package connector

import "github.com/apache/arrow-go/v18/arrow"

// Row is one row of a batch that was not encoded. All rows of one Publish have the same columns.
type Row struct {
	// Columns hold the values of SinkConfig.Columns.
	Columns []arrow.Array
	Index   int32
	// Size is the row's part of the bytes of the columns.
	Size int32
}

// Size returns the bytes that count as sent.
func (m *Message) Size() int {
	if m.Row != nil {
		return int(m.Row.Size)
	}
	return len(m.Payload)
}
