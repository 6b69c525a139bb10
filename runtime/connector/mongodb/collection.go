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

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// glance bounds the wait for a primary, so that DESCRIBE soon tells why there is none. The driver goes on looking.
const glance = 2 * time.Second

// collection is the connection to one.
type collection struct {
	address
	plan    *revision.MongoDBSink
	name    string // shows in the server's log
	notices *connector.Notices
	client  *mongo.Client // nil before the first use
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

// prepare connects and looks the collection up, because a write would create it.
func (c *collection) prepare(ctx context.Context) error {
	if c.client == nil {
		if err := c.connect(); err != nil {
			return err
		}
	}
	return c.bounded(ctx, func(ctx context.Context, database *mongo.Database) error {
		found, err := database.ListCollectionNames(ctx, bson.D{{Key: "name", Value: c.plan.Collection}}, options.ListCollections().SetAuthorizedCollections(true))
		switch {
		case err != nil:
			return err
		case len(found) == 0:
			c.indexed = false
			return errors.New("collection '" + c.plan.Collection + "' does not exist in database '" + c.database + "', or the user has no right to it")
		case c.plan.Conflict != nil && !c.indexed:
			c.checkIndexes(ctx, database)
		}
		return nil
	})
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

// run sends an ordered command with a count of entries. It returns how many the server has taken, and how many of those
// have made or changed a document. An *objection concerns the next entry. After any other error nobody knows what is stored.
func (c *collection) run(ctx context.Context, command []byte, count int) (taken, changed int, err error) {
	var answer bson.Raw
	err = c.bounded(ctx, func(ctx context.Context, database *mongo.Database) (err error) {
		answer, err = database.RunCommand(ctx, bson.Raw(command)).Raw()
		if failed, is := errors.AsType[mongo.WriteException](err); is && failed.WriteConcernError == nil && len(failed.WriteErrors) > 0 {
			first := &failed.WriteErrors[0]
			answer, count = failed.Raw, min(max(first.Index, 0), count-1)
			return objectionOf(first)
		}
		return err
	})
	if _, objects := errors.AsType[*objection](err); err != nil && !objects {
		return 0, 0, err
	}
	if c.plan.Conflict == nil {
		return count, count, err
	}
	upserted, _ := answer.Lookup("upserted").ArrayOK()
	ids, _ := upserted.Values() // none without the list
	modified, _ := answer.Lookup("nModified").AsInt64OK()
	return count, len(ids) + int(modified), err
}

func (c *collection) bounded(ctx context.Context, call func(context.Context, *mongo.Database) error) error {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	err := call(ctx, c.client.Database(c.database))
	if failed, is := errors.AsType[mongo.CommandError](err); is && failed.Code == 0 && mongo.IsTimeout(err) {
		return &failure.Unconfirmed{Waited: c.timeout}
	}
	return explain(err)
}

func (c *collection) disconnect(ctx context.Context) {
	if c.client != nil {
		ctx, cancel := context.WithTimeout(ctx, glance)
		defer cancel()
		_ = c.client.Disconnect(ctx) // the sockets are closed in any case
		c.client = nil
	}
}
