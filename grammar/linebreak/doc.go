// Package linebreak knows where the lines of an NSPL text end: at LF, at CR LF, or at CR alone.
package linebreak
