package target

import (
	"nervix/controlplane/registry"
	"nervix/generated/connector"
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
	switch source := found.(*model.Ingestor).Source.(type) {
	case *model.KafkaSource:
		if source.ConsumerGroup != nil {
			return refuse("name", "its offsets belong to the consumer group '"+*source.ConsumerGroup+"'",
				"give it OFFSET BY DOMAIN, or a new group and a client with 'auto.offset.reset' = 'earliest'")
		}
	case *model.PostgresSource:
		if s.To != nil {
			return refuse("to.text", "PostgreSQL keeps no earlier rows", "leave TO out, and it takes a new snapshot")
		}
	case *model.FileSource:
		if s.To != nil {
			return refuse("to.text", "files have no order of time", "leave TO out, and it reads all files; MATCH or FILTER WHERE can narrow them")
		}
	default:
		return refuse("name", "FROM "+connector.UseSource(source).Name+" cannot read its records again",
			"have the sender send them again; only POSTGRES, FILES, and KAFKA with OFFSET BY DOMAIN, go back by themselves")
	}
	return nil
}
