package main

import (
	"context"
	"encoding/json"
	"sync"
	"sync/atomic"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/memory"

	"nervix/controlplane/client"
)

// byArrow is a producer or a consumer of the Go library.
const byArrow way = "Arrow"

// exchange connects a producer and a consumer to the server. The result begins to send, with as many batches under way as
// post has. The results are kept and checked when out is stopped, so that the server waits for no check.
func exchange(d *dataset, perPost int, out *sink) (send func()) {
	ctx, cancel := context.WithCancel(context.Background())
	c, err := client.Dial(ctx, client.Config{Address: sessionAddress, User: "admin", Domain: "bench"})
	check(err)
	producer, err := c.Producer(ctx, "items_in", client.ProducerOptions{Batches: connections, Bytes: 32 << 20})
	check(err)
	consumer, err := c.Consumer(ctx, "items_out", client.ConsumerOptions{})
	check(err)
	batches := batchesOf(d, producer.Schema(), perPost)
	// The server is stopped first, which may be before the last outcomes have arrived.
	checkEarly := func(err error) {
		if out.count.Load() < int64(d.facts.kept) && ctx.Err() == nil {
			check(err)
		}
	}
	var results []arrow.RecordBatch
	var group sync.WaitGroup
	group.Go(func() {
		for batch, err := range consumer.Batches(ctx) {
			if checkEarly(err); err != nil {
				return
			}
			checkEarly(batch.Ack(ctx))
			results = append(results, batch.Record)
			out.count.Add(batch.Record.NumRows())
		}
	})
	out.stop = func() {
		cancel()
		group.Wait()
		c.Close(ctx)
		checkBatches(results, d)
	}
	var next atomic.Int64
	return func() {
		for range connections {
			group.Go(func() {
				for i := int(next.Add(1)) - 1; i < len(batches); i = int(next.Add(1)) - 1 {
					checkEarly(producer.Send(ctx, batches[i]))
				}
			})
		}
	}
}

// batchesOf makes columns of the records.
func batchesOf(d *dataset, schema *arrow.Schema, size int) (batches []arrow.RecordBatch) {
	b := array.NewRecordBuilder(memory.DefaultAllocator, schema)
	defer b.Release()
	for i := range d.facts.records {
		var record item
		check(json.Unmarshal(d.record(i), &record))
		b.Field(0).(*array.Int64Builder).Append(int64(record.ID))
		b.Field(1).(*array.StringBuilder).Append(record.Value)
		b.Field(2).(*array.StringBuilder).Append(record.Tenant)
		b.Field(3).(*array.Float64Builder).Append(record.Amount)
		b.Field(4).(*array.TimestampBuilder).AppendTime(record.TS)
		if (i+1)%size == 0 || i+1 == d.facts.records {
			batches = append(batches, b.NewRecordBatch())
		}
	}
	return batches
}

func checkBatches(batches []arrow.RecordBatch, d *dataset) {
	judge := judgeOnce(d)
	for _, b := range batches {
		unit := b.Column(4).DataType().(*arrow.TimestampType).Unit
		for i := range int(b.NumRows()) {
			judge(item{
				ID: int(b.Column(0).(*array.Int64).Value(i)), Value: b.Column(1).(*array.String).Value(i), Tenant: b.Column(2).(*array.String).Value(i),
				Amount: b.Column(3).(*array.Float64).Value(i), TS: b.Column(4).(*array.Timestamp).Value(i).ToTime(unit),
			})
		}
	}
}
