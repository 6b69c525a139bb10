package kafka

import (
	"context"
	"errors"
	"path"
	"slices"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"nervix/generated/failure"
	"nervix/runtime/connector"
)

const (
	// entryBytes bounds an entry, far below what brokers take by default.
	entryBytes = 64 << 10
	// firstSpan is how many offsets at the end of the topic are searched first for the latest whole form.
	firstSpan = 1 << 10
	// peerSpan is how many are searched at least for peers. It has to cover what is written while a group notices a crash.
	peerSpan = 1 << 16
	// nameHeader is the header that holds journal.name.
	nameHeader = "emitter"
	// unannouncedHeader marks the entries of rows whose reader had committed nothing to its group.
	unannouncedHeader = "unannounced"
)

// journal is the stored form of the positions of one emitter, in a topic that others may share.
//
// It is a whole form and the changes behind it, cut into entries. The key of an entry is the prefix and its number. A new
// whole form begins at 0 again, so compaction removes what it replaces, and a reader needs nothing before the last entry 0.
type journal struct {
	topic string
	// prefix names the emitter and its target, so that another target gets every row.
	prefix string
	// name is the same for the peers of the emitter: those on other servers with its domain, name and target.
	name    []byte
	options []kgo.Opt // of a reader
	// entries counts those since the last whole form began. room is the bytes of changes that may still follow it.
	entries, room int
}

// next returns the entries that store what has changed, for batches of at most some bytes.
func (j *journal) next(written connector.Positions, batch int64, unannounced bool) (entries []*outgoing) {
	headers := []kgo.RecordHeader{{Key: nameHeader, Value: j.name}}
	if unannounced {
		headers = append(headers, kgo.RecordHeader{Key: unannouncedHeader})
	}
	whole := j.room <= 0
	saved := written.AppendChanges(nil, whole)
	if whole {
		j.entries, j.room = 0, len(saved)
	} else {
		j.room -= len(saved)
	}
	for part := range slices.Chunk(saved, int(max(min(entryBytes, batch/2), 1))) {
		entries = append(entries, &outgoing{Record: kgo.Record{
			Topic: j.topic, Key: strconv.AppendInt([]byte(j.prefix), int64(j.entries), 10), Value: part,
			Headers: headers,
		}})
		j.entries++
	}
	return entries
}

// load reads the positions that are committed. It gives up when nothing has come for the timeout.
func (j *journal) load(ctx context.Context, timeout time.Duration, into connector.Positions) error {
	j.room = 0
	found, err := j.search(ctx, timeout, firstSpan, func(found readings) bool { return found[j.prefix].begun })
	if err != nil {
		return err
	}
	if found[j.prefix].gap || !into.Load(found[j.prefix].saved) {
		return connector.InvalidTopic(connector.KafkaTopic, j.topic, "has incomplete or unreadable positions of this emitter; name a new topic with cleanup.policy=compact")
	}
	return nil
}

// peers returns the committed positions of each peer.
func (j *journal) peers(ctx context.Context, timeout time.Duration) (peers []reading, err error) {
	found, err := j.search(ctx, timeout, peerSpan, func(found readings) bool {
		for _, each := range found {
			if !each.begun {
				return false
			}
		}
		return len(found) > 0
	})
	delete(found, j.prefix)
	var latest int64
	for _, each := range found {
		latest = max(latest, each.offset)
	}
	for _, each := range found {
		if !each.gap {
			each.unannounced = each.unannounced && each.offset == latest // a later peer has given the group its offsets
			peers = append(peers, each)
		}
	}
	return peers, err
}

// search reads ever longer spans at the end of the topic, until it has found enough or has read everything.
func (j *journal) search(ctx context.Context, timeout time.Duration, span int64, enough func(readings) bool) (readings, error) {
	start, end, err := j.bounds(ctx, timeout)
	if err != nil {
		return nil, err
	}
	found := readings{}
	for from := end; from > start && !enough(found); span *= 16 {
		from = max(start, end-span)
		clear(found)
		if err := j.read(ctx, timeout, from, end, found); err != nil {
			return nil, err
		}
	}
	return found, nil
}

