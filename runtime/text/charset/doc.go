// Package charset turns text as editors save it into UTF-8. A byte order mark tells the encoding and is
// no part of the text. Text without a mark is never converted.
package charset
