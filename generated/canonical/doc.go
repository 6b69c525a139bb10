// Code generated from spec/ by go generate. DO NOT EDIT.

// Package canonical holds what the canonical encodings of all record packages share: bounds, the
// typed failure with the field it met, and the walk that fills and reads Cap'n Proto structs.
//
// The encoding of a record is one unframed Cap'n Proto segment whose objects are laid out in
// field order. Equal records have equal bytes, and decoding refuses bytes that encoding would not
// have produced, so a digest of stored bytes is a digest of the record.
//
// Stored records outlive releases: their shapes grow at the end only, and a record is longer than in its
// first release only where a later field has a value. Whether bytes may be decoded is told before, by the
// Fingerprint of the record's package: peers have the same one, stores one that is Readable.
//
// Generated code calls the methods of Encoder and Decoder thousands of times, so that they are neither generic
// nor inlined. It takes the two in functions only, never in methods of records: Go would compile the generic
// types of the Cap'n Proto library again in every package that names such a record.
//
// The package never panics on outside bytes and holds no record of its own.
package canonical
