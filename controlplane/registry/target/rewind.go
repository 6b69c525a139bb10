package target

import (
	"nervix/generated/connector"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// Rewind fails with failure.InvalidRewind for an ingestor that cannot read its data again, or not from an instant.
func Rewind(m *model.Ingestor, toInstant bool) error {
	refuse := func(path, reason, advice string) error {
		return &failure.InvalidRewind{Ingestor: m.Name, Reason: reason, Advice: advice, Place: failure.AtPath(path)}
	}
	switch source := m.Source.(type) {
	case *model.KafkaSource:
		if source.ConsumerGroup != nil {
			return refuse("name", "its offsets belong to the consumer group '"+*source.ConsumerGroup+"'",
				"give it OFFSET BY DOMAIN, or a new group and a client with 'auto.offset.reset' = 'earliest'")
		}
	case *model.PostgresSource:
		if toInstant {
			return refuse("to.text", "PostgreSQL keeps no earlier rows", "leave TO out, and it takes a new snapshot")
		}
	case nil:
	default:
		return refuse("name", "FROM "+connector.UseSource(source).Name+" cannot read its records again",
			"have the sender send them again; only POSTGRES, and KAFKA with OFFSET BY DOMAIN, go back by themselves")
	}
	return nil
}
