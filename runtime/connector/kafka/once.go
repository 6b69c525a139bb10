package kafka

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"nervix/generated/failure"
	"nervix/runtime/ack"
	"nervix/runtime/connector"
)

// Bounds of the time after which a broker aborts a transaction. The upper one is what brokers allow by default.
const (
	shortestTransaction = 10 * time.Second
	longestTransaction  = 15 * time.Minute
)

// errAborted is the outcome of a record that was taken back with its transaction, because another one has failed.
var errAborted = errors.New("its transaction was aborted")

// transactions writes each round of a producer together with the positions of its rows.
//
// No transaction is ever mended. After any failure the client is dropped, and the next one joins as a successor on
// another node would: the broker ends what is open, and the stored positions tell how.
type transactions struct {
	producer *producer
	written  connector.Positions
	journal  journal
	// joined is the client that has fenced all others, and for which written is loaded.
	joined *kgo.Client
	fenced bool
	// peers leave out what other servers had written when the journal was last searched for them.
	peers    []func(positions []ack.Position, fresh []int32) []int32
	searched time.Time
	// These are reused for every round.
	positions []ack.Position
	fresh     []int32
}

// transact turns EXACTLY ONCE on, before the producer is opened.
func (p *producer) transact(topic string, further []kgo.Opt) error {
	reading, err := clientOptions(p.config.Client, p.config.Host, both)
	if err != nil {
		return err
	}
	owner := p.config.Domain + " " + p.config.Emitter
	if p.config.Ownership != nil {
		owner = p.config.Ownership.ID()
	}
	digest := sha256.Sum256([]byte(owner))
	id := fmt.Sprintf("nervix-%x", digest[:12])
	name := sha256.Sum256(fmt.Appendf(nil, "%q %q %q", p.config.Domain, p.config.Emitter, p.topic))
	p.once = &transactions{producer: p, written: p.config.Written, journal: journal{
		topic: topic, prefix: id + "/" + p.topic + "/", name: fmt.Appendf(nil, "%x", name[:12]), options: append(reading, further...),
	}}
	chosen := partitioners[strings.ToLower(valuesOf(connector.SettingsOf(p.config.Client))["partitioner"])]
	// Nothing is confirmed before the commit, so there is no window. The positions need room beside a full round.
	p.window, p.size = math.MaxInt32, math.MaxInt32
	p.options = append(p.options,
		kgo.TransactionalID(id), kgo.TransactionTimeout(max(2*min(p.timeout, longestTransaction/2), shortestTransaction)),
		kgo.MaxBufferedRecords(math.MaxInt32), kgo.MaxBufferedBytes(0), kgo.RecordPartitioner(pinned{chosen, topic}))
	return nil
}

// join fences the predecessors of the client, and loads what they have written.
func (t *transactions) join(ctx context.Context) error {
	p := t.producer
	if t.joined != nil && t.joined == p.client {
		return nil
	}
	limit, cancel := context.WithTimeout(ctx, p.timeout)
	defer cancel()
	// A former owner must not fence the new one in turn. But one that joins late fences the rightful owner, which must return.
	if owner := p.config.Ownership; t.fenced && owner != nil && !owner.Confirmed(limit) {
		return &failure.EmitterFenced{}
	}
	t.fenced = false
	if p.client == nil {
		if err := p.open(); err != nil {
			return err
		}
	}
	switch id, _, err := p.client.ProducerID(limit); {
	case err != nil:
		p.renew()
		return t.explain(err)
	case id < 0:
		return &failure.BrokerRefusal{Request: "a transaction", Reason: "it has none; EXACTLY ONCE needs a broker with transactions"}
	}
	if err := t.journal.load(ctx, p.timeout, t.written); err != nil {
		return err
	}
	t.checkRight(ctx)
	t.joined = p.client
	return nil
}

// checkRight warns of a login that may write the positions but not read them. Loading does not show that while the topic is empty.
func (t *transactions) checkRight(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{{Topic: &t.journal.topic}}
	request.IncludeTopicAuthorizedOperations = true
	answer, err := request.RequestWith(ctx, t.producer.client)
	const read, write = 1 << kmsg.ACLOperationRead, 1 << kmsg.ACLOperationWrite
	warning := ""
	if err == nil && len(answer.Topics) == 1 && answer.Topics[0].AuthorizedOperations&(read|write) == write {
		warning = fmt.Sprintf("the login may not read topic '%s', so the emitter will stop at its next restart, rebalance or failure", t.journal.topic)
	}
	t.producer.config.Notices.Warn("positions", warning)
}

