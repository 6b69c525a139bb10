package connectortest

import (
	"testing"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/mongodb"
	"nervix/runtime/connector/mongodb/mongodbtest"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

func (f fixtures) MongoDBSink() SinkFixture {
	var server *mongodbtest.Server
	return func(t *testing.T, _ string) SinkPeer {
		if mongodbtest.Need(t); server == nil {
			server = mongodbtest.Start(f.suite, "")
		}
		name, proxy := server.NewName(), servertest.NewProxy(t, server.Address)
		create := func() { server.Run(t, `{"create": "`+name+`", "validator": {"payload": {"$ne": "refused"}}}`) }
		create()
		server.Run(t, `{"createIndexes": "`+name+`", "indexes": [{"key": {"words": "text"}, "name": "words", "language_override": "payload", "partialFilterExpression": {"payload": "("}}]}`)
		return SinkPeer{
			Server: proxy, Refused: connector.Message{Payload: []byte("refused")}, Refusal: failure.CodeRowRefused,
			Puzzling: "(",
			Obstruct: func() func() {
				server.Run(t, `{"drop": "`+name+`"}`)
				return create
			},
			Received: func() (list []connector.Message) {
				for _, document := range server.Find(t, name) {
					list = append(list, messages(document.Lookup("payload").StringValue())...)
				}
				return list
			},
			Misname: func() string {
				name = "none"
				return "collection 'none' does not exist"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client = &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "addr", Value: server.URL(proxy.Address)}, {Key: "database", Value: tabletest.Name}}}
				config.Sink = &revision.MongoDBSink{Collection: name, MaxBatch: 16}
				config.Columns = []revision.Field{tabletest.Column("payload", datatype.KindString)}
				sink, err := mongodb.Open(t.Context(), config)
				return asRows{connecting(sink)}, err
			},
		}
	}
}
