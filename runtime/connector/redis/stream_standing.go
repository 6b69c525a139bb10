package redis

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"

	"nervix/runtime/ack"
	"nervix/runtime/connector"
	"nervix/runtime/connector/pushed"
)

// marker begins the name of a consumer that reads nothing. It ends with its group, which Redis gives no identity of its own.
const marker = "nervix-since-"

// offsetOf returns the offset of an id. Those that do not fit keep their order, but share offsets.
func offsetOf(id string) (offset int64, fits bool) {
	const last, never = 1<<connector.EntryBits - 1, 1 << (62 - connector.EntryBits)
	numbers := numbersOf(id)
	if numbers[0] >= never {
		return never << connector.EntryBits, false
	}
	return int64(numbers[0]<<connector.EntryBits | min(numbers[1], last)), numbers[1] < last
}

// located gives a message the position of its id.
func located(m pushed.Message, id string, log *ack.Log) pushed.Message {
	var fits bool
	if m.Offset, fits = offsetOf(id); fits {
		m.Log = log
	}
	if milliseconds := m.Offset >> connector.EntryBits; fits && milliseconds > 1e12 { // a lower id is the number of a producer
		m.Written = milliseconds * int64(time.Millisecond)
	}
	return m
}

// checkBacklog tells where the group stands. What is delivered is asked first, so that no entry falls between the answers.
func (c *consumer) checkBacklog(hear func(pushed.Standing)) error {
	_, lent := c.stream.Log()
	_ = c.conn.Send("XINFO", "GROUPS", c.plan.Stream) // Do tells of a failure
	_ = c.conn.Send("XPENDING", c.plan.Stream, c.plan.Group)
	_ = c.conn.Send("XINFO", "CONSUMERS", c.plan.Stream, c.plan.Group)
	answers, err := redis.Values(c.conn.Do(""))
	if err != nil {
		return err
	}
	pending, err := redis.Values(answers[1], nil)
	if err != nil {
		return err
	}
	at := pushed.Standing{Life: oldestMarker(answers[2]), Next: max(lent, 1), Pending: text(pending, 1) != "", Drained: c.drained}
	if _, listed := answers[2].([]any); listed && at.Life == "" {
		if made, _ := redis.Bool(c.conn.Do("XGROUP", "CREATECONSUMER", c.plan.Stream, c.plan.Group, fmt.Sprint(marker, time.Now().UnixNano()))); made {
			return c.checkBacklog(hear)
		}
	}
	if at.Life == "" {
		at.Life = strconv.FormatInt(c.unmarked.Load(), 10)
	}
	for _, each := range list(answers[0]) {
		facts := factsOf(each)
		if name, _ := redis.String(facts["name"], nil); name == c.plan.Group {
			last, _ := redis.String(facts["last-delivered-id"], nil)
			delivered, _ := offsetOf(last)
			at.Next = delivered + 1
			at.Waiting, _ = redis.Int64(facts["lag"], nil) // Redis 6 has none, and Redis 7 none after some deletions
		}
	}
	at.Floor = at.Next
	if oldest, fits := offsetOf(text(pending, 1)); at.Pending && fits {
		at.Floor = min(at.Next, oldest)
	} else if at.Pending {
		at.Floor = min(at.Next, oldest+1) // the entries that share its offset may never all be done
	}
	hear(at)
	return nil
}

// oldestMarker returns the same one to all instances that have marked a group together.
func oldestMarker(consumers any) (oldest string) {
	for _, each := range list(consumers) {
		if name, _ := redis.String(factsOf(each)["name"], nil); strings.HasPrefix(name, marker) && (oldest == "" || name < oldest) {
			oldest = name
		}
	}
	return oldest
}
