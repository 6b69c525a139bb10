package connector

import (
	"errors"
	"fmt"
	"strings"
	"testing"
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
}
