package commandsearch

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"time"

	"nervix/runtime/execution/subscriptions"
)

// feed sends records during the first seconds, in which most requests are made.
func (r *run) feed(ctx context.Context, d *dice) {
	for i := 0; i < 60 && sleep(ctx, d.upTo(200*time.Millisecond)); i++ {
		n, domain := r.node.Load(), pick(d, domains...)
		if n.strikes(d, r.odds.jam, "jam") {
			n.jam(domain)
		}
		n.post(domain)
	}
}

// post reports whether a domain took a record.
func (n *node) post(domain string) bool {
	ctx, cancel := context.WithTimeout(n.t.Context(), pauseTimeout/4)
	defer cancel()
	request := httptest.NewRequestWithContext(ctx, http.MethodPost, "http://"+domain+".test/items", strings.NewReader(`{"stamp":""}`))
	request.Header.Set("Content-Type", "application/json")
	answer := httptest.NewRecorder()
	n.process.Intake.ServeHTTP(answer, request)
	return answer.Code == http.StatusAccepted
}

// jam holds the records of a domain back for longer than a pause may take.
func (n *node) jam(domain string) {
	n.watch(domain, 20, func(ctx context.Context, _ subscriptions.Rows) { sleep(ctx, time.Minute) })
}

// probe sends one record and counts the stamps of its copies.
func (n *node) probe(domain string) map[string]int {
	stamps := map[string]int{}
	n.watch(domain, 1, func(_ context.Context, rows subscriptions.Rows) {
		for row := range int(rows.Record.NumRows()) {
			stamps[strings.Clone(rows.Record.Column(0).ValueStr(row))]++
		}
	})
	return stamps
}

// watch sends records and subscribes to their results for a while, if the domain runs.
func (n *node) watch(domain string, records int, deliver subscriber) {
	subscription, err := n.process.Domains.Subscribe(subscriptions.Request{Domain: domain, Relay: "results", OneRun: true}, deliver)
	if err != nil {
		return
	}
	defer subscription.Close()
	for range records {
		n.post(domain)
		time.Sleep(time.Millisecond)
	}
	time.Sleep(5 * pauseTimeout)
}

type subscriber func(context.Context, subscriptions.Rows)

func (s subscriber) Deliver(ctx context.Context, rows subscriptions.Rows) error {
	s(ctx, rows)
	return nil
}

func (subscriber) Ended(error) {}
