package hashmap

import (
	"time"

	"nervix/generated/failure"
	"nervix/runtime/codec"
	"nervix/runtime/columnar"
)

const (
	// maximumRecord bounds the bytes of one record of a file.
	maximumRecord = 16 << 20
	// trialRows is how many decoded records a trial holds at a time.
	trialRows = 16
	// entryBytes is about what the index needs for a record.
	entryBytes = 24
)

// Limits bound what loading a table may cost.
type Limits struct {
	// Bytes bounds the file, and its decoded records.
	Bytes int64
	// Time bounds the decoding.
	Time time.Duration
}

// trial is a decoder that weighs records and drops them. It skips everything behind the first failure.
type trial struct {
	codec.Decoder
	limits Limits
	file   string
	began  time.Time
	bytes  int64
	failed bool
}

// sequenceTrial is the trial of a codec.Sequencer.
type sequenceTrial struct {
	*trial
	inner codec.Sequencer
}

// trial returns a decoder that fails with failure.ContentTooCostly where another one would exceed the limits.
func (l Limits) trial(of codec.Decoder, file string) codec.Decoder {
	t := &trial{Decoder: of.Another(), limits: l, file: file, began: time.Now()}
	if inner, is := t.Decoder.(codec.Sequencer); is {
		return sequenceTrial{t, inner}
	}
	return t
}

func (t *trial) AppendLines(body []byte, onError func(record int, err error)) int {
	return codec.Lines(t, body, onError)
}

func (t *trial) Append(line []byte) (err error) {
	if t.failed {
		return nil
	}
	if len(line) > maximumRecord {
		err = t.exceeded(maximumRecord, "bytes in a record")
	} else if err = t.Decoder.Append(line); err == nil {
		err = t.weigh()
	}
	t.failed = err != nil
	return err
}

func (t sequenceTrial) AppendFirst(sequence []byte) (int, error) {
	size, err := t.inner.AppendFirst(sequence[:min(len(sequence), maximumRecord)])
	if err != nil {
		return 0, err
	}
	return size, t.weigh()
}

// weigh counts the first record alone, because a wide schema makes every record large.
func (t *trial) weigh() error {
	if t.bytes > 0 && t.Rows() < trialRows {
		return nil
	}
	columns, rows := t.Finish()
	switch t.bytes += int64(columnar.Bytes(columns)) + int64(rows)*entryBytes; {
	case t.bytes > t.limits.Bytes:
		return t.exceeded(t.limits.Bytes, "decoded bytes")
	case time.Since(t.began) > t.limits.Time:
		return t.exceeded(int64(t.limits.Time.Seconds()), "seconds of decoding")
	}
	return nil
}

func (t *trial) exceeded(limit int64, unit string) error {
	return &failure.ContentTooCostly{File: t.file, Limit: uint64(limit), Unit: unit}
}
