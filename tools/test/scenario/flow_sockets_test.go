package scenario

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/rogpeppe/go-internal/testscript"

	"nervix/runtime/connector/zeromq/zeromqtest"
)

// scriptTest lets a socket end with its script.
type scriptTest struct {
	testing.TB
	ts *testscript.TestScript
}

func (s scriptTest) Helper()                           {}
func (s scriptTest) Name() string                      { return s.ts.Name() }
func (s scriptTest) Cleanup(end func())                { s.ts.Defer(end) }
func (s scriptTest) Errorf(format string, args ...any) { s.ts.Fatalf(format, args...) }
func (s scriptTest) Fatalf(format string, args ...any) { s.ts.Fatalf(format, args...) }

func zeromqCommand(ts *testscript.TestScript, neg bool, args []string) error {
	if neg || len(args) < 2 {
		return errors.New("usage: zeromq PUSH|PULL|stop|restart|send|received NAME …")
	}
	verb, name := args[0], brokerName{stageOf(ts), args[1]}
	if verb == "PUSH" || verb == "PULL" {
		s := zeromqtest.Bind(scriptTest{ts: ts}, verb)
		brokers.Store(name, s)
		ts.Setenv(strings.ToUpper(args[1])+"_ZEROMQ", "tcp://"+s.Address)
		return nil
	}
	found, _ := brokers.Load(name)
	s, known := found.(*zeromqtest.Socket)
	switch {
	case !known:
		return fmt.Errorf("there is no ZeroMQ socket %s", args[1])
	case verb == "stop":
		s.Stop()
	case verb == "restart":
		s.Start()
	case verb == "send" && len(args) == 3:
		return s.Send(lines(ts.ReadFile(args[2]))...)
	case verb == "received" && len(args) == 3:
		if got := s.Recorded(); strings.Join(got, "\n") != strings.TrimSpace(ts.ReadFile(args[2])) {
			return fmt.Errorf("the socket has received %q", got)
		}
	default:
		return fmt.Errorf("zeromq %s is unknown or misses arguments", verb)
	}
	return nil
}

func sendFrames(ts *testscript.TestScript, neg bool, args []string) error {
	if neg || len(args) != 3 {
		return errors.New("usage: frames HOST URL FILE")
	}
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	conn, _, err := websocket.Dial(ctx, args[1], &websocket.DialOptions{Host: args[0]})
	if err != nil {
		return err
	}
	for _, line := range lines(ts.ReadFile(args[2])) {
		err = errors.Join(err, conn.Write(ctx, websocket.MessageText, []byte(line)))
	}
	return errors.Join(err, conn.Close(websocket.StatusNormalClosure, ""))
}
