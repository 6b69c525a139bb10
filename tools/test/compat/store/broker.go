package store

import (
	"context"
	"errors"
	"fmt"
	"net"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
)

const (
	// brokerAddress and brokerPort stand in the stored client.
	brokerAddress = "127.0.0.1:27399"
	brokerPort    = 27399
	// brokerPatience bounds the wait for another check to end.
	brokerPatience = 2 * time.Minute
)

// openBroker starts the Kafka stand-in with the topics of the store.
func openBroker(ctx context.Context, topics string) (*kfake.Cluster, error) {
	listener, err := listen(ctx)
	if err != nil {
		return nil, err
	}
	given := func(string, string) (net.Listener, error) { return listener, nil }
	return kfake.NewCluster(kfake.NumBrokers(1), kfake.Ports(brokerPort), kfake.ListenFn(given), kfake.DataDir(topics))
}

// listen takes the broker's address as soon as it is free.
func listen(ctx context.Context) (net.Listener, error) {
	ctx, cancel := context.WithTimeout(ctx, brokerPatience)
	defer cancel()
	for {
		listener, err := net.Listen("tcp", brokerAddress)
		if err == nil || !errors.Is(err, syscall.EADDRINUSE) {
			return listener, err
		}
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("the stored domain reads from a Kafka broker at %s, where another program listens: end it and try again",
				brokerAddress)
		case <-time.After(glance):
		}
	}
}
