package clickhousetest

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/connector/table/tabletest"
)

const (
	// launcher calls the main function of the library, which serves until the query ends. Go would need cgo for that.
	launcher = `import ctypes, sys
arguments = [argument.encode() for argument in sys.argv[1:]]
ctypes.CDLL(sys.argv[1]).query_stable_v2(len(arguments), (ctypes.c_char_p * len(arguments))(*arguments))`
	serving = "SYSTEM START LISTEN HTTP; SELECT sleep(3) FROM system.numbers SETTINGS max_block_size = 1 FORMAT Null"
	// The user old has the defaults of an earlier version, and narrow may only insert into the table of that name.
	configuration = `<clickhouse><listen_host>127.0.0.1</listen_host><http_port>%s</http_port><users_config>%s</users_config>
<profiles><default/><old><compatibility>25.8</compatibility><min_insert_block_size_rows>1</min_insert_block_size_rows><max_insert_block_size>1</max_insert_block_size></old></profiles>
<users><default><password/></default><%[3]s><password>%[4]s</password></%[3]s><old><password/><profile>old</profile></old>
<narrow><password/><grants><query>GRANT INSERT(k) ON default.narrow</query></grants></narrow></users></clickhouse>`
)

// Server is a running server with the user of package tabletest.
type Server struct{ *tabletest.Database }

// Need skips a test if no server can be had.
func Need(t testing.TB) (directory string) {
	if directory = os.Getenv("CLICKHOUSE"); directory == "" {
		t.Skip("make clickhouse installs ClickHouse and tests against it")
	}
	return directory
}

// Start runs a server until the test ends.
func Start(t testing.TB) *Server {
	library, file := Need(t)+"/node_modules/@chdb/lib-linux-x64-gnu/libchdb.so", t.TempDir()+"/config.xml"
	address, port := servertest.Address(t)
	tabletest.Check(t, os.WriteFile(file, fmt.Appendf(nil, configuration, port, file, tabletest.User, tabletest.Password), 0o600))
	process := servertest.New(t, address, "python3", "-c", launcher, library, "--path", t.TempDir(), "--config-file", file, "--query", serving)
	s := &Server{&tabletest.Database{Server: process, Scheme: "http", Address: address, Crash: process.Kill}}
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	s.Query = func(text string) (rows []string, _ error) {
		answer, err := client.Post(s.URL(address)+"?default_format=TabSeparatedRaw", "text/plain", strings.NewReader(text))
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

// URL is the addr of a client that reaches the server at an address.
func (s *Server) URL(address string) string {
	return strings.TrimSuffix(s.Database.URL(address), tabletest.Name)
}

// Table makes a MergeTree of a new name. more follows its definition.
func (s *Server) Table(t testing.TB, columns, more string) string {
	name := s.NewName()
	s.Must(t, "CREATE TABLE "+name+" ("+columns+") ENGINE = MergeTree ORDER BY tuple() "+more)
	return name
}
