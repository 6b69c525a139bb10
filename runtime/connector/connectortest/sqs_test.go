package connectortest

import (
	"strings"
	"sync"
	"testing"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/sqs"
	"nervix/runtime/connector/sqs/sqstest"
)

// moto is started by the first case, and lasts as long as the suite.
var moto sync.Map

func (f fixtures) sqsQueue(t *testing.T) (*sqstest.Service, *servertest.Proxy, *revision.Client) {
	shared, _ := moto.LoadOrStore(f.suite, sync.OnceValue(func() sqstest.Moto { return sqstest.NewMoto(f.suite) }))
	service := shared.(func() sqstest.Moto)().Start(t, "", "q")
	proxy := servertest.NewProxy(t, service.Address)
	return service, proxy, &revision.Client{Name: "c", Settings: []revision.Setting{
		{Key: "endpoint", Value: "http://" + proxy.Address}, {Key: "region", Value: sqstest.Region}, {Key: "access_key_id", Value: "test"}, {Key: "secret_access_key", Value: "test"},
	}}
}

func (f fixtures) SQSSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		service, proxy, client := f.sqsQueue(t)
		return SourcePeer{
			Server: proxy, Keeps: true, LastHeader: true,
			Send: func(list []connector.Message) error {
				service.Put("q", list...)
				return nil
			},
			Open: func(config connector.SourceConfig, instances uint64) (connector.Source, error) {
				config.Client, config.Source = client, &revision.SQSSource{Queue: "q", Instances: instances}
				return sqs.OpenSource(t.Context(), config)
			},
		}
	}
}

func (f fixtures) SQSSink() SinkFixture {
	return func(t *testing.T, mode string) SinkPeer {
		service, proxy, client := f.sqsQueue(t)
		queue := map[string]string{"SINGLE": "", "BATCH": "http://" + service.Address + "/0/"}[mode] + "q" // by its name, or by its URL
		return SinkPeer{
			Server: proxy, LastHeader: true, Refused: messages(strings.Repeat("x", sqstest.Largest+1))[0], Refusal: failure.CodeMessageDeclined,
			Obstruct: func() func() {
				service.Refuse(func(*sqstest.Call, *sqstest.Entry) string { return "KmsDisabled" })
				return func() { service.Refuse(nil) }
			},
			Received: func() (list []connector.Message) {
				for _, entry := range service.Held("q") {
					message := connector.Message{Payload: []byte(entry.MessageBody)}
					for name, attribute := range entry.MessageAttributes {
						message.Headers = append(message.Headers, connector.Header{Name: name, Value: attribute.StringValue})
					}
					list = append(list, message)
				}
				return list
			},
			Misname: func() string {
				queue += "none"
				return "there is no such queue"
			},
			Open: func(config connector.SinkConfig) (connector.Sink, error) {
				config.Client, config.Sink = client, &revision.SQSSink{Queue: queue, Batch: mode == "BATCH"}
				return sqs.OpenSink(t.Context(), config)
			},
		}
	}
}
