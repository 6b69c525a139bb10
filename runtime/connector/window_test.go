package connector

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestWindowBoundsAndSettlesRecords(t *testing.T) {
	refused, lost := &RecordError{Cause: errors.New("too large")}, errors.New("lost")
	answers := []error{nil, refused, lost, nil, nil, nil}
	want := []error{nil, refused, lost, nil, lost, lost} // record 3 was in flight when the connection failed
	w := Window{Size: 2, Timeout: time.Minute}

	var calls []string
	outcomes := make([]error, len(answers))
	w.Futures(outcomes,
		func(record int) error { calls = append(calls, fmt.Sprint("send", record)); return nil },
		func(record int) error { calls = append(calls, fmt.Sprint("await", record)); return answers[record] },
	)
	require.Equal(t, strings.Fields("send0 send1 await0 send2 await1 send3 await2 await3"), calls)
	require.Equal(t, want, outcomes)

	synctest.Test(t, func(t *testing.T) {
		clear(outcomes)
		var sent []time.Duration
		start := time.Now()
		w.Callbacks(t.Context(), outcomes, func(record int, settle func(int, error)) {
			sent = append(sent, time.Since(start))
			time.AfterFunc(time.Duration(record+1)*time.Second, func() { settle(record, answers[record]) })
		}, func() error { return errors.New("gave up") })
		require.Equal(t, []time.Duration{0, 0, time.Second, 2 * time.Second}, sent)
		require.Equal(t, want, outcomes)
	})
}

func TestWindowIgnoresConfirmationsAfterItGaveUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		silence, outcomes := errors.New("silence"), make([]error, 3)
		var late func(int, error)
		Window{Size: 1, Timeout: time.Second}.Callbacks(t.Context(), outcomes, func(record int, settle func(int, error)) {
			if late = settle; record == 0 {
				settle(record, nil)
			}
		}, func() error { return silence })
		late(1, nil)
		require.Equal(t, []error{nil, silence, silence}, outcomes)
	})
}
