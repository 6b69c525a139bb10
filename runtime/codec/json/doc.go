// Package json is the schema-driven JSON codec.
//
// Decoder scans bytes and writes values straight into column buffers: no tree, no map, no
// allocation per record. Encoder writes rows of Arrow columns into one reused buffer. Both are
// compiled from a codec and its schema, and each belongs to one goroutine.
//
// Both try the usual first: fields in the order of the record before, texts of ASCII without
// escapes, short numbers. Such text is checked and copied in one pass, by SSE2 on amd64 and by words
// elsewhere; the tests hold both to one behaviour. Everything else takes the long way, which alone
// says what is wrong.
//
// With AVX2, scanUsual takes runs of usual members in one call. The Go code goes on at the member where it stops,
// and FuzzVectors holds it to what that code does alone.
//
// What is accepted is RFC 8259 as jsontext reads it: valid UTF-8, no control characters in
// strings, exact number syntax, nothing behind the value. Only half a surrogate pair is taken too, as U+FFFD. On top of that an
// object must stand at the top and no declared field may repeat. Failures name fields, types and
// offsets, never values. jaq programs are not handled here.
//
// Paths are found while the members that they lead through are checked, and only the values at their ends are read
// again. Scanner and Writer do the same for the documents of expressions.
package json
