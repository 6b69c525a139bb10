package registry

import (
	"nervix/generated/bound"
	"nervix/generated/model"
)

// Partitions returns the branch by which a relay or step is divided, and the number of its partitions. An emitter without
// INSTANCES PER PARTITION has no such branch and one partition. Those of an ingestor are its instances, if they are placed apart.
func (g *Graph) Partitions(key model.Key) (branch string, count int) {
	m, _ := g.Find(key)
	if emitter, is := m.(*model.Emitter); m == nil || is && !emitter.PerPartition {
		return "", 1
	}
	if ingestor, is := m.(*model.Ingestor); is {
		return "", g.placedInstances(ingestor)
	}
	if relay, is := m.(*model.Relay); is {
		found, _ := g.Find(model.Key{Kind: model.KindBranch, Name: relay.Branching.Branch})
		if declared, is := found.(*model.Branch); is && declared.Partitions != nil {
			return declared.Name, int(*declared.Partitions)
		}
		return relay.Branching.Branch, 1
	}
	for _, relation := range g.Relate(key) { // all relays that a step reads have one branch
		if relation.Carries() && relation.To == key {
			return g.Partitions(relation.From)
		}
	}
	return "", 1
}

// placedInstances is above 1 for a Kafka consumer group that feeds a partitioned branch. The instances stay together if records
// bring their own times: the watermark needs the progress of all partitions of the topic in one place. So does a join, which waits
// until the ingestor has caught up.
func (g *Graph) placedInstances(m *model.Ingestor) int {
	kafka, is := m.Source.(*model.KafkaSource)
	if _, dated := m.Timestamp.(*model.TimestampAt); !is || dated || kafka.ConsumerGroup == nil {
		return 1
	}
	for _, route := range m.Routes {
		if _, count := g.Partitions(model.Key{Kind: model.KindRelay, Name: route.Relay}); count > 1 && !g.FeedsJoin(m.ModelKey()) {
			return int(min(max(kafka.Instances, 1), bound.Instances.Most))
		}
	}
	return 1
}
