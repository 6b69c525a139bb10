package connector

import (
	"context"

	"nervix/generated/driver"
	"nervix/generated/failure"
)

// SourceOpener checks a configuration and returns a source, which the ingestor then runs. It does not wait for a connection.
type SourceOpener = func(ctx context.Context, config SourceConfig) (Source, error)

// SinkOpener checks a configuration and returns a sink for an emitter. It does not wait for a connection.
type SinkOpener = func(ctx context.Context, config SinkConfig) (Sink, error)

// System has the openers of one kind of external system. Each opener may be nil.
type System struct {
	OpenSource SourceOpener
	OpenSink   SinkOpener
	OpenAsker  AskerOpener
}

// Registry binds the names in spec/connector to connectors. It is filled before use and
// read-only afterwards.
type Registry map[string]System

// NewRegistry returns a registry with the openers of all sources and sinks.
func NewRegistry(openers driver.Set[SourceOpener, SinkOpener]) Registry {
	r := Registry{}
	driver.Each(openers,
		func(source *driver.Source, open SourceOpener) {
			r[source.Name] = System{OpenSource: open, OpenSink: r[source.Name].OpenSink}
		},
		func(sink *driver.Sink, open SinkOpener) {
			r[sink.Name] = System{OpenSource: r[sink.Name].OpenSource, OpenSink: open}
		},
	)
	return r
}

// Source opens a source of the named system. It fails with failure.ConnectorMissing, or with the error of the opener.
func (r Registry) Source(ctx context.Context, system string, config SourceConfig) (Source, error) {
	entry, known := r[system]
	if !known || entry.OpenSource == nil {
		return nil, &failure.ConnectorMissing{Side: "source", System: system}
	}
	return entry.OpenSource(ctx, config)
}

// Sink opens a sink of the named system.
func (r Registry) Sink(ctx context.Context, system string, config SinkConfig) (Sink, error) {
	entry, known := r[system]
	if !known || entry.OpenSink == nil {
		return nil, &failure.ConnectorMissing{Side: "sink", System: system}
	}
	return entry.OpenSink(ctx, config)
}

// WithAskers adds the systems that lookups can ask, by the types of their clients. It returns the registry.
func (r Registry) WithAskers(openers map[string]AskerOpener) Registry {
	for name, open := range openers {
		entry := r[name]
		entry.OpenAsker = open
		r[name] = entry
	}
	return r
}

// Asker opens an Asker for the system of the configured client.
func (r Registry) Asker(config AskerConfig) (Asker, error) {
	open := r[config.Client.System].OpenAsker
	if open == nil {
		return nil, &failure.ConnectorMissing{Side: "lookup", System: config.Client.System}
	}
	return open(config)
}
