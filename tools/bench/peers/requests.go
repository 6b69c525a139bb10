package main

import (
	"bytes"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
)

// receiverAddress is the web server of the rows whose results leave as requests.
const receiverAddress = "127.0.0.1:14196"

// receive counts the lines of requests. Unless each judges them, it keeps them and checks them at the end, so that no
// product waits for a check.
func receive(d *dataset, each func(*sink, []byte)) *sink {
	listener, err := net.Listen("tcp", receiverAddress)
	check(err)
	s := &sink{totals: map[string]total{}}
	var mu sync.Mutex
	var bodies [][]byte
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if body = bytes.TrimSpace(body); err != nil || len(body) == 0 {
			return
		}
		mu.Lock()
		defer mu.Unlock()
		if each != nil {
			s.take(append(body, '\n'), each)
		} else {
			bodies = append(bodies, body)
			s.count.Add(int64(bytes.Count(body, []byte{'\n'})) + 1)
		}
		w.WriteHeader(http.StatusNoContent)
	})}
	go func() { _ = server.Serve(listener) }() // it ends with Close
	s.stop = func() {
		check(server.Close())
		mu.Lock()
		defer mu.Unlock()
		checkBodies(bodies, d)
	}
	return s
}

func checkBodies(bodies [][]byte, d *dataset) {
	judge := judgeOnce(d)
	for _, body := range bodies {
		for line := range bytes.Lines(body) {
			var got item
			check(json.Unmarshal(line, &got))
			judge(got)
		}
	}
}

// judgeOnce returns what fails unless a result is what the filter and the mapping make of its record, and comes once.
func judgeOnce(d *dataset) func(item) {
	seen := make([]bool, d.facts.records)
	return func(got item) {
		var want item
		check(json.Unmarshal(d.record(got.ID), &want))
		kept := strings.Contains(want.Value, "x")
		if want.Value, got.TS = strings.ToUpper(want.Value), got.TS.UTC(); got != want || !kept || seen[got.ID] {
			fatal("a result is wrong or repeated: %v", got)
		}
		seen[got.ID] = true
	}
}
