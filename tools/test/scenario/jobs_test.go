package scenario

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"nervix/runtime/connector/mqtt/mqtttest"
	"nervix/runtime/connector/postgres/postgrestest"
	"nervix/runtime/connector/table/tabletest"
)

// TestJobs runs ordinary jobs under run, test and apply. Their scripts have these commands beside fill and sql:
//
//	plant                 start PostgreSQL and Mosquitto for one script, and export $DATABASE and $BROKER
//	publish TOPIC FILE    send each line of the file to that broker
//	receiver FILE         export $RECEIVER, an HTTP server that adds the path and the body of each request to the file
func TestJobs(t *testing.T) {
	var broker *mqtttest.Broker
	var database *tabletest.Database
	scenarios(t, "jobs", map[string]action{
		"fill": fill,
		"plant": func(ts *testscript.TestScript, _ bool, _ []string) error {
			broker, database = mqtttest.New(t), postgrestest.Start(t)
			ts.Setenv("BROKER", broker.URL())
			ts.Setenv("DATABASE", database.URL(database.Address))
			return nil
		},
		"sql": func(ts *testscript.TestScript, negated bool, args []string) error {
			return dialect{}.actions(database)["sql"](ts, negated, args)
		},
		"publish": func(ts *testscript.TestScript, _ bool, args []string) error {
			return broker.Send(args[0], strings.Fields(ts.ReadFile(args[1]))...)
		},
		"receiver": receiver,
	})
}

func receiver(ts *testscript.TestScript, _ bool, args []string) error {
	file, err := os.OpenFile(ts.MkAbs(args[0]), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, unread := io.ReadAll(r.Body)
		if _, unwritten := file.WriteString(r.URL.Path + " " + string(body) + "\n"); errors.Join(unread, unwritten) != nil {
			w.WriteHeader(http.StatusInternalServerError)
		}
	}))
	ts.Defer(func() { server.Close(); _ = file.Close() })
	ts.Setenv("RECEIVER", server.URL)
	return nil
}
