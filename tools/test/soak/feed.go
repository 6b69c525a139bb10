package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"golang.org/x/sync/errgroup"
)

const (
	// beat is the time between two groups of records of a source.
	beat = 20 * time.Millisecond
	// tenants live at a time; each generation of them lasts for a while, so that branches end.
	tenants    = 16
	generation = 10 * time.Second
	// requestPatience bounds one request, backpressure and holds included.
	requestPatience = time.Minute
	// overloaders send at the same time under -overload, overloadRecords each.
	overloaders, overloadRecords = 8, 1000
)

// feeders send records until the context ends.
type feeders struct {
	address string
	kafka   *kafka
	bus     *bus
	ledgers *[sources]ledger
	rate    int // records per second of each source
	start   time.Time
	// lasting keeps the tenants, whose branches do not end either.
	lasting  bool
	requests atomic.Int64
}

func (f *feeders) run(ctx context.Context, overload bool) error {
	f.lasting = overload
	client := &http.Client{Timeout: requestPatience, Transport: &http.Transport{MaxIdleConnsPerHost: overloaders}}
	defer client.CloseIdleConnections()
	group, ctx := errgroup.WithContext(ctx)
	if overload {
		for range overloaders {
			group.Go(func() error { return f.flood(ctx, client) })
		}
	} else {
		group.Go(func() error {
			return f.paced(ctx, func(count int64) error {
				_, err := f.post(ctx, client, count)
				return err
			})
		})
	}
	group.Go(func() error { return f.paced(ctx, func(count int64) error { f.produce(ctx, count); return nil }) })
	group.Go(func() error { return f.paced(ctx, func(count int64) error { f.publish(count); return nil }) })
	return group.Wait()
}

// paced sends at the rate of the feeders. What a slow try has missed is not made up for.
func (f *feeders) paced(ctx context.Context, send func(count int64) error) error {
	ticker := time.NewTicker(beat)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
			if err := send(max(1, int64(f.rate)*int64(beat)/int64(time.Second))); err != nil {
				return err
			}
		}
	}
}

// flood sends as fast as the server takes it.
func (f *feeders) flood(ctx context.Context, client *http.Client) error {
	for ctx.Err() == nil {
		accepted, err := f.post(ctx, client, overloadRecords)
		if err != nil {
			return err
		}
		if !accepted {
			// A server that refuses says when to come back: after a second at the latest.
			select {
			case <-ctx.Done():
			case <-time.After(100 * time.Millisecond):
			}
		}
	}
	return nil
}

// record writes a record with its line end.
func (f *feeders) record(to []byte, source int, n int64) []byte {
	age := time.Duration(0)
	if !f.lasting {
		age = time.Since(f.start) / generation
	}
	return fmt.Appendf(to, `{"id":%d,"source":"%s","tenant":"t%d-%d","amount":%d}`+"\n",
		n, names[source], age, n/16%tenants, n%97)
}

// post sends one request; only what its answer calls taken counts. It reports whether the status was 202,
// and fails for an answer that does not fit the body.
func (f *feeders) post(ctx context.Context, client *http.Client, count int64) (bool, error) {
	first := f.ledgers[overHTTP].take(count)
	var body []byte
	var bad []bool
	for n := first; n < first+count; n++ {
		body, bad = f.record(body, overHTTP, n), append(bad, false)
		if line := badRecord(n); line != nil {
			body, bad = append(body, line...), append(bad, true)
		}
	}
	// A request that is on its way when the time is over is finished, so that its fate is known.
	request, err := f.request(context.WithoutCancel(ctx), body)
	if err != nil {
		return false, err
	}
	response, err := client.Do(request)
	if err != nil {
		return false, nil // without an answer nothing was promised
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return false, nil
	}
	var got answer
	if err := errors.Join(json.Unmarshal(text, &got), got.check(response.StatusCode, bad)); err != nil {
		return false, err
	}
	f.ledgers[overHTTP].acknowledge(first, int64(got.Taken))
	f.ledgers[overHTTP].bad.Add(int64(got.Refused))
	return response.StatusCode == http.StatusAccepted, nil
}

// request returns a request in the next content coding and media type.
func (f *feeders) request(ctx context.Context, body []byte) (*http.Request, error) {
	turn := int(f.requests.Add(1))
	coding := codings[turn%len(codings)]
	body, err := compress(coding, body)
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+f.address+"/events", bytes.NewReader(body))
	if err == nil {
		request.Header.Set("Content-Type", mediaTypes[turn%len(mediaTypes)])
		request.Header.Set("Content-Encoding", coding)
	}
	return request, err
}

// produce writes records to the log; only those that it confirms count.
func (f *feeders) produce(ctx context.Context, count int64) {
	book := &f.ledgers[overKafka]
	first := book.take(count)
	var records []*kgo.Record
	numbers := map[*kgo.Record]int64{}
	for n := first; n < first+count; n++ {
		good := &kgo.Record{Topic: topicIn, Value: f.record(nil, overKafka, n)}
		records, numbers[good] = append(records, good), n
		if line := badRecord(n); line != nil {
			records = append(records, &kgo.Record{Topic: topicIn, Value: line})
		}
		if n%tombstoneEvery == 0 {
			records = append(records, &kgo.Record{Topic: topicIn, Key: []byte("deleted")})
		}
	}
	for _, result := range f.kafka.producer.ProduceSync(context.WithoutCancel(ctx), records...) {
		switch n, good := numbers[result.Record]; {
		case result.Err != nil:
		case good:
			book.acknowledge(n, 1)
		case result.Record.Value == nil:
			book.tombstones.Add(1)
		default:
			book.bad.Add(1)
		}
	}
}

// publish sends records that nobody acknowledges.
func (f *feeders) publish(count int64) {
	first := f.ledgers[overNATS].take(count)
	for n := first; n < first+count; n++ {
		// A bus that is away loses them.
		_ = f.bus.client.Publish("soak.in", f.record(nil, overNATS, n))
	}
}
