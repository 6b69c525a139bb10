package main

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"sync"
	"time"
)

const (
	tenants = 1000
	letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 _-"
)

// records are the lines that are posted and those that must come out, by id. The tenants have equal shares.
type records struct {
	in, out [][]byte
	// amounts has the sum of each tenant. Halves add up exactly in any order.
	amounts [tenants]float64
}

func newRecords(count int) *records {
	const form = `{"id":%d,"value":"%s","tenant":"t%d","amount":%d.5,"ts":"%s"}` + "\n"
	r, random, start := &records{}, rand.New(rand.NewPCG(1, 2)), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for id, place := range random.Perm(count) {
		value := make([]byte, 80+random.IntN(41))
		for i := range value {
			value[i] = letters[random.IntN(len(letters))]
		}
		tenant, amount, at := place%tenants, random.IntN(10_000), start.Add(time.Duration(id)*time.Second).Format("2006-01-02T15:04:05+00:00")
		r.amounts[tenant] += float64(amount) + 0.5
		r.in = append(r.in, fmt.Appendf(nil, form, id, value, tenant, amount, at))
		r.out = append(r.out, fmt.Appendf(nil, form, id, bytes.ToUpper(value), tenant, amount, at))
	}
	return r
}

// judge is the HTTP server behind the emitter.
type judge struct {
	want [][]byte
	// done is closed when all results have arrived, or a wrong one.
	done chan struct{}
	// windows is nil for a graph without any beside the junction.
	windows *windows

	mu      sync.Mutex
	seen    []time.Time // when each result has arrived
	arrived int
	wrong   error
}

func newJudge(want [][]byte) *judge {
	return &judge{want: want, seen: make([]time.Time, len(want)), done: make(chan struct{})}
}

func (j *judge) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	if r.URL.Path == "/totals" {
		body = j.windows.add(body)
	}
	j.take(body)
}

func (j *judge) take(body []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()
	over := func() bool { return j.wrong != nil || j.arrived == len(j.want) }
	before, now := over(), time.Now()
	for line := range bytes.Lines(body) {
		digits, _, _ := bytes.Cut(bytes.TrimPrefix(line, []byte(`{"id":`)), []byte(","))
		switch id, err := strconv.Atoi(string(digits)); {
		case err != nil || id < 0 || id >= len(j.want) || !bytes.Equal(bytes.TrimSpace(line), bytes.TrimSpace(j.want[id])):
			j.wrong = fmt.Errorf("a result is wrong: %.300s", line)
		case !j.seen[id].IsZero():
			j.wrong = fmt.Errorf("the result %d has arrived twice", id)
		default:
			j.seen[id] = now
			j.arrived++
		}
	}
	if over() && !before {
		close(j.done)
	}
}

// verdict fails unless exactly the wanted results have arrived.
func (j *judge) verdict() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.wrong == nil && j.arrived < len(j.want) {
		return fmt.Errorf("%d of %d results have arrived", j.arrived, len(j.want))
	}
	return j.wrong
}
