package hashmap

import (
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/codec"
	"nervix/runtime/connector"
)

// decodeFile decodes the records of a file, and returns the first failure with the index of its record.
func decodeFile(to codec.Decoder, plan *revision.Codec, file []byte) (record int, err error) {
	framing := connector.FramingOf(plan)
	split := connector.Splitter{Elements: framing == connector.FramingObjects}
	if framing >= connector.FramingValues && !beginsWithLine(split, file) {
		return decodeValues(to, split, file)
	}
	codec.Sequence(to, file, func(failed int, cause error) {
		if err == nil {
			record, err = failed, cause
		}
	})
	return record, err
}

// beginsWithLine reports whether the first JSON value of a file has a line to itself, as in a file of lines.
func beginsWithLine(split connector.Splitter, file []byte) bool {
	first, _ := split.Next(file, true)
	return first != nil && split.TookLine(file)
}

// decodeValues decodes JSON values of any layout, as an endpoint does.
func decodeValues(to codec.Decoder, split connector.Splitter, file []byte) (record int, err error) {
	for ; ; record++ {
		value, start := split.Next(file, true)
		switch {
		case value != nil:
			err = to.Append(value)
		case split.InArray():
			err = &failure.MalformedPayload{Format: "JSON", Reason: "the array has no end"}
		default:
			return 0, nil
		}
		if err != nil {
			return record, start.Locate(err)
		}
	}
}
