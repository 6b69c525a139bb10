package kafka

import (
	"hash/crc32"
	"hash/fnv"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

// stickyBytes is how much goes to one partition before records without a key move to another.
const stickyBytes = 64 << 10

// partitioner places records as the librdkafka partitioner of the same name does, so that producers of both kinds
// can share a topic.
type partitioner struct {
	hash   kgo.PartitionerHasher // nil is murmur2, as in the Java client
	hashes func(key []byte) bool // records with other keys are spread
}

var partitioners = map[string]partitioner{
	"random":            {nil, func([]byte) bool { return false }},
	"consistent":        {byCRC32, everyKey},
	"consistent_random": {byCRC32, func(key []byte) bool { return len(key) > 0 }},
	"murmur2":           {nil, everyKey},
	"murmur2_random":    {nil, presentKey},
	"fnv1a":             {kgo.SaramaCompatHasher(fnv1a), everyKey},
	"fnv1a_random":      {kgo.SaramaCompatHasher(fnv1a), presentKey},
}

func everyKey([]byte) bool       { return true }
func presentKey(key []byte) bool { return key != nil }

func byCRC32(key []byte, partitions int) int {
	return int(crc32.ChecksumIEEE(key) % uint32(partitions))
}

func fnv1a(key []byte) uint32 {
	hash := fnv.New32a()
	hash.Write(key)
	return hash.Sum32()
}

func partitioning(value string) ([]kgo.Opt, bool) {
	chosen, known := partitioners[strings.ToLower(value)]
	return opts(kgo.RecordPartitioner(chosen)), known
}

// ForTopic implements kgo.Partitioner.
func (p partitioner) ForTopic(topic string) kgo.TopicPartitioner {
	return &placement{
		TopicBackupPartitioner: kgo.UniformBytesPartitioner(stickyBytes, true, false, nil).ForTopic(topic).(kgo.TopicBackupPartitioner),
		byKey:                  kgo.StickyKeyPartitioner(p.hash).ForTopic(topic),
		hashes:                 p.hashes,
		emptyKey:               kgo.Record{Key: []byte{}},
	}
}

// placement is a partitioner for one topic. The embedded one spreads.
type placement struct {
	kgo.TopicBackupPartitioner
	byKey    kgo.TopicPartitioner
	hashes   func(key []byte) bool
	emptyKey kgo.Record
}

// RequiresConsistency keeps a key in its partition while that has no leader.
func (p *placement) RequiresConsistency(record *kgo.Record) bool { return p.hashes(record.Key) }

// PartitionByBackup returns the partition of a record.
func (p *placement) PartitionByBackup(record *kgo.Record, partitions int, backup kgo.TopicBackupIter) int {
	switch {
	case !p.hashes(record.Key):
		return p.TopicBackupPartitioner.PartitionByBackup(record, partitions, backup)
	case record.Key == nil:
		return p.byKey.Partition(&p.emptyKey, partitions)
	}
	return p.byKey.Partition(record, partitions)
}
