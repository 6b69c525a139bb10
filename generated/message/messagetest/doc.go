// Code generated from spec/ by go generate. DO NOT EDIT.

// Package messagetest draws random values of package message for property tests. Values have the
// shape of the spec and keep the bounds that its fields declare; references between them dangle.
package messagetest
