package mongodb

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"go.mongodb.org/mongo-driver/v2/x/bsonx/bsoncore"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/table"
)

const (
	// mostEntries is the server's limit for one command, and commandBytes bounds one with several rows.
	mostEntries  = 100_000
	commandBytes = 8 << 20
	// rounds is how often a row must get an unknown code while another is taken. An error that comes and goes must not cost a row.
	rounds = 5
	// largestExample bounds the bytes of the stored row that the sink remembers.
	largestExample = 64 << 10
)

type sink struct {
	emitter    string
	statements *statements
	concern    bsoncore.Document
	maxBatch   int
	held       atomic.Int64
	unwatch    func()

	mu         sync.Mutex // Publish and Close exclude each other
	collection *collection
	chunk      connector.Chunk
	skips      table.Skips
	command    []byte
	// example is the entry of the row that was stored last; empty if there is none, or if it is large.
	example        []byte
	exampleDeletes bool
}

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
	s := &sink{
		emitter: config.Emitter, statements: newStatements(plan, config.Columns), maxBatch: int(min(max(plan.MaxBatch, 1), mostEntries)),
		collection: &collection{address: address, plan: plan, name: name[:min(len(name), 128)], notices: config.Notices},
		skips:      table.NewSkips(config.Notices, plan.Collection),
	}
	s.concern, s.unwatch = s.collection.concern(), config.Holding.Watch(s.held.Load)
	return s, nil
}

