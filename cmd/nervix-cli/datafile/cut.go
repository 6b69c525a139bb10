package datafile

import (
	"bytes"
	"slices"

	"nervix/generated/revision"
	"nervix/runtime/codec/file"
)

// The parts of an input.
type (
	Piece  = file.Piece
	Cutter = file.Cutter
)

// Objects cuts the input into JSON objects. A table gives those of its columns that are named by fields.
func (in *Input) Objects(fields []revision.WireField) (Cutter, error) {
	if in.Format != JSON {
		cut, err := in.cutTable(fields, nil)
		return in.withFolders(cut, fields), err
	}
	seen := in.members
	if in.inference == nil {
		seen = in.tellUnmatched(fields)
	} else {
		in.tellLacking()
	}
	return in.withFolders(in.tellRespelled(in.Values(true), fields, seen), fields), nil
}

func (in *Input) cutTable(fields []revision.WireField, f *filler) (Cutter, error) {
	if in.Format == Arrow || in.Format == Parquet {
		return in.cutArrow(fields, f)
	}
	return in.cutText(fields, f)
}

// rewritten changes each record of a cutter.
func rewritten(cut Cutter, appendRecord func(to, record []byte) []byte) Cutter {
	var made []byte
	return func() (Piece, error) {
		piece, err := cut()
		if err != nil {
			return piece, err
		}
		piece.Payloads, made = piece.Single(), made[:0]
		for i, record := range piece.Records {
			from := len(made)
			made = appendRecord(made, bytes.TrimRight(record, " \t\r"))
			piece.Records[i] = slices.Clip(made[from:])
		}
		return piece, nil
	}
}

// AppendWith appends an object with further members behind its own. What is no object stays as it is.
func AppendWith(to, object, members []byte) []byte {
	inner, closed := bytes.CutSuffix(bytes.TrimRight(object, " \t\r"), []byte("}"))
	if !closed {
		return append(to, object...)
	}
	if to = append(to, inner...); !bytes.HasSuffix(bytes.TrimSpace(inner), []byte("{")) {
		to = append(to, ',')
	}
	return append(append(to, members...), '}')
}
