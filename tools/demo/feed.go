package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

const (
	// chunkLines is the number of records of one request.
	chunkLines = 250
	// requestPatience bounds one request, backpressure included.
	requestPatience = 30 * time.Second
)

// feeder posts records in order.
type feeder struct {
	url    string
	client *http.Client
}

func newFeeder(address string) *feeder {
	return &feeder{url: "http://" + address + "/flights", client: &http.Client{Timeout: requestPatience, Transport: &http.Transport{}}}
}

// send posts the data in chunks, one after the other, and reports how many records were accepted
// so far.
func (f *feeder) send(ctx context.Context, data []byte, accepted func(int)) error {
	defer f.client.CloseIdleConnections()
	sent := 0
	for chunk := range chunks(data, chunkLines) {
		if err := f.post(ctx, chunk); err != nil {
			return fmt.Errorf("after %d records: %w", sent, err)
		}
		sent += bytes.Count(chunk, []byte("\n"))
		accepted(sent)
	}
	return nil
}

// trickle posts the data again and again at 500 records a second, until the context ends. Each round is a year later, or
// its flights would be repeats. Refusals are no failure: whoever watches may stop or change the graph.
func (f *feeder) trickle(ctx context.Context, data []byte) {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for round := 0; ; round++ {
		for chunk := range chunks(bytes.ReplaceAll(data, []byte(`"2001-`), fmt.Appendf(nil, `"%d-`, 2002+round%200)), 50) {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
				_ = f.post(ctx, chunk)
			}
		}
	}
}

func (f *feeder) post(ctx context.Context, chunk []byte) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, f.url, bytes.NewReader(chunk))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	response, err := f.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	// The connection is kept only when the body was read.
	if _, err := io.Copy(io.Discard, response.Body); err != nil {
		return err
	}
	if response.StatusCode != http.StatusAccepted {
		return fmt.Errorf("POST %s answered %s", f.url, response.Status)
	}
	return nil
}

// chunks cuts data after every so many lines.
func chunks(data []byte, lines int) func(yield func([]byte) bool) {
	return func(yield func([]byte) bool) {
		for len(data) > 0 {
			end := 0
			for range lines {
				next := bytes.IndexByte(data[end:], '\n')
				if next < 0 {
					end = len(data)
					break
				}
				end += next + 1
			}
			if !yield(data[:end]) {
				return
			}
			data = data[end:]
		}
	}
}
