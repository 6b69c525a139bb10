package redis

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/gomodule/redigo/redis"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar/header"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

const (
	// block is how long a read waits for entries. Acknowledgements wait with it.
	block = 500 * time.Millisecond
	// mostRead and readBytes bound one read. A server tells no sizes in advance, so those of the last read count.
	mostRead, readBytes = 1024, 16 << 20
)

// group is the consumers of a source.
type group struct {
	*dialer
	config connector.SourceConfig
	plan   revision.RedisStreamSource
	stream *pushed.Stream[string] // the receipts are ids
	// unmarked is the life of a group that cannot be marked. No other process has the same.
	unmarked atomic.Int64
	// existed tells that the group was there, and that no gap has told of its end.
	existed atomic.Bool
	// abandoned is how long an entry that another has read must be idle to be taken over.
	abandoned time.Duration
	// reading is shared by reads, and held by who corrects the count of the group.
	reading sync.RWMutex
	// deleted is the highest id of XDEL that the first instance has seen.
	deleted string
}

// groupKey is what a successor must agree on to take the connections over.
type groupKey struct {
	plan    revision.RedisStreamSource
	room    int
	headers bool
}

// OpenStreamSource opens the source of FROM REDIS STREAM.
func OpenStreamSource(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	return openGroup(config, time.Minute)
}

func openGroup(config connector.SourceConfig, abandoned time.Duration) (connector.Source, error) {
	plan, is := config.Source.(*revision.RedisStreamSource)
	if !is {
		return nil, &failure.Internal{Detail: "the source of a Redis stream has another plan"}
	}
	d, err := newDialer(config.Client, silence, config.Notices)
	if err != nil {
		return nil, err
	}
	d.selects = true
	g := &group{dialer: d, config: config, plan: *plan, abandoned: abandoned, stream: pushed.NewStream[string](config, plan.Instances, plan.Stream, plan.Group)}
	g.plan.Client = 0 // an index of one revision
	g.unmarked.Store(time.Now().UnixNano())
	return pushed.NewSource(config, pushed.Subscription{
		Instances: len(g.stream.Loans), Stream: g.stream, Keeps: true, Retry: connector.DefaultRetry, Startup: 2 * time.Second,
		Key: groupKey{g.plan, pushed.MostLoans(config.Delivery), config.Headers}, Receive: g.receive,
	}), nil
}

// prefix begins the names of the consumers. They are the same on every node, so a successor finds what is pending.
func (g *group) prefix() string { return g.config.Domain + "." + g.config.Ingestor + "." }

// consumer is one instance with one connection.
type consumer struct {
	*group
	conn  *connection
	name  string
	loans *pushed.Loans[string]
	inbox *pushed.Inbox
	// from is the id behind which pending entries are read, or > once there are none.
	from string
	// count bounds the next read.
	count int
	// drained tells that the last read has left no new entry.
	drained bool
	renewed time.Time
}

// receive implements pushed.Subscription.
func (g *group) receive(ctx context.Context, instance int, inbox *pushed.Inbox, subscribed func()) (err error) {
	c := &consumer{group: g, name: g.prefix() + strconv.Itoa(instance), loans: g.stream.Loans[instance], inbox: inbox, from: "0", count: 16, renewed: time.Now()}
	if c.conn, err = g.dial(ctx); err != nil {
		return err
	}
	defer c.leave(ctx)
	defer context.AfterFunc(ctx, c.conn.cut)()
	if err := c.join(); err != nil {
		return err
	}
	if err = c.checkBacklog(c.stream.Ask()); err == nil {
		err = c.stream.Compare(ctx)
	}
	if instance == 0 {
		defer g.watchLag(ctx)()
	}
	tick := time.NewTicker(checkAge)
	defer tick.Stop()
	for first, due := true, true; err == nil; first = false {
		if due && instance == 0 {
			err = c.attend()
		}
		if err == nil && due && c.from == ">" {
			err = c.findStrays()
		}
		if err == nil {
			err = c.loans.Collect(c.acknowledge)
		}
		if err == nil && due {
			err = c.renew()
		}
		// The read is a part of the question: only it shows that no entry waits.
		var hear func(pushed.Standing)
		wait := block
		if watched, asks := c.stream.Watched(); watched {
			wait = pushed.BacklogInterval
			if asks && instance == 0 {
				hear = c.stream.Ask()
			}
		}
		c.drained = false
		if room := c.loans.Room(); err == nil && room > 0 {
			if err = c.read(ctx, min(room, c.count), wait); err == nil && first {
				subscribed()
			}
			due = isDue(tick)
		} else if err == nil {
			if first {
				subscribed()
			}
			select {
			case <-c.loans.Settled:
				due = isDue(tick)
			case <-time.After(wait):
				due = isDue(tick)
			case <-ctx.Done():
				err = context.Cause(ctx)
			}
		}
		if err == nil && hear != nil {
			err = c.checkBacklog(hear)
		}
	}
	if hasCode(err, "NOGROUP", "UNBLOCKED") {
		c.miss()
	}
	return explain("to read the stream", err)
}

