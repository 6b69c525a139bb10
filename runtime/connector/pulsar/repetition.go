package pulsar

import (
	"hash/crc32"

	"github.com/apache/pulsar-client-go/pulsar"
)

// loan is a message that is not acknowledged.
type loan struct {
	id   pulsar.MessageID
	mark mark
}

// mark is equal for two deliveries of a message. The id is not enough: a broker that has lost its store uses it again,
// and a topic that is not persistent has one for all.
type mark struct {
	ledger, entry, published int64
	partition, index         int32
	checksum                 uint32
}

func loanOf(arrival pulsar.Message) loan {
	id := arrival.ID()
	return loan{id, mark{id.LedgerID(), id.EntryID(), arrival.PublishTime().UnixMilli(), id.PartitionIdx(), id.BatchIdx(), crc32.ChecksumIEEE(arrival.Payload())}}
}

// repetitions are the messages that were open when a connection began. The broker delivers them again.
type repetitions map[mark]*repetition

type repetition struct {
	// id is that of the latest delivery. The library ends a batch only when it has all ids of one delivery.
	id      pulsar.MessageID
	settled bool
}

func repetitionsOf(open []loan) repetitions {
	all := make(repetitions, len(open))
	for _, lent := range open {
		all[lent.mark] = &repetition{id: lent.id}
	}
	return all
}

// settle returns the ids that acknowledge some loans.
func (r repetitions) settle(done []loan) []pulsar.MessageID {
	ids := make([]pulsar.MessageID, len(done))
	for i, lent := range done {
		ids[i] = lent.id
		if again := r[lent.mark]; again != nil {
			ids[i], again.settled = again.id, true
		}
	}
	return ids
}
