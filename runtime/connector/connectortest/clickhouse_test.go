package connectortest

import (
	"testing"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/clickhouse"
	"nervix/runtime/connector/clickhouse/clickhousetest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

func (f fixtures) ClickhouseSink() SinkFixture {
	var server *clickhousetest.Server
	return func(t *testing.T, _ string) SinkPeer {
		if clickhousetest.Need(t); server == nil {
			server = clickhousetest.Start(f.suite)
		}
		name := server.Table(t, "payload String, read MATERIALIZED formatQuery(if(payload = '(', payload, 'SELECT 1')), CONSTRAINT taken CHECK payload != 'refused'", "")
		proxy := servertest.NewProxy(t, server.Address)
		server.Must(t, "SYSTEM STOP MERGES "+name)
		return SinkPeer{
			Server: proxy, Refused: connector.Message{Payload: []byte("refused")}, Refusal: failure.CodeRowRefused,
			Puzzling: "(",
			Obstruct: func() func() {
				server.Must(t, "ALTER TABLE "+name+" MODIFY SETTING parts_to_throw_insert = 1")
				return func() { server.Must(t, "ALTER TABLE "+name+" RESET SETTING parts_to_throw_insert") }
			},
			Received: func() []connector.Message {
				return messages(server.Must(t, "SELECT payload FROM "+name+" ORDER BY _block_number, _part_offset")...)
			},
			Misname: func() string {
				name = "none"
				return "UNKNOWN_TABLE"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client = &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: server.URL(proxy.Address)}}}
				config.Sink, config.Columns = &revision.ClickhouseSink{Table: name, MaxBatch: 16}, []revision.Field{tabletest.Column("payload", datatype.KindString)}
				sink, err := clickhouse.Open(t.Context(), config)
				return asRows{connecting(sink)}, err
			},
		}
	}
}
