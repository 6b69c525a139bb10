package intake

import (
	"bufio"
	"bytes"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUndeclaredLoopbackNamesStandForTheOthers(t *testing.T) {
	table := NewTable(0)
	table.Define("d", []Route{{Hosts: []string{"localhost"}, Path: "/a"}, {Hosts: []string{"127.0.0.2"}, Path: "/b"}})
	for host, found := range map[string]bool{"127.0.0.1:80": true, "[::1]:80": true, "[::]": true, "127.0.0.2": false, "other.test": false} {
		require.Equal(t, found, table.find(host, "/a", false) != nil, host)
		require.Nil(t, table.find(host, "/a", true), host)
	}
}

func TestAnotherDomainTurnsNoSendersAway(t *testing.T) {
	table := NewTable(0)
	table.Define("shop", []Route{{Hosts: []string{"localhost"}, Path: "/in"}})
	table.Define("other", []Route{{Hosts: []string{"127.0.0.1"}, Path: "/elsewhere"}})
	require.NotNil(t, table.find("127.0.0.1:8080", "/in", false))
	require.Equal(t, []string{"/elsewhere", "/in"}, table.current.Load().pathsOf("127.0.0.1", false))
}

func TestDomainThatIsNotUpIsNotCalledStopped(t *testing.T) {
	table, routes := NewTable(0), []Route{{Hosts: []string{"h"}, Path: "/in"}}
	for _, started := range []bool{false, true, false} {
		table.Announce("d", routes, started)
		require.Equal(t, map[bool]error{false: errDomainStopped, true: errDomainNotUp}[started], table.find("h", "/in", false).reason())
	}
}

func TestPathsMatchInEverySpelling(t *testing.T) {
	for declared, sent := range map[string]string{"/ä": "/%c3%a4", "/a b": "/a%20b", "/%C3%A4": "/%c3%A4", "/5%": "/5%25", "/a?b": "/a%3Fb", "/a:b": "/a%3Ab"} {
		table := NewTable(0)
		table.Define("d", []Route{{Hosts: []string{"h"}, Path: "/x" + declared}})
		require.NotNil(t, table.find("h", "/x"+sent, false), declared)
		require.Nil(t, table.find("h", "/x%2F"+sent[1:], false), declared)
	}
}

func TestStoppedDomainAsksToRetry(t *testing.T) {
	s := serve(t, Options{})
	s.table.Define("d", []Route{{Hosts: []string{"in.test"}, Path: "/in"}})
	answer := s.send("POST", "in.test", "/in", "", strings.NewReader("x"))
	require.Equal(t, 503, answer.status)
	require.Equal(t, "1", answer.header.Get("Retry-After"))
	s.table.Define("d", nil)
	require.Equal(t, 404, s.post("", "x"))
}

func TestEarlyAnswerReachesAClientThatWritesFirst(t *testing.T) {
	s := serve(t, Options{})
	s.table.Define("d", []Route{{Hosts: []string{"in.test"}, Path: "/in"}})
	conn, err := net.Dial("tcp", strings.TrimPrefix(s.url, "http://"))
	require.NoError(t, err)
	defer conn.Close()
	request, err := http.NewRequest(http.MethodPost, "http://in.test/in", bytes.NewReader(make([]byte, 8<<20)))
	require.NoError(t, err)
	require.NoError(t, request.Write(conn))
	response, err := http.ReadResponse(bufio.NewReader(conn), request)
	require.NoError(t, err)
	defer response.Body.Close()
	require.Equal(t, 503, response.StatusCode)
}
