package connector

import (
	"context"
	"slices"

	"github.com/apache/arrow-go/v18/arrow"

	"nervix/generated/failure"
	"nervix/generated/revision"
)

const (
	// MaximumAnswer bounds the bytes of the answer for one key.
	MaximumAnswer = 1 << 20
	// MaximumAnswers bounds the bytes of all answers that are kept at once.
	MaximumAnswers = 32 << 20
)

// Asker is a system that a join asks for the values of keys. It is called by one goroutine at a time.
type Asker interface {
	// Ask looks up the keys in the given rows, and records each outcome in answers. The keys are distinct and hold no null.
	// Without rows, Ask only connects. An error means an outage, never the failure of one key, and may be a *Postponed. Answers
	// that were recorded before the error stay valid. Once answers is Full, Ask may leave the other rows open.
	Ask(ctx context.Context, keys []arrow.Array, rows []int32, answers *Answers) error
	// Close releases the connections. It waits no longer than the context.
	Close(ctx context.Context)
}

// AskerOpener checks a configuration and prepares an Asker. It does not connect.
type AskerOpener = func(config AskerConfig) (Asker, error)

// AskerConfig is what an Asker is opened with.
type AskerConfig struct {
	Domain, Join string
	Target       revision.LookupTarget
	Client       *revision.Client
	// Codec decodes the answers, so that a system with named values can leave out those that nobody reads.
	Codec   *revision.Codec
	Notices *Notices
}

// Member returns the field of the codec that reads a member of an answer; nil for none. wanted tells whether the codec
// may take any notice of that member.
func (c *AskerConfig) Member(name []byte) (field *revision.WireField, wanted bool) {
	wire, plain := c.Codec.Wire.(*revision.FieldWire)
	if !plain {
		return nil, true
	}
	wanted = wire.Strict
	for i := range wire.Fields {
		switch each := &wire.Fields[i]; {
		case each.Nested || each.Rest:
			wanted = true
		case each.Name == string(name):
			return each, true
		}
	}
	return nil, wanted
}

// Outcome is the result of the lookup of one key.
type Outcome uint8

// The outcomes.
const (
	// Open is a key without an answer so far.
	Open Outcome = iota
	Found
	// Missing is a key of which the system has said that it has no value.
	Missing
	// Failed is a key that would get no usable answer however often it were asked for.
	Failed
)

// Answers holds the outcome of each key, by the number of its row. An Asker records the outcomes, and the join reads them.
// The memory is reused from batch to batch.
type Answers struct {
	rows []answer
	text []byte
	// causes are those of the failed rows.
	causes []failure.Failure
	full   bool
}

// answer is a part of the text; that of a failed row starts at its cause instead.
type answer struct {
	start, end int32
	outcome    Outcome
}

// Reset discards all outcomes, and prepares the given number of Open rows. The join calls it for each new set of keys.
func (a *Answers) Reset(rows int) {
	if cap(a.text) > MaximumAnswer {
		a.text = nil
	}
	a.rows = slices.Grow(a.rows[:0], rows)[:rows]
	clear(a.rows)
	a.text, a.causes, a.full = a.text[:0], nil, false
}

// Find records a copy of the value that the Asker has found for a row. A value above MaximumAnswer fails the row. A value
// that would exceed MaximumAnswers leaves the row Open, and makes the answers Full.
func (a *Answers) Find(row int32, payload []byte) {
	switch start := len(a.text); {
	case len(payload) > MaximumAnswer:
		a.TooLarge(row)
	case start+len(payload) > MaximumAnswers:
		a.full = true
	default:
		a.text = append(a.text, payload...)
		a.rows[row] = answer{int32(start), int32(len(a.text)), Found}
	}
}

// Miss notes that the system has no value for the key of a row.
func (a *Answers) Miss(row int32) { a.rows[row] = answer{outcome: Missing} }

// Fail records why a row can never get an answer. The cause must not show the key.
func (a *Answers) Fail(row int32, cause failure.Failure) {
	a.rows[row] = answer{start: int32(len(a.causes)), outcome: Failed}
	a.causes = append(a.causes, cause)
}

// TooLarge fails a row whose answer has more than MaximumAnswer bytes.
func (a *Answers) TooLarge(row int32) {
	a.Fail(row, &failure.UnfitAnswer{Reason: "is larger than 1 MiB"})
}

// Reopen makes a row Open again. An Asker calls it when an outage casts doubt on an outcome that is already recorded.
func (a *Answers) Reopen(row int32) { a.rows[row] = answer{} }

// Full reports whether an answer has found no room.
func (a *Answers) Full() bool { return a.full }

// Outcome returns the outcome of a row.
func (a *Answers) Outcome(row int32) Outcome { return a.rows[row].outcome }

// Payload returns the answer of a row that is Found. It is valid until Reset.
func (a *Answers) Payload(row int32) []byte { return a.text[a.rows[row].start:a.rows[row].end] }

// Cause returns why a row has Failed.
func (a *Answers) Cause(row int32) failure.Failure { return a.causes[a.rows[row].start] }

// Bytes returns the memory of the answers.
func (a *Answers) Bytes() int64 { return int64(cap(a.text)) }