// bounds returns the first offset of the journal's partition, and that behind its last record, committed or not.
func (j *journal) bounds(ctx context.Context, timeout time.Duration) (start, end int64, err error) {
	client, err := kgo.NewClient(j.options...)
	if err != nil {
		return 0, 0, err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var offsets [2]int64
	admin := kadm.NewClient(client)
	for i, list := range []func(context.Context, ...string) (kadm.ListedOffsets, error){admin.ListStartOffsets, admin.ListEndOffsets} {
		listed, err := list(ctx, j.topic)
		first, found := listed.Lookup(j.topic, 0)
		switch {
		case found:
			offsets[i], err = first.Offset, first.Err
		case err == nil:
			err = errors.Join(listed.Error(), kerr.UnknownTopicOrPartition)
		}
		if err != nil {
			return 0, 0, j.unusable("cannot be read", err)
		}
	}
	return offsets[0], offsets[1], nil
}

// readings holds those of an emitter and its peers by their prefixes.
type readings map[string]reading

// reading collects the entries from the last entry 0 on.
type reading struct {
	saved      []byte
	next       int
	begun, gap bool
	// offset and unannounced are those of the last entry.
	offset      int64
	unannounced bool
}

func (r *reading) add(number int, value []byte) {
	if number == 0 {
		*r = reading{saved: r.saved[:0], begun: true}
	}
	r.saved, r.gap = append(r.saved, value...), r.gap || number != r.next
	r.next++
}

// read goes from one offset to another. A broker holds records back while an earlier transaction is open, so this waits
// for those of other emitters. The marker that ends a transaction shows that its offsets are passed.
func (j *journal) read(ctx context.Context, timeout time.Duration, from, end int64, into readings) error {
	client, err := kgo.NewClient(slices.Concat(j.options, opts(
		kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords(), kgo.FetchMaxWait(probeAge), kgo.RetryBackoffFn(retryDelay),
		kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{j.topic: {0: kgo.NewOffset().At(from)}}),
	))...)
	if err != nil {
		return err
	}
	defer client.Close()
	for from < end {
		limit, cancel := context.WithTimeout(ctx, timeout)
		fetches := client.PollFetches(limit)
		cancel()
		if err := fetches.Err(); errors.Is(err, context.DeadlineExceeded) {
			return connector.InvalidTopic(connector.KafkaTopic, j.topic, "cannot be read to its end yet; another emitter may have a transaction open in it")
		} else if err != nil {
			return j.unusable("cannot be read", err)
		}
		for record := range fetches.RecordsAll() {
			from = record.Offset + 1
			prefix, suffix := path.Split(string(record.Key))
			number, err := strconv.Atoi(suffix)
			if err == nil && (prefix == j.prefix || slices.ContainsFunc(record.Headers, j.isName)) {
				found := into[prefix]
				found.add(number, record.Value)
				found.offset = record.Offset
				found.unannounced = slices.ContainsFunc(record.Headers, func(h kgo.RecordHeader) bool { return h.Key == unannouncedHeader })
				into[prefix] = found
			}
		}
	}
	return nil
}

func (j *journal) isName(header kgo.RecordHeader) bool {
	return header.Key == nameHeader && slices.Equal(header.Value, j.name)
}

// unusable returns a failure of the topic. It does not wrap the cause, which would be taken for that of a record or its topic.
func (j *journal) unusable(reason string, cause error) error {
	if errors.Is(cause, kerr.UnknownTopicOrPartition) || errors.Is(cause, kerr.UnknownTopicID) {
		return &failure.ExternalMissing{Kind: "topic", Name: j.topic}
	}
	return connector.InvalidTopic(connector.KafkaTopic, j.topic, reason+": "+cause.Error())
}
