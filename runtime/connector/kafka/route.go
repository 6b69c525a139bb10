package kafka

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

const (
	// mostTopics bounds the topics of a client, which forgets none. mostNews bounds those that one round brings it.
	mostTopics = 4096
	mostNews   = 256
)

// deliver sends records in order and gives each an outcome. It returns those that are to be sent again, and overwrites the slice.
func (p *producer) deliver(ctx context.Context, records []*outgoing) []*outgoing {
	if !slices.ContainsFunc(records, func(record *outgoing) bool { return record.Topic != p.topic }) {
		return p.deliverAll(ctx, records, nil)
	}
	if len(p.informed) > mostTopics {
		p.renew()
	}
	refused, err := p.vet(ctx, records)
	if err != nil {
		fill(records, p.explain(err))
		return records
	}
	p.deliverAll(ctx, slices.Clone(records), refused)
	p.strays.Judge(len(records), func(i int) (string, *error) { return records[i].Topic, &records[i].outcome },
		func(topic string) bool { return p.writable(ctx, topic) })
	return slices.DeleteFunc(records, func(record *outgoing) bool { return record.outcome == nil || connector.IsRecordError(record.outcome) })
}

// vet returns the refusals of the computed topics that are new to the client. The client would take long to give each of
// them up, and keep its name.
func (p *producer) vet(ctx context.Context, records []*outgoing) (map[string]error, error) {
	news, refused := map[string]bool{}, map[string]error{}
	for _, record := range records {
		if record.Topic != p.topic && !p.informed[record.Topic] {
			news[record.Topic] = true
		}
	}
	for topics := range slices.Chunk(slices.Collect(maps.Keys(news)), mostNews) {
		answer, err := p.ask(ctx, true, topics...)
		if err != nil {
			return nil, err
		}
		for _, topic := range answer.Topics {
			if topic.Topic != nil {
				p.refuse(refused, *topic.Topic, p.verdict(&topic))
			}
		}
	}
	return refused, nil
}

// ask asks a broker about topics. It may make them only for a record, and if the settings allow it.
func (p *producer) ask(ctx context.Context, forRecord bool, topics ...string) (*kmsg.MetadataResponse, error) {
	if p.client == nil {
		if err := p.open(); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	request := kmsg.NewPtrMetadataRequest()
	makes, _ := p.client.OptValue(kgo.AllowAutoTopicCreation).(bool)
	request.AllowAutoTopicCreation, request.IncludeTopicAuthorizedOperations = makes && forRecord, p.restricted
	for _, topic := range topics {
		request.Topics = append(request.Topics, kmsg.MetadataRequestTopic{Topic: &topic})
	}
	answer, err := request.RequestWith(ctx, p.client)
	if err = p.watch.cause(err); errors.Is(err, context.DeadlineExceeded) {
		return nil, errors.New("no broker answered within " + probeTimeout.String())
	}
	return answer, err
}

// verdict returns why a broker would take no record for a topic.
func (p *producer) verdict(topic *kmsg.MetadataResponseTopic) error {
	if rights := topic.AuthorizedOperations; p.restricted && rights > 0 && rights&(1<<kmsg.ACLOperationWrite) == 0 {
		return kerr.TopicAuthorizationFailed
	}
	return kerr.ErrorForCode(topic.ErrorCode)
}

func (p *producer) writable(ctx context.Context, topic string) bool {
	if p.client == nil {
		return false // a round was given up
	}
	answer, err := p.ask(ctx, false, topic)
	return err == nil && len(answer.Topics) == 1 && p.verdict(&answer.Topics[0]) == nil
}

// refuse notes an error that concerns only a computed topic, and reports whether it is one.
func (p *producer) refuse(refused map[string]error, topic string, err error) bool {
	var reason string
	switch {
	case topic == p.topic:
		return false
	case errors.Is(err, kerr.UnknownTopicOrPartition) || errors.Is(err, kerr.UnknownTopicID):
		reason = "does not exist"
	case errors.Is(err, kerr.TopicAuthorizationFailed):
		reason, p.restricted = "is forbidden to the login", true
	case errors.Is(err, kerr.InvalidTopicException) || errors.Is(err, kerr.PolicyViolation):
		reason = "is not allowed by the broker"
	default:
		return false
	}
	refused[topic] = (&failure.SinkUnavailable{Emitter: p.config.Emitter}).WithCause(connector.InvalidTopic(connector.KafkaTopic, topic, reason))
	return true
}

// sift takes the records out of a round that the client has failed for their computed topic. The client is replaced, since it
// would keep failing them.
func (p *producer) sift(round []*outgoing, refused map[string]error) []*outgoing {
	before := len(refused)
	for _, record := range round {
		if record.outcome != nil && p.refuse(refused, record.Topic, record.outcome) {
			record.outcome = refused[record.Topic]
		}
	}
	if len(refused) == before {
		return round
	}
	p.renew()
	return slices.DeleteFunc(slices.Clone(round), func(record *outgoing) bool { return record.outcome != nil && record.outcome == refused[record.Topic] })
}

// withoutStrays gives the records of refused topics their outcome, and returns the others.
func withoutStrays(records []*outgoing, refused map[string]error) []*outgoing {
	return slices.DeleteFunc(records, func(record *outgoing) bool {
		if refused[record.Topic] != nil {
			record.outcome = refused[record.Topic]
		}
		return refused[record.Topic] != nil
	})
}
