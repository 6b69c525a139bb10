package main

// row is one line of the table: a piece of work, how Nervix does it, and whom it is compared with.
type row struct {
	name, work string
	in, out    way
	repeats    bool // the input repeats one record in ten
	guest      bool // the graph has a WASM processor
	asks       bool // the graph looks the records up in PostgreSQL
	once       bool // the graph writes transactions
	records    int
	perPost    int // records in one HTTP body or Arrow batch
	expect     func(*facts) int
	// each judges one line of results; nil counts lines and checks a sample as filtered records.
	each  func(*sink, []byte)
	graph string
	// format is that of a file that has no JSON lines.
	format string
	// peer is the Benthos configuration, or empty.
	peer   string
	target float64 // times less CPU than the peer
	// beside names the row or the tool that this one is compared with, in place of a peer.
	beside string
}

// way is how records reach a product or leave it.
type way string

const (
	byFile  way = "file"
	byHTTP  way = "HTTP"
	byNATS  way = "NATS"
	byKafka way = "Kafka"
)

var rows = []row{
	{
		name: "w1a", work: "parse JSON, `contains` filter, `upper`, write JSON", in: byFile, out: byFile,
		records: 5_000_000, expect: kept, graph: "files.nspl", peer: "w1a.yaml", target: 10,
	},
	{
		name: "w1c", work: "the same, core NATS", in: byNATS, out: byNATS,
		records: 1_000_000, expect: kept, graph: "nats.nspl", peer: "nats.yaml", target: 10,
	},
	{
		name: "w1d", work: "the same, 4 partitions, at least once", in: byKafka, out: byKafka,
		records: 2_000_000, expect: kept, graph: "kafka.nspl", peer: "kafka.yaml", target: 10,
	},
	{
		name: "kafka-once", work: "the same with EXACTLY ONCE", in: byKafka, out: byKafka, once: true,
		records: 2_000_000, expect: kept, graph: "kafka-once.nspl", beside: "w1d",
	},
	{
		name: "mqtt", work: "as w1a, MQTT 3.1.1 with QoS 0", in: byMQTT, out: byMQTT,
		records: 1_000_000, expect: kept, graph: "mqtt.nspl", peer: "mqtt.yaml", target: 3,
	},
	{
		name: "rabbitmq", work: "as w1a, durable queues, default modes", in: byRabbitMQ, out: byRabbitMQ,
		records: 400_000, expect: kept, graph: "rabbitmq.nspl", peer: "rabbitmq.yaml", target: 2,
	},
	{
		name: "rabbitmq-postgres", work: "the same into a table", in: byRabbitMQ, out: byPostgres,
		records: 400_000, expect: kept, graph: "rabbitmq-postgres.nspl", peer: "rabbitmq-postgres.yaml", target: 2,
	},
	{
		name: "w2", work: "count, sum, average, min, max in windows of 1 s, 1,000 tenants", in: byFile, out: byFile,
		records: 5_000_000, expect: every, each: addWindow, graph: "windows.nspl",
	},
	{
		name: "w3", work: "drop repeated ids within 10 minutes, 1,000 tenants", in: byFile, out: byFile, repeats: true,
		records: 10_000_000, expect: unique, each: countLine, graph: "dedup.nspl", peer: "w3.yaml", target: 8,
	},
	{
		name: "http-out", work: "as w1a, 100 lines a POST, answered when the results are posted, 50 a request", in: byHTTP, out: byHTTP, perPost: 100,
		records: 2_000_000, expect: kept, graph: "http-out.nspl", peer: "http-out.yaml", target: 3,
	},
	{
		name: "http-single", work: "the same, one a request", in: byHTTP, out: byHTTP, perPost: 100,
		records: 200_000, expect: kept, graph: "http-single.nspl", peer: "http-single.yaml", target: 3,
	},
	{
		name: "postgres", work: "as w1a, 100 lines a POST, answered when the rows are committed", in: byHTTP, out: byPostgres, perPost: 100,
		records: 2_000_000, expect: kept, graph: "postgres.nspl", peer: "postgres.yaml", target: 6,
	},
	{
		name: "lookup", work: "as http-out, each result read from PostgreSQL by its id", in: byHTTP, out: byHTTP, perPost: 100, asks: true,
		records: 2_000_000, expect: kept, graph: "lookup.nspl", beside: "postgres",
	},
	{
		name: "capture", work: "as http-large, from the WAL of transactions of 1,000 inserts", in: byPostgres, out: byHTTP,
		records: 2_000_000, expect: kept, graph: "capture.nspl", beside: recvlogical,
	},
	{
		name: "guest", work: "as w1a, in a guest in Go", in: byFile, out: byFile, guest: true,
		records: 5_000_000, expect: kept, graph: "guest.nspl", beside: "w1a",
	},
	{
		name: "guest-branches", work: "the same in 10,000 branches with state, one row a callback", in: byFile, out: byFile, guest: true,
		records: 200_000, expect: kept, graph: "guest-branches.nspl", beside: "w1a",
	},
	{
		name: "arrow", work: "as http-out, from a producer to a consumer", in: byArrow, out: byArrow, perPost: 100,
		records: 2_000_000, expect: kept, graph: "arrow.nspl", beside: "http-out",
	},
	{
		name: "http-large", work: "as http-out, 1,000 lines a POST and 500 a request", in: byHTTP, out: byHTTP, perPost: 1000,
		records: 3_000_000, expect: kept, graph: "http-out.nspl", beside: "http-out",
	},
	{
		name: "arrow-large", work: "the same from a producer to a consumer", in: byArrow, out: byArrow, perPost: 1000,
		records: 3_000_000, expect: kept, graph: "arrow.nspl", beside: "http-large",
	},
	{
		name: "http-bulk", work: "as http-out, 10,000 lines a POST and 5,000 a request", in: byHTTP, out: byHTTP, perPost: 10000,
		records: 3_000_000, expect: kept, graph: "http-out.nspl", beside: "http-out",
	},
	{
		name: "arrow-bulk", work: "the same from a producer to a consumer", in: byArrow, out: byArrow, perPost: 10000,
		records: 3_000_000, expect: kept, graph: "arrow.nspl", beside: "http-bulk",
	},
	{
		name: "totals", work: "count and sum of 1,000 tenants, saved before each answer and emitted each second", in: byHTTP, out: byHTTP, perPost: 1000,
		records: 5_000_000, expect: every, each: addTotal, graph: "totals.nspl", beside: "http-large",
	},
}

func kept(f *facts) int   { return f.kept }
func every(f *facts) int  { return f.records }
func unique(f *facts) int { return f.unique }
