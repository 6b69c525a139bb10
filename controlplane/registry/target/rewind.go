package target

import (
	"nervix/controlplane/registry"
	"nervix/generated/connector"
	"nervix/generated/driver"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/statement"
)

// Rewind fails with failure.UnknownModel, or with failure.InvalidRewind for an ingestor that cannot read its data again in that way.
func Rewind(graph *registry.Graph, s *statement.RewindIngestor) error {
	found, exists := graph.Find(model.Key{Kind: model.KindIngestor, Name: s.Name})
	if !exists {
		return &failure.UnknownModel{Kind: model.KindIngestor.Text(), Model: s.Name, Domain: graph.Domain(), Place: failure.AtPath("name")}
	}
	refuse := func(path, reason, advice string) error {
		return &failure.InvalidRewind{Ingestor: s.Name, Reason: reason, Advice: advice, Place: failure.AtPath(path)}
	}
	source := found.(*model.Ingestor).Source
	use := connector.UseSource(source)
	kafka, isKafka := source.(*model.KafkaSource)
	switch {
	case use.Rewind == nil:
		return refuse("name", "FROM "+use.Name+" cannot read its records again",
			"have the sender send them again; only "+rewinding()+", go back by themselves")
	case isKafka && kafka.ConsumerGroup != nil:
		return refuse("name", "its offsets belong to the consumer group '"+*kafka.ConsumerGroup+"'",
			"give it OFFSET BY DOMAIN, or a new group and a client with 'auto.offset.reset' = 'earliest'")
	case s.To != nil && !use.Rewind.ToTime:
		return refuse("to.text", use.Rewind.Reason, use.Rewind.Advice)
	}
	return nil
}

// rewinding names the sources that can read their records again.
func rewinding() (names string) {
	for _, source := range connector.Sources() {
		if source.Rewind != nil && source.Name != driver.Kafka {
			names += source.Name + ", "
		}
	}
	return names + "and KAFKA with OFFSET BY DOMAIN"
}
