package state

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/record"
)

// The end of a tombstone deletes the operations and steps of its transaction too (CP-171).
func TestSweptTransactionsLeaveNoRecords(t *testing.T) {
	l := prepared(t)
	l.domain()
	id, _ := l.begin(2, "admin")
	content, digest := chain(3)
	require.NoError(t, l.append(id, 11, record.Step{Number: 1, First: 1, Last: 1, Before: digest, After: digest}, content).Refusal)
	l.ok(&record.Discard{Reversal: record.TransactionReversal{ID: id, Owner: "admin", Operations: 1}})
	kinds := func() (found []byte) {
		require.NoError(t, l.machine.db.Scan(nil, nil, func(key, _ []byte) bool {
			if bytes.Contains(key, []byte(id)) && key[1] != kindExecution {
				found = append(found, key[1])
			}
			return true
		}))
		return found
	}
	require.Subset(t, kinds(), []byte{kindTransaction, kindOperation, kindStep})
	l.at += limits().TombstoneRetention
	l.ok(&record.Sweep{Limit: 100})
	require.Empty(t, kinds())
}
