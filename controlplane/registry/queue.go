package registry

import (
	"cmp"

	"nervix/generated/model"
	"nervix/generated/statement"
	"nervix/grammar"
)

// Releases up to 3 read a queue only with ACK SEQUENTIAL, and files that rely on that default must show no difference.
// So a queue without MODE gets ACK PARALLEL only in an ingestor that did not read one sequentially before.

// queueMode returns the parts of the mode of a RabbitMQ or SQS source; nil for any other.
func queueMode(source model.Source) (*model.AckSequential, **model.QueueParallel) {
	switch source := source.(type) {
	case *model.RabbitMQSource:
		return &source.Mode, &source.Parallel
	case *model.SQSSource:
		return &source.Mode, &source.Parallel
	default:
		return nil, nil
	}
}

// SourceOf returns the source of an ingestor, and nil for a model that is no ingestor.
func SourceOf(m model.Model) model.Source {
	if ingestor, is := m.(*model.Ingestor); is {
		return ingestor.Source
	}
	return nil
}

// closeMode chooses the mode that a statement has left open, in the new source of an ingestor.
func (b *batch) closeMode(key model.Key, source model.Source) {
	mode, parallel := queueMode(source)
	if mode == nil || b.options.SequentialQueues {
		return
	}
	for _, find := range []func(model.Key) (model.Model, bool){b.models.find, cmp.Or(b.options.Replaced, b.base).Find} {
		before, _ := find(key)
		if _, was := queueMode(SourceOf(before)); was != nil {
			if *was == nil {
				return
			}
			break
		}
	}
	*mode, *parallel = grammar.DefaultQueueMode()
}

// HasDefaultMode reports whether a model is an ingestor of a queue with the mode that a new one gets without MODE.
func HasDefaultMode(m model.Model) bool {
	mode, parallel := queueMode(SourceOf(m))
	if mode == nil {
		return false
	}
	usual, usualParallel := grammar.DefaultQueueMode()
	return mode.Equal(&usual) && usualParallel.Equal(*parallel)
}

// withClosedModes returns a copy of an ALTER, after choose has seen each source whose mode was open.
func withClosedModes(s *statement.AlterModel, choose func(model.Source)) *statement.AlterModel {
	closed := s.Clone()
	for _, o := range closed.Operations {
		if set, is := o.(*statement.SetSource); is && set.OpenMode {
			choose(set.Source)
			set.OpenMode = false
		}
	}
	return closed
}

// Whole returns the model of a CREATE as a domain without that ingestor stores it, as far as its mode goes.
func Whole(s *statement.CreateModel) model.Model {
	if !s.OpenMode {
		return s.Model
	}
	m := model.CloneModel(s.Model)
	if mode, parallel := queueMode(SourceOf(m)); mode != nil {
		*mode, *parallel = grammar.DefaultQueueMode()
	}
	return m
}
