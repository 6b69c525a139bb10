package jaq

import (
	"nervix/generated/revision"
	"nervix/runtime/codec/document"
)

// Form is how the values of programs lie in payloads. Values are those of package document. A form is
// immutable; its failures are those of rows.
type Form interface {
	// Name is the form in failures.
	Name() string
	// Weigh returns an estimate of the bytes that Read needs; it may be 0 if they are few.
	Weigh(payload []byte) int
	// Read returns the value of one payload.
	Read(payload []byte) (any, error)
	// Append writes a value as one payload behind what is there.
	Append(to []byte, value any) ([]byte, error)
}

// Documents returns the form of a document format.
func Documents(format revision.DocumentFormat) Form { return documents(format) }

// documents is the form of a document format.
type documents revision.DocumentFormat

func (d documents) Name() string { return revision.DocumentFormat(d).String() }

func (d documents) Weigh(payload []byte) int {
	return document.Weigh(revision.DocumentFormat(d), payload)
}

func (d documents) Read(payload []byte) (any, error) {
	return document.Read(revision.DocumentFormat(d), payload)
}

func (d documents) Append(to []byte, value any) ([]byte, error) {
	return document.Append(to, revision.DocumentFormat(d), value)
}
