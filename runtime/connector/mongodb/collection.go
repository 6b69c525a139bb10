package mongodb

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"go.mongodb.org/mongo-driver/v2/bson"
	"go.mongodb.org/mongo-driver/v2/mongo"
	"go.mongodb.org/mongo-driver/v2/mongo/options"
	"go.mongodb.org/mongo-driver/v2/mongo/readpref"
	"go.mongodb.org/mongo-driver/v2/x/bsonx/bsoncore"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// glance bounds the wait for a primary, so that DESCRIBE soon tells why there is none. The driver goes on looking.
const glance = 2 * time.Second

// collection implements table.Collection.
type collection struct {
	address
	plan         *revision.MongoDBSink
	statements   *statements
	writeConcern bsoncore.Document
	name         string // shows in the server's log
	notices      *connector.Notices

	client  *mongo.Client // nil before the first use
	command []byte
	// retryables numbers the retryable writes. The numbers must rise within each session of the client.
	retryables int64
	// indexed tells that the indexes were looked at since the collection was last missing, and found good.
	indexed bool
}

// concern returns the write concern of each command. A server that stands alone would otherwise confirm before its journal has the write.
func (c *collection) concern() bsoncore.Document {
	concern := bsoncore.NewDocumentBuilder()
	if c.parsed.WNumberSet {
		concern.AppendInt32("w", int32(c.parsed.WNumber))
	} else {
		concern.AppendString("w", cmp.Or(c.parsed.WString, "majority"))
	}
	if c.parsed.JSet {
		concern.AppendBoolean("j", c.parsed.J)
	}
	if c.parsed.WNumberSet || c.parsed.JSet && !c.parsed.J {
		c.notices.Warn("durability", "the address has a number for w, or journal=false, so a crash or a failover of the server can undo confirmed rows")
	}
	return concern.Build()
}

func (c *collection) connect() (err error) {
	settings := options.Client().SetAppName(c.name).SetServerSelectionTimeout(glance).SetConnectTimeout(c.timeout).ApplyURI(c.uri).
		SetRetryWrites(false).SetRetryReads(false).SetMaxAdaptiveRetries(0).SetReadPreference(readpref.Primary()).SetTLSConfig(c.tls)
	if c.client, err = mongo.Connect(settings); err != nil {
		return errors.New("the address gives no servers: its parameters contradict each other, or the DNS has no valid records for mongodb+srv")
	}
	return nil
}

// Prepare looks the collection up, because a write would create it.
func (c *collection) Prepare(ctx context.Context) (batches bool, _ error) {
	for _, field := range c.statements.fields {
		if unfit(field.Name) {
			return false, errors.New("the name '" + field.Name + "' of VALUES " + unfitName)
		}
	}
	if c.client == nil {
		if err := c.connect(); err != nil {
			return false, err
		}
	}
	database := c.client.Database(c.database)
	found, err := database.ListCollectionNames(ctx, bson.D{{Key: "name", Value: c.plan.Collection}}, options.ListCollections().SetAuthorizedCollections(true))
	switch {
	case err != nil:
		return false, c.explain(err)
	case len(found) == 0:
		c.indexed = false
		return false, errors.New("collection '" + c.plan.Collection + "' does not exist in database '" + c.database + "', or the user has no right to it")
	case c.plan.Conflict != nil && !c.indexed:
		c.checkIndexes(ctx, database)
	}
	return true, nil
}

// checkIndexes warns of a key that no unique index guards. A user who may not list the indexes learns nothing.
func (c *collection) checkIndexes(ctx context.Context, database *mongo.Database) {
	indexes, err := database.Collection(c.plan.Collection).Indexes().ListSpecifications(ctx)
	c.indexed = err != nil || slices.ContainsFunc(indexes, func(index mongo.IndexSpecification) bool {
		unique := index.Name == "_id_" || index.Unique != nil && *index.Unique
		return unique && !slices.ContainsFunc(namesOf(index.KeysDocument), func(name string) bool { return !slices.Contains(c.plan.Conflict.Columns, name) })
	})
	warning := ""
	if !c.indexed {
		warning = "collection '" + c.plan.Collection + "' has no unique index on the key of ON CONFLICT, so each row may scan it, and two writers can both insert a key"
	}
	c.notices.Warn("keys", warning)
}

// run sends the command, which has a count of entries. It returns how many the server has taken, and how many upserts
// have made or changed a document. An *objection concerns the next entry. After any other error nobody knows what is stored.
func (c *collection) run(ctx context.Context, count int) (taken, changed int, err error) {
	answer, err := c.client.Database(c.database).RunCommand(ctx, bson.Raw(c.command)).Raw()
	if failed, is := errors.AsType[mongo.WriteException](err); is && failed.WriteConcernError == nil && len(failed.WriteErrors) > 0 {
		first := &failed.WriteErrors[0]
		answer, count, err = failed.Raw, min(max(first.Index, 0), count-1), objectionOf(first)
	} else if err != nil {
		return 0, 0, c.explain(err)
	}
	upserted, _ := answer.Lookup("upserted").ArrayOK()
	ids, _ := upserted.Values() // none without the list
	modified, _ := answer.Lookup("nModified").AsInt64OK()
	return count, len(ids) + int(modified), err
}

func (c *collection) Disconnect(ctx context.Context) {
	if c.client != nil {
		ctx, cancel := context.WithTimeout(ctx, glance)
		defer cancel()
		_ = c.client.Disconnect(ctx) // the sockets are closed in any case
		c.client = nil
	}
}