// send tries one round. Its records succeed only all together; those that were written before are left out.
func (t *transactions) send(ctx context.Context, round []*outgoing) {
	if err := t.join(ctx); err != nil {
		fill(round, err)
		return
	}
	t.positions = t.positions[:0]
	for _, record := range round {
		record.outcome = nil
		t.positions = append(t.positions, *record.position)
	}
	if err := t.findPeers(ctx); err != nil {
		fill(round, err)
		return
	}
	t.fresh = t.written.AddAll(t.positions, t.fresh[:0])
	unwritten := len(t.fresh)
	for _, without := range t.peers {
		t.fresh = without(t.positions, t.fresh)
	}
	if len(t.fresh) < unwritten {
		t.producer.config.Notices.Remark("taken over", "rows were left out, because an emitter of this name on another server or in an earlier domain has written them")
	}
	if len(t.fresh) == 0 {
		return
	}
	announced := slices.ContainsFunc(t.positions, func(at ack.Position) bool { return at.Log == nil || !at.Log.Unannounced.Load() })
	entries := t.journal.next(t.written, t.producer.limits.batch, !announced)
	records := make([]*outgoing, len(t.fresh), len(t.fresh)+len(entries))
	for i, index := range t.fresh {
		records[i] = round[index]
	}
	err := t.commit(ctx, records, entries)
	if err == nil {
		return
	}
	t.producer.renew()
	for _, record := range round {
		if record.outcome == nil || !errors.Is(err, errAborted) {
			record.outcome = err
		}
	}
}

// findPeers searches the journal if the log of a row was taken over since the last search. The former reader may have been
// another server, which has written rows and then failed to commit their offsets.
func (t *transactions) findPeers(ctx context.Context) error {
	var log *ack.Log
	due := slices.ContainsFunc(t.positions, func(at ack.Position) bool {
		if at.Log == log || at.Log == nil {
			return false
		}
		log = at.Log
		taken := log.Takeover.Load()
		return taken != nil && taken.At.After(t.searched)
	})
	if !due {
		return nil
	}
	began := time.Now()
	found, err := t.journal.peers(ctx, t.producer.timeout)
	if err != nil {
		return err
	}
	t.peers, t.searched = nil, began
	for _, peer := range found {
		without := t.producer.config.OfPeer(peer.saved, peer.unannounced)
		if without != nil {
			t.peers = append(t.peers, without)
		}
	}
	return nil
}

// commit makes one transaction. It returns errAborted if the outcomes of the records tell what has failed.
func (t *transactions) commit(ctx context.Context, records, entries []*outgoing) error {
	p := t.producer
	if err := p.client.BeginTransaction(); err != nil {
		return t.explain(err)
	}
	all := append(records, entries...)
	p.send(ctx, all)
	if first := slices.IndexFunc(all, func(record *outgoing) bool { return record.outcome != nil }); first >= 0 {
		for _, record := range all {
			if isFence(record.outcome) {
				return t.explain(record.outcome)
			}
		}
		if first < len(records) {
			return errAborted
		}
		return t.journal.unusable("does not take the positions", all[first].outcome)
	}
	limit, cancel := context.WithTimeout(ctx, p.timeout)
	defer cancel()
	return t.explain(p.client.EndTransaction(limit, kgo.TryCommit))
}

func isFence(err error) bool {
	return errors.Is(err, kerr.ProducerFenced) || errors.Is(err, kerr.InvalidProducerEpoch)
}

// explain returns the failure of a request about transactions, and notes a fence.
func (t *transactions) explain(err error) error {
	switch err = t.producer.watch.cause(err); {
	case isFence(err):
		t.fenced = true
		return &failure.EmitterFenced{}
	case errors.Is(err, context.DeadlineExceeded):
		return &failure.Unconfirmed{Waited: t.producer.timeout}
	case errors.Is(err, kerr.TransactionalIDAuthorizationFailed):
		return &failure.BrokerRefusal{Request: "a transaction", Reason: "the login may not use the transactional ids that begin with nervix-"}
	}
	return err
}

// pinned keeps the journal in the first partition of its topic, also when that gets more.
type pinned struct {
	others kgo.Partitioner
	topic  string
}

// ForTopic implements kgo.Partitioner.
func (p pinned) ForTopic(topic string) kgo.TopicPartitioner {
	if topic != p.topic {
		return p.others.ForTopic(topic)
	}
	return kgo.BasicConsistentPartitioner(func(string) func(*kgo.Record, int) int {
		return func(*kgo.Record, int) int { return 0 }
	}).ForTopic(topic)
}
