package clickhousetest

import (
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

// Server is a running engine with the user of package tabletest.
type Server struct {
	*tabletest.Database
	// Secure is the address of HTTPS, if there are certificates.
	Secure string
}

// Need skips a test if no engine can be had.
func Need(t testing.TB) (directory string) {
	if directory = os.Getenv("CLICKHOUSE"); directory == "" {
		t.Skip("make clickhouse installs the engine of ClickHouse and tests against it")
	}
	return directory
}

// Start runs a server until the test ends. It presents the certificate of a directory with tls.crt and tls.key.
func Start(t testing.TB, certificates string) *Server {
	directory := Need(t)
	address, _ := servertest.Address(t)
	secure, _ := servertest.Address(t)
	process := servertest.New(t, address, directory+"/engine", "-library", directory+"/node_modules/@chdb/lib-linux-x64-gnu/libchdb.so",
		"-data", t.TempDir(), "-address", address, "-secure", secure, "-certificates", certificates, "-login", tabletest.User+":"+tabletest.Password)
	s := &Server{&tabletest.Database{Server: process, Scheme: "http", Address: address, Crash: process.Kill}, secure}
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	s.Query = func(text string) (rows []string, _ error) {
		answer, err := client.Post(s.URL(address), "text/plain", strings.NewReader(text))
		if err != nil {
			return nil, err
		}
		defer answer.Body.Close()
		body, err := io.ReadAll(answer.Body)
		if err == nil && answer.StatusCode != http.StatusOK {
			err = errors.New(string(body))
		}
		for row := range strings.Lines(string(body)) {
			rows = append(rows, strings.ReplaceAll(strings.TrimSuffix(row, "\n"), "\t", "|"))
		}
		return rows, err
	}
	s.Start()
	return s
}

// Table makes a MergeTree of a new name. more follows its definition.
func (s *Server) Table(t testing.TB, columns, more string) string {
	name := s.NewName()
	s.Must(t, "CREATE TABLE "+name+" ("+columns+") ENGINE = MergeTree ORDER BY tuple() "+more)
	return name
}
