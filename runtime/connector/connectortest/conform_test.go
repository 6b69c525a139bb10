package connectortest

import (
	"testing"

	"go.uber.org/goleak"

	"nervix/runtime/connector"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// fixtures has a method for every source and sink that runs; otherwise this test does not compile.
type fixtures struct{ suite *testing.T }

// Package application has the tests of producers and consumers.
func (fixtures) ClientSource() SourceFixture { return nil }
func (fixtures) ClientSink() SinkFixture     { return nil }

// Package lake has those of files, whose records no sender sends one by one.
func (fixtures) FileSource() SourceFixture { return nil }

// connecting lets the wrapper of a fixture keep Connect. It is nil for a sink that did not open.
func connecting(sink connector.Sink) connector.ConnectingSink {
	whole, _ := sink.(connector.ConnectingSink)
	return whole
}

func TestEveryRunningConnectorConforms(t *testing.T) { Conform(t, fixtures{t}) }
