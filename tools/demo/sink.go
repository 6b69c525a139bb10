package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
)

// The topics of cluster.nspl.
const (
	topicDepartures = "departures"
	topicUnique     = "unique_flights"
	topicLate       = "late_flights"
	topicWindows    = "origin_windows"
)

// sink is a Kafka broker in this process.
type sink struct{ *kfake.Cluster }

func startSink() (sink, error) {
	broker, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, topicDepartures, topicUnique, topicLate, topicWindows))
	return sink{broker}, err
}

func (s sink) length(topic string) int { return int(s.PartitionInfo(topic, 0).HighWatermark) }

// lines returns the records of a topic.
func (s sink) lines(ctx context.Context, topic string) ([]byte, error) {
	reader, err := kgo.NewClient(kgo.SeedBrokers(s.ListenAddrs()...), kgo.ConsumeTopics(topic))
	if err != nil {
		return nil, err
	}
	defer reader.Close()
	var lines []byte
	for read, end := 0, s.length(topic); read < end; {
		fetches := reader.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, fmt.Errorf("reading %s: %w", topic, err)
		}
		fetches.EachRecord(func(r *kgo.Record) { lines = append(append(lines, r.Value...), '\n') })
		read += fetches.NumRecords()
	}
	return lines, nil
}

// flights counts how often each flight is in a topic.
func (s sink) flights(ctx context.Context, topic string) (map[flight]int, error) {
	lines, err := s.lines(ctx, topic)
	if err != nil {
		return nil, err
	}
	return countFlights(lines)
}

// totals returns what has arrived behind the deduplicator.
func (s sink) totals(ctx context.Context) (*totals, error) {
	got := newTotals()
	for topic, ids := range map[string]map[string][]int64{topicUnique: got.Unique, topicLate: got.Late, topicWindows: nil} {
		lines, err := s.lines(ctx, topic)
		if err != nil {
			return nil, err
		}
		for line := range bytes.Lines(lines) {
			var r struct {
				flight
				Flights int64   `json:"flights"`
				Total   int64   `json:"total_delay"`
				Max     int64   `json:"max_delay"`
				Mean    float64 `json:"mean_delay"`
			}
			if err := json.Unmarshal(line, &r); err != nil {
				return nil, fmt.Errorf("%.100q in %s: %w", line, topic, err)
			}
			if topic == topicWindows {
				got.Windows[r.Origin] = append(got.Windows[r.Origin], window{r.Flights, r.Total, r.Max, r.Mean})
			} else {
				ids[r.Origin] = append(ids[r.Origin], r.ID)
			}
		}
	}
	return got, nil
}

// countFlights counts how often each flight is among some lines.
func countFlights(lines []byte) (map[flight]int, error) {
	counts := map[flight]int{}
	for line := range bytes.Lines(lines) {
		var f flight
		if err := json.Unmarshal(line, &f); err != nil {
			return nil, fmt.Errorf("%.100q is no flight: %w", line, err)
		}
		f.DepartedAt = f.DepartedAt.UTC()
		counts[f]++
	}
	return counts, nil
}

// arrivals compares what was answered 200 with what arrived.
type arrivals struct{ answered, missing, repeated, strange int }

func compareArrivals(answered, arrived map[flight]int) (a arrivals) {
	a.answered = len(answered)
	for f := range answered {
		if arrived[f] == 0 {
			a.missing++
		}
	}
	for f, times := range arrived {
		if answered[f] == 0 {
			a.strange++
		} else if times > 1 {
			a.repeated++
		}
	}
	return a
}

func (a arrivals) err() error {
	if a.missing+a.strange > 0 {
		return fmt.Errorf("of %d flights that were answered 200, %d are missing in departures; %d there were never sent", a.answered, a.missing, a.strange)
	}
	return nil
}
