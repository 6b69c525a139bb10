package mongodb

import (
	"context"
	"errors"

	"go.mongodb.org/mongo-driver/v2/x/bsonx/bsoncore"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

// mostEntries is the server's limit for one command, and commandBytes bounds one with several rows.
const mostEntries, commandBytes = 100_000, 8 << 20

// Rules returns those of the sink.
func Rules() connector.Rules {
	return connector.Rules{Name: func(_ *revision.Client, clause, name string) string {
		if clause == connector.Column && unfit(name) {
			return unfitName
		}
		return ""
	}}
}

// Open checks the client and prepares a sink. It does not connect.
func Open(_ context.Context, config connector.SinkConfig) (connector.Sink, error) {
	plan, is := config.Sink.(*revision.MongoDBSink)
	if !is || config.Client == nil {
		return nil, &failure.Internal{Detail: "a MongoDB sink has another plan or no client"}
	}
	address, err := read(config.Client)
	if err != nil {
		return nil, err
	}
	name := "nervix " + config.Domain + "." + config.Emitter
	c := &collection{address: address, plan: plan, statements: newStatements(plan, config.Columns), name: name[:min(len(name), 128)], notices: config.Notices}
	c.writeConcern = c.concern()
	options := table.Options{Timeout: address.timeout, Conflict: plan.Conflict}
	return table.NewCollectionSink(config, options, plan.Collection, min(plan.MaxBatch, mostEntries), c), nil
}

func (c *collection) Append(ctx context.Context, messages []connector.Message) (taken, stored int, err error) {
	count, err := c.fill(messages)
	if count == 0 {
		return 0, 0, err
	}
	taken, stored, err = c.run(ctx, count)
	if objected, is := errors.AsType[*objection](err); is && c.plan.Conflict != nil && (objected.code == duplicateKey || objected.code == illegalOperation) {
		var again, more int
		again, more, err = c.sendAgain(ctx, messages[taken:taken+1], objected.code == illegalOperation)
		taken, stored = taken+again, stored+more
	}
	if objected, is := errors.AsType[*objection](err); is && c.statements.identifies && objected.code == duplicateKey && objected.index == "_id" {
		taken, err = taken+1, nil // an earlier try has stored the row
	} else if is {
		err = objected.verdict(c.plan.Collection)
	}
	if conflict := c.plan.Conflict; conflict == nil || c.statements.deletes(&messages[0]) || conflict.Update && conflict.Newer == "" {
		stored = taken // none of these skips a row
	}
	if cap(c.command) > 2*commandBytes {
		c.command = nil
	}
	return taken, stored, err
}

// sendAgain gives a row with ON CONFLICT a second try, because another writer may just have inserted its key. If it changes
// a shard key, it must come alone and as a retryable write. Other writes are not, since some servers refuse those.
func (c *collection) sendAgain(ctx context.Context, alone []connector.Message, retryable bool) (taken, changed int, err error) {
	if count, err := c.fill(alone); count == 0 {
		return 0, 0, err
	}
	if retryable {
		c.retryables++
		c.command = end(bsoncore.AppendInt64Element(c.command[:len(c.command)-1], "txnNumber", c.retryables), 0)
	}
	return c.run(ctx, 1)
}

func (c *collection) Repeat(ctx context.Context, message *connector.Message) error {
	entry, err := c.statements.append(nil, message)
	if err != nil {
		return err
	}
	if c.plan.Conflict != nil {
		entry = withoutEffect(entry, c.statements.deletes(message))
	}
	list, to := c.open(message)
	c.command = end(end(bsoncore.AppendDocumentElement(to, "0", entry), list), 0)
	_, _, err = c.run(ctx, 1)
	if objected, is := errors.AsType[*objection](err); is && objected.code == duplicateKey {
		return nil
	}
	return err
}

// fill makes the command of as many of the rows as fit. It ends before a row that has no entry, and returns why.
func (c *collection) fill(messages []connector.Message) (count int, err error) {
	list, to := c.open(&messages[0])
	for ; count < len(messages); count++ {
		longer, at := beginItem(to, count)
		longer[at] = byte(bsoncore.TypeEmbeddedDocument)
		if longer, err = c.statements.append(longer, &messages[count]); err != nil || count > 0 && len(longer) > commandBytes {
			break
		}
		to = longer
	}
	c.command = end(end(to, list), 0)
	return count, err
}

// open begins the command for a row, up to its first entry.
func (c *collection) open(first *connector.Message) (list int32, to []byte) {
	command, entries := c.statements.names(first)
	_, to = bsoncore.ReserveLength(c.command[:0])
	to = bsoncore.AppendStringElement(to, command, c.plan.Collection)
	to = bsoncore.AppendDocumentElement(bsoncore.AppendBooleanElement(to, "ordered", true), "writeConcern", c.writeConcern)
	return bsoncore.AppendArrayElementStart(to, entries)
}

func (c *collection) Held() int { return cap(c.command) }
