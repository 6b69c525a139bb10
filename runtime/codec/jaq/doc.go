// Package jaq is the codec of documents that jaq programs turn into rows and back.
//
// Decoder reads a document, runs the program ON INGESTION and writes each object that it gives into
// column buffers by the rules of the JSON codec: an integer is any number without a fraction, since
// jq has one type of numbers, and names without a field are ignored. Encoder gives a row as an
// object to the program ON EMITTING and writes what comes out as a document.
//
// Programs are jq with its standard library, without modules, inputs and environment. They are
// compiled for each goroutine; a run stays within its fuel and its memory, and ends
// with its owner. That of an encoder gives exactly one value. What a program says
// when it fails may repeat the record. So a failure names only the expression, the operation and the kinds of its values.
package jaq
