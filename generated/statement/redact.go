// Code generated from spec/ by go generate. DO NOT EDIT.

package statement

import (
	"fmt"
	"io"
	"log/slog"
)

// String gives the record without its sensitive values.
func (v CreateModel) String() string {
	return fmt.Sprintf("CreateModel{IfNotExists:%+v Entity:%+v Model:%+v OrReplace:%+v Short:%+v OpenMode:%+v}", v.IfNotExists, v.Entity, v.Model, v.OrReplace, v.Short, v.OpenMode)
}

// GoString gives the same text as String.
func (v CreateModel) GoString() string {
	return v.String()
}

// Format prints the text of String for every verb.
func (v CreateModel) Format(state fmt.State, _ rune) {
	_, _ = io.WriteString(state, v.String())
}

// LogValue logs the text of String.
func (v CreateModel) LogValue() slog.Value {
	return slog.StringValue(v.String())
}

// String gives the record without its sensitive values.
func (v Abbreviation) String() string {
	return fmt.Sprintf("Abbreviation{Text:%+v Implied:%+v Branch:%+v Routes:%+v Encoding:%+v Schema:%+v}", v.Text, v.Implied, v.Branch, v.Routes, v.Encoding, v.Schema)
}

// GoString gives the same text as String.
func (v Abbreviation) GoString() string {
	return v.String()
}

// Format prints the text of String for every verb.
func (v Abbreviation) Format(state fmt.State, _ rune) {
	_, _ = io.WriteString(state, v.String())
}

// LogValue logs the text of String.
func (v Abbreviation) LogValue() slog.Value {
	return slog.StringValue(v.String())
}

// String gives the record without its sensitive values.
func (v CreateUser) String() string {
	return fmt.Sprintf("CreateUser{IfNotExists:%+v Name:%+v Password:[redacted]}", v.IfNotExists, v.Name)
}

// GoString gives the same text as String.
func (v CreateUser) GoString() string {
	return v.String()
}

// Format prints the text of String for every verb.
func (v CreateUser) Format(state fmt.State, _ rune) {
	_, _ = io.WriteString(state, v.String())
}

// LogValue logs the text of String.
func (v CreateUser) LogValue() slog.Value {
	return slog.StringValue(v.String())
}

// MarshalText gives the text of String, so that text encodings of records around it stay clean
// too.
func (v CreateUser) MarshalText() ([]byte, error) {
	return []byte(v.String()), nil
}

// String gives the record without its sensitive values.
func (v AlterUser) String() string {
	return fmt.Sprintf("AlterUser{Name:%+v Password:[redacted]}", v.Name)
}

// GoString gives the same text as String.
func (v AlterUser) GoString() string {
	return v.String()
}

// Format prints the text of String for every verb.
func (v AlterUser) Format(state fmt.State, _ rune) {
	_, _ = io.WriteString(state, v.String())
}

// LogValue logs the text of String.
func (v AlterUser) LogValue() slog.Value {
	return slog.StringValue(v.String())
}

// MarshalText gives the text of String, so that text encodings of records around it stay clean
// too.
func (v AlterUser) MarshalText() ([]byte, error) {
	return []byte(v.String()), nil
}

// String gives the record without its sensitive values.
func (SetDomainText) String() string {
	return "SetDomainText{Text:[redacted]}"
}

// GoString gives the same text as String.
func (v SetDomainText) GoString() string {
	return v.String()
}

// Format prints the text of String for every verb.
func (v SetDomainText) Format(state fmt.State, _ rune) {
	_, _ = io.WriteString(state, v.String())
}

// LogValue logs the text of String.
func (v SetDomainText) LogValue() slog.Value {
	return slog.StringValue(v.String())
}

// MarshalText gives the text of String, so that text encodings of records around it stay clean
// too.
func (v SetDomainText) MarshalText() ([]byte, error) {
	return []byte(v.String()), nil
}
