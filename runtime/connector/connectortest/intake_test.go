package connectortest

import (
	"bytes"
	"context"
	"errors"
	"net"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/intake"
)

func (fixtures) EndpointSource() SourceFixture {
	return func(t *testing.T, _ string) SourcePeer {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		table, served := intake.NewTable(0), make(chan error, 1)
		go func() { served <- intake.NewServer(table, intake.Options{}).Serve(t.Context(), listener) }()
		t.Cleanup(func() { require.NoError(t, <-served) })
		return SourcePeer{
			Open: func(config connector.SourceConfig, _ uint64) (connector.Source, error) {
				config.Source, config.Endpoint = &revision.EndpointSource{}, &revision.Endpoint{Name: "e", Hosts: []string{"127.0.0.1"}, Path: "/in"}
				return intake.System(table).OpenSource(t.Context(), config)
			},
			Send: func(list []connector.Message) error {
				// The lines of a request share its headers.
				var lines []byte
				for i, message := range list {
					lines = append(append(lines, message.Payload...), '\n')
					if i+1 < len(list) && slices.Equal(message.Headers, list[i+1].Headers) {
						continue
					}
					if err := post(t.Context(), "http://"+listener.Addr().String()+"/in", lines, message.Headers); err != nil {
						return err
					}
					lines = nil
				}
				return nil
			},
		}
	}
}

func post(ctx context.Context, url string, lines []byte, headers []connector.Header) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(lines))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	for _, header := range headers {
		request.Header.Add(header.Name, header.Value)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	switch {
	case response.StatusCode == http.StatusAccepted, response.StatusCode == http.StatusOK:
		return nil
	case response.StatusCode == http.StatusServiceUnavailable && response.Header.Get("Retry-After") != "":
		return ErrRejected
	}
	return errors.New(response.Status)
}