func isDue(tick *time.Ticker) bool {
	select {
	case <-tick.C:
		return true
	default:
		return false
	}
}

// leave acknowledges what has succeeded when the source ends. The end has cut the connection, so that needs another.
func (c *consumer) leave(ctx context.Context) {
	if c.conn.cut(); ctx.Err() == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), leaveTimeout)
	defer cancel()
	_ = c.loans.Collect(func(ids []string) (err error) { // after a failure the entries come again
		if c.conn, err = c.dial(ctx); err != nil {
			return err
		}
		defer c.conn.cut()
		defer context.AfterFunc(ctx, c.conn.cut)()
		return c.acknowledge(ids)
	})
}

func (c *consumer) acknowledge(ids []string) error {
	_, err := c.conn.Do("XACK", redis.Args{c.plan.Stream, c.plan.Group}.AddFlat(ids)...)
	return err
}

// read takes pending entries of the consumer, and new ones once there are none.
func (c *consumer) read(ctx context.Context, count int, wait time.Duration) error {
	log, next := c.stream.Log()
	c.reading.RLock()
	answer, err := c.conn.Do("XREADGROUP", "GROUP", c.plan.Group, c.name, "COUNT", count, "BLOCK", wait.Milliseconds(), "STREAMS", c.plan.Stream, c.from)
	c.reading.RUnlock()
	if err != nil {
		return err
	}
	entries, pending := list(answer, 0, 1), c.from != ">"
	if len(entries) > 0 {
		// The group may have been set back, or made again.
		if first, fits := offsetOf(text(list(entries[0]), 0)); fits && (first < log.Committed.Load() || !pending && first < next) {
			if err := c.checkBacklog(c.stream.Ask()); err != nil {
				return err
			}
			log, _ = c.stream.Log()
		}
	}
	c.drained = !pending && len(entries) < count
	var open map[string]bool
	if pending {
		c.from, open = ">", c.lent()
	}
	var trimmed []string
	largest := 1
	for _, entry := range entries {
		id, fields := text(list(entry), 0), list(entry, 1)
		if id == "" || len(fields)%2 != 0 {
			return errors.New("the answer is no entry of a stream")
		}
		if pending {
			c.from = id
		}
		switch {
		case open[id]:
		case len(fields) == 0:
			trimmed = append(trimmed, id)
		default:
			message := c.message(fields)
			largest = max(largest, len(message.Payload))
			c.inbox.Put(ctx, c.stream.Lend(c.loans, id, located(message, id, log)))
		}
	}
	if len(entries) > 0 {
		c.count = max(1, min(4*c.count, mostRead, readBytes/largest))
	}
	if len(trimmed) == 0 {
		return nil
	}
	c.config.Notices.Gap(int64(len(trimmed)), trimmedPending)
	return c.acknowledge(trimmed)
}

// message makes a record of an entry. One without the field of the payload becomes a JSON object of its fields.
func (c *consumer) message(fields []any) (message pushed.Message) {
	if c.config.Headers {
		message.Headers = []connector.Header{}
	}
	found := false
	for i := 0; i < len(fields); i += 2 {
		name, _ := fields[i].([]byte)
		value, _ := fields[i+1].([]byte)
		if !found && string(name) == c.plan.Field {
			message.Payload, found = value, true
		} else if c.config.Headers {
			message.Headers = header.Text(message.Headers, string(name), string(value))
		}
	}
	for i := 0; !found && i < len(fields); i += 2 {
		message.Payload = appendString(append(appendString(append(message.Payload, ','), text(fields, i)), ':'), text(fields, i+1))
	}
	if !found {
		message.Payload[0] = '{'
		message.Payload = append(message.Payload, '}')
	}
	return message
}

// appendString writes no JSON for bytes that are not UTF-8, so that the codec refuses the record instead of reading other values.
func appendString(to []byte, value string) []byte {
	if !utf8.ValidString(value) {
		return append(to, "\"\xff"...)
	}
	quoted, _ := json.Marshal(value) // a string always has a form
	return append(to, quoted...)
}

// list returns the array at a path of indexes in an answer; nil where there is none.
func list(answer any, path ...int) []any {
	values, _ := answer.([]any)
	for _, at := range path {
		if at >= len(values) {
			return nil
		}
		values, _ = values[at].([]any)
	}
	return values
}

// text returns an element of an array; empty where it is no string.
func text(values []any, at int) string {
	if at >= len(values) {
		return ""
	}
	value, _ := values[at].([]byte)
	return string(value)
}
