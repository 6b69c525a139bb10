package main

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/klauspost/compress/zstd"
)

// A bad record follows every badEvery-th good one, and in Kafka a tombstone every tombstoneEvery-th.
const badEvery, tombstoneEvery = 53, 59

// badRecords are refused, each for another reason.
var badRecords = []string{`{"id":"1"}`, `{"id":1,"source":`, "id,source", `{"unknown":1}`, "\x80\x00", "{}"}

// badRecord returns the line that follows the good record n; mostly there is none.
func badRecord(n int64) []byte {
	if n%badEvery != 0 {
		return nil
	}
	return []byte(badRecords[n/badEvery%int64(len(badRecords))] + "\n")
}

// Requests use these in turn. The lengths have no common divisor, so that every pair occurs.
var (
	codings    = []string{"identity", "gzip", "deflate", "zstd"}
	mediaTypes = []string{"application/x-ndjson", "application/json", "application/jsonl"}
)

// compress returns a body in a content coding.
func compress(coding string, body []byte) (_ []byte, err error) {
	var packed bytes.Buffer
	var writer io.WriteCloser
	switch coding {
	case "gzip":
		writer = gzip.NewWriter(&packed)
	case "deflate":
		writer = zlib.NewWriter(&packed)
	case "zstd":
		if writer, err = zstd.NewWriter(&packed, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(64<<10)); err != nil {
			return nil, err
		}
	default:
		return body, nil
	}
	_, err = writer.Write(body)
	err = errors.Join(err, writer.Close())
	return packed.Bytes(), err
}

// answer is the document with which an endpoint answers.
type answer struct {
	Taken, Refused, Settled int
	Errors                  []struct{ Line int }
}

// check compares an answer with the body that was sent; bad has an entry for each of its lines.
func (a *answer) check(status int, bad []bool) error {
	refused, named := 0, true
	for line, is := range bad[:min(a.Settled, len(bad))] {
		if is {
			named = named && len(a.Errors) > 0 && (refused >= len(a.Errors) || a.Errors[refused].Line == line+1)
			refused++
		}
	}
	fits := status == http.StatusAccepted && a.Settled == len(bad) || status == http.StatusServiceUnavailable && a.Settled <= len(bad)
	if !fits || !named || a.Refused != refused || a.Taken != a.Settled-refused {
		return fmt.Errorf("a body of %d records got the wrong answer %d %+v", len(bad), status, *a)
	}
	return nil
}
