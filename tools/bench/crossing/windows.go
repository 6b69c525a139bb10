package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// windowGraph keeps its emitter beside the window, so the results do not cross.
const windowGraph = `
	CREATE WINDOW PROCESSOR sums FROM received WIDTH %d MESSAGES INTO totals SET tenant = branch.tenant, amount = sum(amount);
	CREATE CLIENT tally TYPE HTTP CONFIG {'endpoint' = '$SINK', 'timeout_ms' = 600000};
	CREATE EMITTER sums_out FROM totals TO HTTP tally METHOD 'POST' PATH '/totals' ENCODE JSON
		BATCH MAX MESSAGES 4000 MAX SIZE 1MiB FLUSH EACH 100ms MAX BATCH SIZE 1MiB;`

// windows adds up the results of each tenant. Which rows share a window depends on the order of the posts, but the
// number of a tenant's results and their sum do not.
type windows struct {
	// first is the id of the first tenant's sum, and each the number of a tenant's results.
	first, each int

	mu      sync.Mutex
	counts  [tenants]int
	amounts [tenants]float64
}

func (r run) width() int { return min(r.window, len(r.input.in)/tenants) }

// judge returns one that wants every record, and with a window the sum of every tenant too.
func (r run) judge() *judge {
	if r.window == 0 {
		return newJudge(r.input.out)
	}
	w, want := &windows{first: len(r.input.out), each: len(r.input.in) / tenants / r.width()}, slices.Clone(r.input.out)
	for tenant, amount := range r.input.amounts {
		want = append(want, w.sum(nil, tenant, amount))
	}
	j := newJudge(want)
	j.windows = w
	return j
}

func (w *windows) sum(to []byte, tenant int, amount float64) []byte {
	return fmt.Appendf(to, `{"id":%d,"amount":%v}`+"\n", w.first+tenant, amount)
}

// add returns the sum of a tenant for its last result and for every one too many, and the lines that are no results.
func (w *windows) add(body []byte) (lines []byte) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for line := range bytes.Lines(body) {
		var result struct {
			Tenant string
			Amount float64
		}
		unread := json.Unmarshal(line, &result)
		tenant, err := strconv.Atoi(strings.TrimPrefix(result.Tenant, "t"))
		if unread != nil || err != nil || tenant < 0 || tenant >= tenants {
			lines = append(lines, line...)
			continue
		}
		w.counts[tenant]++
		w.amounts[tenant] += result.Amount
		if w.counts[tenant] >= w.each {
			lines = w.sum(lines, tenant, w.amounts[tenant])
		}
	}
	return lines
}
