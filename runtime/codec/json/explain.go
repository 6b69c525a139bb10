package json

import (
	"nervix/generated/failure"
	"nervix/runtime/codec"
	"nervix/runtime/text/charset"
)

// fail records why and where scanning stopped; it is always false.
func (d *Decoder) fail(at int, reason string) bool {
	d.err = &failure.MalformedPayload{Format: format, Offset: int64(at), Reason: reason}
	return false
}

// explain returns the failure of a record with its line, column and field. Lines count from the index
// from; the record begins at start, and scanning stopped at the index at.
func (d *Decoder) explain(from, start, at int) *failure.InPayload {
	name := ""
	if d.failed != nil {
		name, d.failed = d.path.Name(d.failed.field.Name), nil
	}
	switch cause := d.err.(type) {
	case *failure.MalformedPayload:
		at, cause.Offset = int(cause.Offset), 0
		if charset.Wide(d.text[start:]) {
			cause.Reason = codec.WideText
		} else if name != "" {
			cause.Reason = "field '" + name + "': " + cause.Reason
		}
	case *failure.MissingField:
		at, name = start, cause.Name
	case *failure.UndeclaredField:
		name = cause.Name
	case *failure.DuplicateKey:
		name = cause.Name
	}
	located := codec.Locate(d.text[from:], at-from, d.err)
	located.Name = name
	return located
}
