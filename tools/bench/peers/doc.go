// Command peers feeds the same records to Nervix and to the stream processors that users would pick
// instead, waits until every expected result is out, checks results, and compares CPU time.
//
//	make bench               # everything, about 80 minutes, a third of them for Flink
//	make bench SCALE=20      # a twentieth of the records
//	make bench BASE=COMMIT   # the working tree against a commit
//	peers -bin DIR [-scale N] [-runs N] [-only REGEXP] [-noise PERCENT] [-sales N]
//
// One record is {"id":int,"value":"80 to 120 characters","tenant":"t0 to t999","amount":float,
// "ts":"RFC 3339"}, 190 bytes with its newline; half of the values contain an x. The rows of the
// table are in rows.go.
//
// # How it measures
//
//   - The figure is CPU seconds (user and system) of the product's own process for a million input
//     records. Brokers and the load generator are processes of their own. Seconds of CPU are far
//     steadier than records per second on a machine that others use as well.
//   - Peer and product take turns within one row, so that the ratio compares neighbours in time. A
//     figure is the median of all runs. The share of the machine that nobody in the benchmark used is
//     printed, and a run that was disturbed more than -noise percent is made again once.
//   - Counting starts with the process between files, or with the START of a server, and with the first record sent
//     for HTTP and NATS. For Kafka and RabbitMQ it starts with the first result, because joining is no part of the
//     rate. It ends with the last result.
//   - Every result is counted; lost ones are in the table. A sample of the records is checked, and
//     the sums of windows must add up to those of the input.
//   - NATS has no backlog: the sender keeps 20,000 records in flight at most, judged by the results.
//   - Peak memory is the kernel's high-water mark. Programs are read anew from the disk before, so that
//     pages that the linker left in memory do not count.
//   - Everything listens on loopback. What was started is ended by its process id, also when the
//     benchmark ends early.
//
// # An idle server
//
// The row idle (idle.go) starts a server with a new store, and reads its resident memory 10 s after it listens. Most of
// the peak are pages of the program, which the server unmaps once it is ready. They stay in the cache of the system.
//
// # Between files
//
// The rows f1 and f2 (files.go) compare nervix-cli run with DuckDB, Miller and jq on one file of a million records.
// The rows whose names begin with csv and pq give it and DuckDB the same records as CSV and as Parquet. Both have one thread,
// and run is measured again with one for each core.
// Each is a whole process, and the first result of each is checked record by record. The command fails when a
// result is wrong or run takes 150 MB (220 with Parquet). make bench installs the three from conda-forge if it finds micromamba.
//
// The rows whose names begin with read (reading.go) give the work of f1 to run and to a server with FROM FILES, from JSON lines,
// CSV and Parquet. Both write JSON lines.
//
// # Beside Flink
//
// The rows flink/JOB/run and flink/JOB/server (flink_jobs.go) give the same files of JSON lines to Nervix and to Flink SQL
// in streaming mode. The command fails unless all give the same results. Each program reads two sizes, and the figure is the
// difference, which leaves out Flink's start and most of its compiling.
//
//   - run has one thread. Neither it nor its Flink saves any state.
//   - A server reads FROM FILES with the default mode, and keeps its store on the disk of TMPDIR. Its Flink writes a checkpoint to that disk each second.
//   - Flink has one slot, its state on the heap, reuse of objects, the serial collector with a young generation of 512 MB, and
//     mini-batches of a second for the totals. flink.go has the settings. With RocksDB and incremental checkpoints, the job
//     latest, whose state is the largest, took more than twice the CPU time.
//
// The last two columns compare the sizes. A server's buffers are not full after the smaller one, so its memory differs by up to
// 1.9 times without any growth of state. -alone -sales 25000000 compares two sizes that fill most of them, and needs 10 GB.
//
// # Nexmark
//
// The rows nexmark/q00 and so on (nexmark.go) give the same files of events to nervix-cli run and to DuckDB. The command
// fails unless both give the same rows, so -alone leaves them out. make duckdb also runs the queries 15 to 17 on a server,
// with EMIT EACH (nexmark_test.go).
//
// # Into Parquet
//
// The row parquet (parquet.go) posts the records to a server that writes objects into a folder, and gives DuckDB the same
// records as a file. Every row of both is checked. The row kafka-parquet reads the records from a topic with the default mode.
// It counts from the START, so its rate includes joining the group and the wait for the last commit.
//
// # A model
//
// The row trees (trees.go) gives one batch of 1,000 rows again and again to an XGBoost model of 100 trees, in this process
// and in ONNX Runtime on one thread. Neither side decodes records. The command fails when the results differ, or
// when Nervix takes more CPU time.
//
// # Programs
//
// The rows whose names begin with arrow (arrow.go) send and take batches with the Go library. Each stands beside a row
// of JSON lines over HTTP with as many records in a post.
//
// # Under a console
//
// With -console (console.go) the rows from HTTP to HTTP run in pairs as against a commit: alone, and with a session that
// asks what the web console asks.
//
// # Against a commit
//
// With -base no peer runs. The commit is built below the folder of the programs, and each row runs in
// nine pairs (-pairs) of the two builds, which take turns in going first. The figure is the median of the
// pairs' ratios of CPU time, today over base. When the middle half of the ratios spreads more than 3 %
// to either side, the row runs as many pairs again; all of them count, and the table says so. The
// rows that read a file are left out for a commit without FROM FILES. The command fails when a median is above 1.03 or a result is lost.
//
// # Peers
//
// Benthos core (MIT) is built from this module, with the fastest of a dozen configurations that were
// tried for the rows from files and HTTP. Every figure of a peer is from the same run.
//
// Nervix runs as nervix-server, set up with nervix-cli, and writes a folder of files where a peer appends to one.
// The graphs leave modes and windows of acknowledgements to the defaults, but for MQTT and the rows of programs. A NATS sink has no default.
//
// # The other systems
//
//   - HTTP: both sides send one request at a time over a kept connection without TLS. A post is answered when its
//     results are delivered.
//   - PostgreSQL 15 has its default settings and its files in memory. Both sides write batches of about 1,000 rows over
//     one connection without TLS, and wait at most 10 ms for a batch. The output for Benthos copies in binary form. The
//     database itself spent 5.7 s for a million records from Nervix, and 3.0 s for those from Benthos.
//   - Kafka and NATS: Benthos uses franz-go and nats.go, with batches of at most 1,000 and 500. Other sizes were not
//     tried. The topic of Kafka has 4 partitions, and nothing is compressed. With TLS, which is not measured, Nervix leaves the
//     messages of NATS to the client library, which is slower.
//   - MQTT: Mosquitto 2.0.11, MQTT 3.1.1, QoS 0, one connection each way and groups of at most 5 ms. Benthos uses
//     Eclipse Paho 1.5.2. Sender and broker limit the rate to 26,000 records a second.
//   - RabbitMQ 4.2: durable queues, persistent messages and confirmations, and one consumer with a prefetch of 2,048 on both
//     sides. The broker limits the rate.
//
// The rows for MQTT and PostgreSQL run only where mosquitto, initdb and postgres are installed, and those for RabbitMQ
// only with micromamba.
//
// # Reading the figures
//
//   - The guest searches and converts eight bytes at a time, into one buffer. Byte by byte it takes about 3 times the
//     time of NSPL, and bytes.ToUpper is slower still.
//   - For totals from Parquet, starting run and drawing its graph cost most of what DuckDB needs in all. Grouping on the
//     dictionary would save about a fifth.
//   - An Arrow batch takes five frames and carries its schema, which outweighs the parsing of a hundred records.
package main
