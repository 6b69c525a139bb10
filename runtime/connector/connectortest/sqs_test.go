package connectortest

import (
	"strings"
	"testing"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/sqs"
	"nervix/runtime/connector/sqs/sqstest"
)

func sqsQueue(t *testing.T) (*sqstest.Service, *servertest.Proxy, *revision.Client) {
	service := sqstest.Start(t, "", "q")
	proxy := servertest.NewProxy(t, service.Address)
	return service, proxy, &revision.Client{Name: "c", Settings: []revision.Setting{{Key: "endpoint", Value: "http://" + proxy.Address}}}
}

func (fixtures) SQSSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		service, proxy, client := sqsQueue(t)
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

func (fixtures) SQSSink() SinkFixture {
	return func(t *testing.T, mode string) SinkPeer {
		service, proxy, client := sqsQueue(t)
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
