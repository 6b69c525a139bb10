package state

import (
	"slices"

	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
)

// ReaderOf returns the consumer group of an ingestor in its first topic. It reports false for a model without one.
func ReaderOf(m model.Model) (record.GroupReader, bool) {
	if ingestor, is := m.(*model.Ingestor); is {
		switch source := ingestor.Source.(type) {
		case *model.KafkaSource:
			if source.ConsumerGroup != nil {
				return record.GroupReader{Client: source.Client, Group: *source.ConsumerGroup, Topic: source.Topic}, true
			}
		case *model.JetStreamSource:
			return record.GroupReader{Client: source.Client, Group: source.Consumer, Topic: source.Stream}, true
		case *model.RedisStreamSource:
			return record.GroupReader{Client: source.Client, Group: source.Group, Topic: source.Stream}, true
		case *model.EndpointSource, *model.NatsSource, *model.HTTPSource, *model.PrometheusSource, *model.PulsarSource, *model.RabbitMQSource,
			*model.SQSSource, *model.RedisSource, *model.MQTTSource, *model.ZeroMQSource, *model.WebsocketsSource, *model.SyslogSource,
			*model.ClientSource, *model.PostgresSource, *model.FileSource:
		}
	}
	return record.GroupReader{}, false
}

// ReadersOf is ReaderOf for each topic or pattern that an ingestor names.
func ReadersOf(m model.Model) (readers []record.GroupReader) {
	reader, is := ReaderOf(m)
	if !is {
		return nil
	}
	readers = append(readers, reader)
	if source, is := m.(*model.Ingestor).Source.(*model.KafkaSource); is {
		for _, reader.Topic = range source.Others {
			readers = append(readers, reader)
		}
	}
	return readers
}

// RewindOf finds the rewind of a consumer group; nil when it has none.
func RewindOf(rewinds []record.Rewind, reader record.GroupReader) *record.Rewind {
	for i := range rewinds {
		if rewinds[i].Reader == reader {
			return &rewinds[i]
		}
	}
	return nil
}

// finishRewind changes no revision, since no plan depends on it. It is stale from a former owner: the present one may
// have fetched the offsets of the group before that has committed its own.
func (w *work) finishRewind(c *record.FinishRewind) (Answer, error) {
	d, exists := w.domains.Get(c.Domain)
	if !exists || d.Record.Born != c.Born {
		return Answer{Stale: true}, nil
	}
	entry := scheduler.Find(d.Schedule, model.Key{Kind: model.KindIngestor, Name: c.Ingestor})
	next := d.Record.Clone()
	rewind := RewindOf(next.Rewinds, c.Reader)
	if entry == nil || entry.Primary != c.Node || rewind == nil {
		return Answer{Stale: true}, nil
	}
	rewind.Done = slices.Compact(slices.Sorted(slices.Values(slices.Concat(rewind.Done, c.Partitions))))
	var found []record.Rewind
	for _, topic := range c.Topics {
		reader := record.GroupReader{Client: c.Reader.Client, Group: c.Reader.Group, Topic: topic}
		if !slices.Contains(rewind.Topics, topic) && RewindOf(next.Rewinds, reader) == nil {
			rewind.Topics, found = append(rewind.Topics, topic), append(found, record.Rewind{Reader: reader})
		}
	}
	if below, _ := slices.BinarySearch(rewind.Done, int32(c.Of)); below == int(c.Of) {
		next.Rewinds = slices.DeleteFunc(next.Rewinds, func(r record.Rewind) bool { return r.Reader == c.Reader })
	}
	next.Rewinds = append(next.Rewinds, found...)
	return Answer{}, w.putDomain(next, d.Schedule.Models)
}
