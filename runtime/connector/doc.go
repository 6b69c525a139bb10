// Package connector defines what an external system must offer to be a source or a sink, and
// the registry through which the server binds connectors to plans.
//
// A connector moves payloads and reports per-record outcomes. It knows no graph, no Model, no
// acknowledgement structure and no schema: decoding, encoding, retries and error policies belong
// to the nodes. Every system has a package of its own below this one; the engine imports none of
// them, the server registers them.
//
// A client is instantiated where it is used: Instantiate expands the templates of its settings, so
// that no connector knows of resources.
//
// A connector tells the memory budget what its client library holds through Holding, and bounds it.
//
// A source admits records: it passes them to its ingestor in groups. A record is settled once it has succeeded or failed in
// the graph. A hold is a time in which the ingestor admits nothing, and a gap is a run of records that a source will never get.
// When an ingestor is changed, the engine ends its source and opens a successor.
//
// Main types: Source, Sink, ConnectingSink, BatchSink, Asker, Admission, Attempt, Held, Holding, Registry.
//
// # What connectors share
//
//   - Settings reads CONFIG into the struct that generated/clientconfig has for the type of client.
//   - Package remote has the one Address, Dial and HTTPClient, and package clienttls their TLS. Backoff spaces retries.
//   - HostIdentity is the only way to the credentials of the host. Package amazon has the logins of that cloud.
//   - Status reports the connection of a source.
//   - A source that can see its backlog reports it to SourceConfig.Progress, as package watermark describes. Any other source
//     counts as caught up whenever it is connected, so that a join does not wait for its records.
//   - Notices takes the gaps that a source learns of, and warnings about a connection that works.
//   - Sessions remembers what a source has left at its system, so that a change can end it.
//   - GroupBounds, AdmitSuspended and Settle serve a source whose system keeps the records.
//   - InFlight lets such a source read on while records wait for a commit, and hurries the commit when no more can be admitted.
//   - Holdback applies ON QUIESCE for a source whose system keeps no records, and Backlog passes unadmitted records to a successor.
//   - Package pushed is the whole source of a system that pushes messages, but for its protocol.
//   - Window bounds the unconfirmed records of a sink, and Chunk those of one request.
//   - Message.Topic is where a row goes, and Strays tells when a missing or forbidden topic is the fault of the row.
//   - Identity lets a system know the repetition of a record.
//
// # Whose fault it is
//
// A failure is that of the record, of the size of the batch, or of the destination, or it is unknown. Only the first is a
// RecordError. A full queue, a missing column and a quota are never the record's: an outage would drain the source
// into the error policy. No list of codes is complete, so an unknown answer is repeated until it is shown to be the
// record's; package table shows how.
//
// # Adding a connector
//
//  1. Add its rule to spec/nspl, its entry to spec/connector, and a variant of one name to Source or Sink in both
//     spec/model and spec/revision. Give the settings of its client their kinds in spec/connector/client.yaml.
//     A source must state the facts that spec/connector/source.yaml explains, such as owns_offsets. Replicas, backups,
//     REWIND and warnings follow from them. Run "make generate", which names each fact that is missing.
//  2. Write a package below this one with a SourceOpener, or a SinkOpener of a ConnectingSink. A sink with VALUES gets a
//     Row in each message; it implements table.Database and leaves the rest to table.NewSink. One with COMMIT EACH gets a Part.
//  3. Add the methods that the compiler asks for: building and rendering the clause in package grammar, the lowering in
//     controlplane/planner/connector.go, the opener and the Check in cmd/connectors, and the fixture in the tests of package
//     connectortest. A source also names the place that it reads, in runtime/node/ingest.
//  4. For a source, run "go test ./tools/gate/specuse", and add the source to each switch that the test names.
//  5. Pass the conformance suite: go test ./runtime/connector/connectortest. It runs every mode and every form of
//     ON QUIESCE that the spec declares. The connector's own tests cover only what is particular to its system.
package connector
