package redis

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
)

const trimmedPending = "the stream was trimmed past entries that had been read and not acknowledged"

// hasCode reports whether an error is an answer that begins with one of some words.
func hasCode(err error, codes ...string) bool {
	answer, refused := errors.AsType[redis.Error](err)
	code, _, _ := strings.Cut(string(answer), " ")
	return refused && slices.Contains(codes, code)
}

// join makes the group unless it exists. It asks first, because a server that is out of memory refuses to make one, and
// reading is what helps it.
func (c *consumer) join() error {
	existed := c.existed.Load() // another instance may find the group that this one makes
	_, err := c.conn.Do("XPENDING", c.plan.Stream, c.plan.Group)
	if hasCode(err, "NOGROUP") {
		if _, err = c.conn.Do("XGROUP", "CREATE", c.plan.Stream, c.plan.Group, "0", "MKSTREAM"); err == nil && existed {
			c.miss()
		}
	}
	if err != nil && !hasCode(err, "BUSYGROUP") {
		return explain("the group", err)
	}
	c.existed.Store(true)
	return nil
}

func (c *consumer) miss() {
	if c.existed.Swap(false) {
		c.config.Notices.Gap(0, "the stream or its group is gone; the group begins anew, and entries that the stream no longer has are missing")
		c.unmarked.Add(1)
		for _, loans := range c.stream.Loans {
			loans.Void() // a producer that chooses the ids may use them again
		}
	}
}

// findStrays reads the pending entries again if one has long been pending under the own name without being here. A former
// owner of the ingestor may have read it after this one had begun.
func (c *consumer) findStrays() error {
	summary, err := c.conn.Do("XPENDING", c.plan.Stream, c.plan.Group)
	open := c.loans.Open()
	if !slices.ContainsFunc(list(summary, 3), func(holder any) bool {
		count, _ := strconv.Atoi(text(list(holder), 1))
		return text(list(holder), 0) == c.name && count > len(open)
	}) {
		return err
	}
	pending, err := redis.Values(c.conn.Do("XPENDING", c.plan.Stream, c.plan.Group, "-", "+", len(open)+1, c.name))
	here := c.lent()
	for _, entry := range pending {
		if facts := list(entry); len(facts) > 2 && !here[text(facts, 0)] && number(facts[2]) >= c.abandoned.Milliseconds() {
			c.from = "0"
		}
	}
	return err
}

// renew keeps others from taking over entries that have long been in the graph, as before a commit of files.
func (c *consumer) renew() error {
	open := c.loans.Open()
	if len(open) == 0 || time.Since(c.renewed) < c.abandoned/3 {
		return nil
	}
	c.renewed = time.Now()
	_, err := c.conn.Do("XCLAIM", redis.Args{c.plan.Stream, c.plan.Group, c.name, 0}.AddFlat(open).Add("JUSTID")...)
	if _, refused := errors.AsType[redis.Error](err); refused {
		return nil // the next read tells of a stream that is gone
	}
	return err
}

// lent returns the ids that the instance has read and not acknowledged.
func (c *consumer) lent() map[string]bool {
	ids := map[string]bool{}
	for _, id := range c.loans.Open() {
		ids[id] = true
	}
	return ids
}

// attend does the chores of the whole group.
func (c *consumer) attend() error {
	if err := c.adopt(); err != nil {
		return err
	}
	err := c.countTrimmed()
	if _, refused := errors.AsType[redis.Error](err); refused && !hasCode(err, "NOPERM") {
		return nil // the next read tells of a stream that is gone
	} else if refused {
		c.config.Notices.Warn("trimming", "the user may not run XINFO and XGROUP, so nothing tells of entries that are trimmed before they are read, and state can count entries twice after a crash")
		return nil
	}
	return err
}

