package server

import (
	"context"
	"slices"

	"nervix/controlplane/state"
	"nervix/generated/checkpoint"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/runtime/connector"
)

// The partitions, or the topics, that one command to the leader has room for.
const (
	rewindChunk = 2048
	topicChunk  = 32
)

// rewind is what the log asks of the consumer group of an ingestor on this node.
type rewind struct {
	*Server
	// finish lacks only the partitions.
	finish record.FinishRewind
	// readers are those of all that the ingestor names.
	readers []record.GroupReader
}

// rewindOf returns nil unless a restore has left the group of an ingestor to go back.
func (s *Server) rewindOf(domain, ingestor string) connector.Rewind {
	d, err := s.state.View().Domain(domain)
	if err != nil || len(d.Record.Rewinds) == 0 {
		return nil
	}
	for _, m := range d.Schedule.Models {
		if reader, is := state.ReaderOf(m); is && m.ModelKey() == (model.Key{Kind: model.KindIngestor, Name: ingestor}) {
			return rewind{s, record.FinishRewind{Domain: domain, Born: d.Record.Born, Ingestor: ingestor, Node: s.settings.NodeID, Reader: reader}, state.ReadersOf(m)}
		}
	}
	return nil
}

// open returns nil once all partitions have gone back.
func (r rewind) open() *record.Rewind {
	d, err := r.state.View().Domain(r.finish.Domain)
	if err != nil || d.Record.Born != r.finish.Born {
		return nil
	}
	return state.RewindOf(d.Record.Rewinds, r.finish.Reader)
}

func (r rewind) In(topic string) connector.Rewind {
	r.finish.Reader.Topic = topic
	return r
}

func (r rewind) Found(ctx context.Context, topics []string) error {
	for _, r.finish.Reader = range r.readers {
		open := r.open()
		if open == nil || open.Topics == nil {
			continue
		}
		left := slices.DeleteFunc(slices.Clone(topics), func(topic string) bool {
			return !connector.Selects(open.Reader.Topic, topic) || slices.Contains(open.Topics, topic)
		})
		for last := false; !last; {
			finish := r.finish
			finish.Topics = left[:min(len(left), topicChunk)]
			left = left[len(finish.Topics):]
			finish.Of, last = uint32(len(left)), len(left) == 0
			if err := r.submit(ctx, &finish); err != nil {
				return err
			}
		}
		if r.open() != nil {
			return r.deposed()
		}
	}
	return nil
}

func (r rewind) deposed() error {
	return &failure.StateDeposed{State: "the offsets of ingestor '" + r.finish.Ingestor + "'"}
}

func (r rewind) Due(partition int32) bool {
	open := r.open()
	if open == nil {
		return false
	}
	_, done := slices.BinarySearch(open.Done, partition)
	return !done
}

func (r rewind) Load(ctx context.Context) (*checkpoint.Offsets, error) {
	if _, err := r.commands.Read(ctx); err != nil {
		return nil, err
	}
	offsets := &checkpoint.Offsets{}
	if open := r.open(); open != nil {
		offsets.TopicID = open.TopicID
		for _, at := range open.Offsets {
			offsets.Partitions = append(offsets.Partitions, checkpoint.PartitionOffset(at))
		}
	}
	return offsets, nil
}

func (r rewind) Finish(ctx context.Context, partitions []int32, of int) error {
	for chunk := range slices.Chunk(partitions, rewindChunk) {
		finish := r.finish
		finish.Partitions, finish.Of = chunk, uint32(of)
		if err := r.submit(ctx, &finish); err != nil {
			return err
		}
	}
	if slices.ContainsFunc(partitions, r.Due) {
		return r.deposed()
	}
	return nil
}
