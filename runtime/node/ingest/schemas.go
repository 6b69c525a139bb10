package ingest

import (
	"context"

	"nervix/generated/driver"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/codec/confluent"
	"nervix/runtime/connector"
)

// bindSchemas prepares the reading of Confluent headers. Only Kafka clients name schemas.
func (n *ingestor) bindSchemas(schema *revision.Schema) (err error) {
	var client *revision.Client
	var again func() (*revision.Client, error)
	env := n.host.Env()
	if use := driver.UseSource(n.plan.Source); use.Name == driver.Kafka && use.Client != nil {
		again = func() (*revision.Client, error) { return env.Instantiate(use.Client) }
		if client, err = again(); err != nil {
			// The source tells the failure and tries again. Its records need the schemas then.
			client = &env.Revision.Clients[*use.Client]
		}
	}
	if n.schemas, err = confluent.New(client, n.codec, schema, env.Files()); err == nil {
		n.schemas.Instantiate = again
	}
	return err
}

// awaitSchemas holds records back until the registry has answered about their schemas. It waits instead of failing,
// because a source without acknowledgement would not deliver them again.
func (n *ingestor) awaitSchemas(ctx context.Context, records [][]byte) error {
	err := n.schemas.Prepare(ctx, records)
	if err == nil {
		return nil
	}
	for backoff := connector.NewBackoff(n.plan.Delivery.Retry); err != nil; err = n.schemas.Prepare(ctx, records) {
		delay := backoff.Next()
		if ctx.Err() == nil {
			n.Unready(err, delay)
		}
		if !clock.Sleep(ctx, delay) {
			return ctx.Err()
		}
	}
	n.Unready(nil, 0)
	return nil
}