// adopt takes over what is pending for other consumers: at once from instances that the ingestor no longer has, and from
// strangers when they have left it for long. Redis never delivers an entry again by itself.
func (c *consumer) adopt() error {
	summary, err := c.conn.Do("XPENDING", c.plan.Stream, c.plan.Group)
	if err != nil {
		return err
	}
	for _, holder := range list(summary, 3) {
		name, idle := text(list(holder), 0), c.abandoned.Milliseconds()
		suffix, own := strings.CutPrefix(name, c.prefix())
		if instance, err := strconv.Atoi(suffix); own && err == nil {
			if idle = 0; instance < len(c.stream.Loans) {
				continue
			}
		}
		pending, err := redis.Values(c.conn.Do("XPENDING", c.plan.Stream, c.plan.Group, "-", "+", mostRead, name))
		if err != nil {
			return err
		}
		var ids []string
		for _, entry := range pending {
			if facts := list(entry); len(facts) > 2 && number(facts[2]) >= idle {
				ids = append(ids, text(facts, 0))
			}
		}
		if len(ids) == 0 {
			continue
		}
		claimed, err := redis.Values(c.conn.Do("XCLAIM", redis.Args{c.plan.Stream, c.plan.Group, c.name, idle}.AddFlat(ids).Add("JUSTID")...))
		if err != nil {
			return err
		}
		if c.from = "0"; len(claimed) < len(ids) { // a claim forgets the entries that are gone
			c.config.Notices.Gap(int64(len(ids)-len(claimed)), trimmedPending+", or another consumer has taken them over")
		}
	}
	return nil
}

// countTrimmed tells of entries that were trimmed before the group read them. Servers before version 7 do not count.
func (c *consumer) countTrimmed() error {
	if missed, _, _, err := c.deficit(); missed <= 0 {
		return err
	}
	// Unless the count of the group is set right, the same gap shows again. No read may move the group meanwhile.
	c.reading.Lock()
	defer c.reading.Unlock()
	missed, read, last, err := c.deficit()
	if missed <= 0 {
		return err
	}
	if _, err = c.conn.Do("XGROUP", "SETID", c.plan.Stream, c.plan.Group, last, "ENTRIESREAD", read+missed); err == nil {
		c.config.Notices.Gap(missed, "the stream was trimmed past entries that had not been read")
	}
	return err
}

// deficit returns how many entries the group can no longer get, how many it has read, and the id of the last.
// It tells of deletions between other entries, which no count shows.
func (c *consumer) deficit() (missed, read int64, last string, _ error) {
	// The stream comes first: a group that has moved on since only makes the deficit smaller.
	answer, err := c.conn.Do("XINFO", "STREAM", c.plan.Stream)
	if err != nil {
		return 0, 0, "", err
	}
	stream := factsOf(answer)
	groups, err := redis.Values(c.conn.Do("XINFO", "GROUPS", c.plan.Stream))
	for _, each := range groups {
		facts := factsOf(each)
		if name, _ := redis.String(facts["name"], nil); name != c.plan.Group {
			continue
		}
		read, passed := number(facts["entries-read"]), number(stream["entries-added"])
		last, _ := redis.String(facts["last-delivered-id"], nil)
		if newest, _ := redis.String(stream["last-generated-id"], nil); newest != last {
			passed -= number(stream["length"])
		}
		if facts["entries-read"] != nil {
			missed = passed - read
		}
		if c.deletedUnread(stream, last) && missed <= 0 {
			c.config.Notices.Gap(0, "XDEL has deleted entries that had not been read")
		}
		return missed, read, last, nil
	}
	return 0, 0, "", err
}

// deletedUnread reports whether an entry behind the last one of the group was deleted since the former call. A group that
// has read nothing may be younger than the deletion.
func (c *consumer) deletedUnread(stream map[string]any, last string) bool {
	known := c.deleted
	c.deleted, _ = redis.String(stream["max-deleted-entry-id"], nil)
	deleted, read := numbersOf(c.deleted), numbersOf(last)
	return c.deleted != known && last != "0-0" && slices.Compare(deleted[:], read[:]) > 0
}

// numbersOf returns the time and the sequence number of an id.
func numbersOf(id string) [2]uint64 {
	first, second, _ := strings.Cut(id, "-")
	milliseconds, _ := strconv.ParseUint(first, 10, 64)
	sequence, _ := strconv.ParseUint(second, 10, 64)
	return [2]uint64{milliseconds, sequence}
}

// factsOf reads an answer of names and values.
func factsOf(answer any) map[string]any {
	facts, values := map[string]any{}, list(answer)
	for i := 0; i+1 < len(values); i += 2 {
		facts[text(values, i)] = values[i+1]
	}
	return facts
}

func number(value any) int64 {
	n, _ := value.(int64)
	return n
}