// Publish writes the rows of the messages in order.
func (s *sink) Publish(ctx context.Context, messages []connector.Message, outcomes []error) {
	if len(messages) == 0 {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.Connect(ctx)
	// What stands behind a refused row is sent again, so commands are short while refusals are many.
	for most := s.maxBatch; err == nil && len(messages) > 0; {
		var settled int
		settled, err = s.write(ctx, messages, outcomes, s.chunk.Of(min(len(messages), most)))
		messages, outcomes, most = messages[settled:], outcomes[settled:], min(s.maxBatch, 4*settled)
	}
	if cap(s.command) > 2*commandBytes {
		s.command = nil
	}
	s.held.Store(int64(cap(s.command)))
	if err != nil {
		connector.Fill(outcomes, (&failure.SinkUnavailable{Emitter: s.emitter}).WithCause(err))
	}
}

// Connect implements connector.ConnectingSink.
func (s *sink) Connect(ctx context.Context) error {
	for _, field := range s.statements.fields {
		if unfit(field.Name) {
			return errors.New("the name '" + field.Name + "' of VALUES " + unfitName)
		}
	}
	return s.collection.prepare(ctx)
}

// write sends up to a count of the first rows, and returns how many rows it has settled: without an error at least one.
func (s *sink) write(ctx context.Context, messages []connector.Message, outcomes []error, count int) (settled int, _ error) {
	count, err := s.fill(messages[:count])
	if count == 0 {
		outcomes[0] = err
		return 1, nil
	}
	taken, changed, err := s.collection.run(ctx, s.command, count)
	clear(outcomes[:taken])
	s.note(messages[:taken], changed)
	objected, is := errors.AsType[*objection](err)
	switch {
	case err == nil:
		s.chunk.Succeeded(count)
		return count, nil
	case !is || objected.passes():
		s.chunk.Failed(count)
		return taken, err
	}
	settled, err = s.judge(ctx, messages[taken:], outcomes[taken:], objected)
	return taken + settled, err
}

// fill makes the command of as many of the rows as fit, and all delete or all store. It ends before a row that has no entry, and returns why.
func (s *sink) fill(messages []connector.Message) (count int, err error) {
	list, to := s.open(&messages[0])
	for ; count < len(messages) && s.statements.deletes(&messages[count]) == s.statements.deletes(&messages[0]); count++ {
		longer, at := beginItem(to, count)
		longer[at] = byte(bsoncore.TypeEmbeddedDocument)
		if longer, err = s.statements.append(longer, &messages[count]); err != nil || count > 0 && len(longer) > commandBytes {
			break
		}
		to = longer
	}
	s.command = end(end(to, list), 0)
	return count, err
}

// open begins the command for a row, up to its first entry.
func (s *sink) open(first *connector.Message) (list int32, to []byte) {
	command, entries := s.statements.names(first)
	_, to = bsoncore.ReserveLength(s.command[:0])
	to = bsoncore.AppendStringElement(to, command, s.collection.plan.Collection)
	to = bsoncore.AppendDocumentElement(bsoncore.AppendBooleanElement(to, "ordered", true), "writeConcern", s.concern)
	return bsoncore.AppendArrayElementStart(to, entries)
}

// note counts the rows that the server has taken.
func (s *sink) note(taken []connector.Message, changed int) {
	if len(taken) == 0 {
		return
	}
	s.exampleDeletes = s.statements.deletes(&taken[0])
	if conflict := s.collection.plan.Conflict; conflict != nil && !s.exampleDeletes && (!conflict.Update || conflict.Newer != "") {
		s.skips.Note(len(taken), changed)
	}
	if s.example, _ = s.statements.append(s.example[:0], &taken[len(taken)-1]); len(s.example) > largestExample {
		s.example = nil
	}
}

// judge settles the first row, to which the server has objected, unless it stays open whose fault that is.
func (s *sink) judge(ctx context.Context, messages []connector.Message, outcomes []error, objected *objection) (settled int, err error) {
	reason, known := reasons[objected.code]
	if !known {
		return s.blame(ctx, messages, outcomes, objected)
	}
	if objected.code == duplicateKey && s.collection.plan.Conflict != nil { // another writer may just have inserted the key
		if err = s.alone(ctx, messages); !sameCode(err, objected) {
			return settle(outcomes, err)
		}
	}
	if outcomes[0] = nil; !s.repeats(objected) {
		outcomes[0] = table.Refused(s.collection.plan.Collection, objected.reason(reason))
	}
	return 1, nil
}

// repeats reports whether an answer means that an earlier try has stored the row.
func (s *sink) repeats(objected *objection) bool {
	return s.statements.identifies && objected.code == duplicateKey && objected.index == "_id"
}

// blame finds out whether the first row is at fault for an unknown code. It is if the server takes a witness and refuses
// this row, in turns. The witness is the row that was stored last, or else the next one.
// It must be of the same kind: a collection may take deletions while it refuses all else.
func (s *sink) blame(ctx context.Context, messages []connector.Message, outcomes []error, objected *objection) (settled int, err error) {
	witness, settled := s.example, 1
	deletes := s.statements.deletes(&messages[0])
	if len(witness) == 0 || s.exampleDeletes != deletes {
		if settled = 2; len(messages) < settled || s.statements.deletes(&messages[1]) != deletes {
			return 0, objected
		}
		if witness, err = s.statements.append(nil, &messages[1]); err != nil {
			return 0, objected
		}
	}
	for round := range rounds {
		entry, stored := witness, settled == 1 || round > 0
		if stored && s.collection.plan.Conflict != nil {
			entry = withoutEffect(witness, deletes)
		}
		list, to := s.open(&messages[0])
		s.command = end(end(bsoncore.AppendDocumentElement(to, "0", entry), list), 0)
		_, _, err := s.collection.run(ctx, s.command, 1)
		again, is := errors.AsType[*objection](err)
		if err != nil && !(is && (s.repeats(again) || stored && again.code == duplicateKey)) {
			return 0, objected
		}
		if err = s.alone(ctx, messages); !sameCode(err, objected) {
			return settle(outcomes, err)
		}
	}
	clear(outcomes[:settled])
	s.example, s.exampleDeletes = witness, deletes
	outcomes[0] = table.Refused(s.collection.plan.Collection, objected.reason("the server refuses its values and takes others"))
	return settled, nil
}

// alone sends the first row once more.
func (s *sink) alone(ctx context.Context, messages []connector.Message) error {
	if _, err := s.fill(messages[:1]); err != nil {
		return err
	}
	taken, changed, err := s.collection.run(ctx, s.command, 1)
	s.note(messages[:taken], changed)
	return err
}

// settle takes the result of alone. After an error the row is repeated.
func settle(outcomes []error, err error) (settled int, _ error) {
	if err != nil {
		return 0, err
	}
	outcomes[0] = nil
	return 1, nil
}

func sameCode(err error, objected *objection) bool {
	again, is := errors.AsType[*objection](err)
	return is && again.code == objected.code
}

// Close has nothing to flush: Publish returns when its rows are confirmed.
func (s *sink) Close(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.collection.disconnect(ctx)
	s.skips.End()
	s.unwatch()
	return nil
}
