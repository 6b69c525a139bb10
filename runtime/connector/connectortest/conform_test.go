package connectortest

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// fixtures has a method for every source and sink that runs; otherwise this test does not compile.
type fixtures struct{ suite *testing.T }

// Package application has the tests of producers and consumers.
func (fixtures) ClientSource() SourceFixture { return nil }
func (fixtures) ClientSink() SinkFixture     { return nil }

func TestEveryRunningConnectorConforms(t *testing.T) { Conform(t, fixtures{t}) }
