package clientsuite

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// A window of testdata/graph.nspl has windowRows, so that its ends and those of batches differ.
	batchRows, windowRows = 3, 4
	// pace holds each verdict back. So batches are under way whenever a fault comes, and the nodes have time to compute.
	pace = 50 * time.Millisecond
	// flowBatches exceeds the credit of a producer.
	flowBatches = 10
)

// load is what a driver has sent and received without a step for each batch.
type load struct {
	of        *library
	submitted atomic.Int64
	ending    atomic.Bool
	// ended is closed when each batch has its outcome. refusal is then the answer to the submit that failed, if any.
	ended   chan struct{}
	refusal answer

	mu       sync.Mutex
	outcomes []string
	arrived  []int
	// early are the batches that were Completed before all their rows had arrived.
	early []int
	// untaken is why the consumer has ended.
	untaken answer
}

func (l *load) take(ctx context.Context, consumer string) {
	ticks := time.NewTicker(pace)
	defer ticks.Stop()
	for {
		batch, a := l.of.call(ctx, "", "receive", consumer)
		rows, ok := a.result()
		l.mu.Lock()
		if !ok {
			l.untaken = a
			l.mu.Unlock()
			return
		}
		l.arrived = append(l.arrived, numbers(rows)...)
		l.mu.Unlock()
		<-ticks.C
		l.of.ask(ctx, "ack", batch) // a lost one shows as a repeat
	}
}

func (l *load) send(ctx context.Context, producer string) {
	pending := make(chan string, 1024)
	go func() {
		defer close(pending)
		for n := 0; !l.ending.Load() || n%windowRows != 0; l.submitted.Add(1) {
			words := []string{"submit", producer}
			for range batchRows {
				words, n = append(words, strconv.Itoa(n)), n+1
			}
			name, a := l.of.call(ctx, "", words...)
			if _, ok := a.result(); !ok {
				l.refusal = a
				return
			}
			pending <- name
		}
	}()
	defer close(l.ended)
	for name := range pending {
		l.conclude(l.of.ask(ctx, "wait", name))
	}
}

// conclude notes the outcome of the next batch.
func (l *load) conclude(a answer) {
	l.mu.Lock()
	defer l.mu.Unlock()
	batch, outcome := len(l.outcomes), "Completed"
	if words, ok := a.result(); !ok {
		outcome = words[1]
	}
	for row := range batchRows {
		if outcome == "Completed" && !slices.Contains(l.arrived, batch*batchRows+row) {
			l.early = append(l.early, batch)
		}
	}
	l.outcomes = append(l.outcomes, outcome)
}

// flowing objects unless enough batches from one on are completed.
func (l *load) flowing(from int) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	later := slices.Clone(l.outcomes[min(from, len(l.outcomes)):])
	if len(slices.DeleteFunc(later, func(outcome string) bool { return outcome != "Completed" })) < flowBatches {
		return fmt.Errorf("%d of %d batches have an outcome; the consumer says %q", len(l.outcomes), l.submitted.Load(), l.untaken)
	}
	return nil
}

// judge requires that no Completed row is missing, and that no NotAdmitted one has arrived. Unless the words
// tolerate it, no batch is Unknown, Failed or NotAdmitted, and there is no refusal, no repeat, and no disorder of Completed rows.
func (l *load) judge(tolerated []string) (err error) {
	l.ending.Store(true)
	<-l.ended
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.early) > 0 {
		return fmt.Errorf("the batches %v are Completed, and rows of them had not arrived", slices.Compact(l.early))
	}
	found := map[string]string{}
	if l.refusal != "" {
		found["refusal"] = string(l.refusal)
	}
	for batch, outcome := range l.outcomes {
		if outcome != "Completed" {
			found[outcome] = fmt.Sprint("batch ", batch)
		}
	}
	seen, latest := map[int]bool{}, -1
	for _, n := range l.arrived {
		switch {
		case n < 0: // a step of the case has sent it
		case n/batchRows >= len(l.outcomes) || l.outcomes[n/batchRows] == "NotAdmitted":
			return fmt.Errorf("row %d has arrived, and was not admitted", n)
		case seen[n]:
			found["repeat"] = fmt.Sprint("row ", n)
		case l.outcomes[n/batchRows] != "Completed":
		case n < latest:
			found["disorder"] = fmt.Sprint("row ", n, " behind ", latest)
		default:
			latest = n
		}
		seen[n] = true
	}
	for what, example := range found {
		if !slices.Contains(tolerated, what) {
			err = errors.Join(err, fmt.Errorf("%s: %s", what, example))
		}
	}
	return err
}

// windows adds up the squares that the windows have summed. A window may be published again, with the same value.
func (l *load) windows(ctx context.Context, consumer string) error {
	rows, missing, seen := int(l.submitted.Load())*batchRows, 0, map[int]bool{}
	for n := range rows {
		missing += n * n
	}
	for len(seen) < rows/windowRows {
		batch, a := l.of.call(ctx, "", "receive", consumer)
		sums, ok := a.result()
		if !ok {
			return fmt.Errorf("after %d of %d windows: %s", len(seen), rows/windowRows, strings.Join(sums, " "))
		}
		for _, sum := range numbers(sums) {
			if !seen[sum] {
				seen[sum], missing = true, missing-sum
			}
		}
		l.of.ask(ctx, "ack", batch) // it comes again if that is lost
	}
	if missing != 0 {
		return fmt.Errorf("the %d windows over %d rows lack %d", len(seen), rows, missing)
	}
	return nil
}

func numbers(words []string) (all []int) {
	for _, word := range words {
		n, _ := strconv.Atoi(word) // a 0 in its place would be a repeat
		all = append(all, n)
	}
	return all
}
