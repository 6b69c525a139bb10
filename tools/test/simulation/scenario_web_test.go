package simulation_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/tools/harness/localcluster"
	"nervix/tools/test/simulation"
)

// postPause is the time between two tries of a post.
const postPause = 20 * time.Millisecond

// web returns a client that keeps no connection, so that no request meets one of an earlier process.
func (c *running) web() *http.Client {
	dial := func(ctx context.Context, _, address string) (net.Conn, error) { return c.Connect(ctx, address) }
	return &http.Client{Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
}

// call makes one request, with lines of JSON and a token if it has them.
func (c *running) call(method, url, token string, body []byte) (localcluster.Answer, error) {
	request, err := http.NewRequestWithContext(c.ctx, method, "http://"+url, bytes.NewReader(body))
	if err != nil {
		return localcluster.Answer{}, err
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	if token != "" {
		request.Header.Set("Authorization", "bearer "+token)
	}
	response, err := c.web().Do(request)
	if err != nil {
		return localcluster.Answer{}, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return localcluster.Answer{Status: response.StatusCode, Body: string(text)}, err
}

// ready fails unless /readyz answers 200.
func (c *running) ready(n *simulation.Node) error {
	answer, err := c.call(http.MethodGet, n.Settings.ObservabilityListen+"/readyz", "", nil)
	if err == nil && answer.Status != http.StatusOK {
		return fmt.Errorf("/readyz of %s answers %v", n.Name, answer)
	}
	return err
}

// offer posts to a node once.
func (c *running) offer(to *simulation.Node, path string, body []byte) (localcluster.Answer, error) {
	return c.call(http.MethodPost, to.Settings.HTTPListen+path, "", body)
}

// posts is offer for an answer that is known.
func (c *running) posts(to *simulation.Node, path, body string, status int) {
	c.t.Helper()
	answer, err := c.offer(to, path, []byte(body))
	c.must(err)
	require.Equal(c.t, status, answer.Status, answer.Body)
}

// sender posts as a program outside of the cluster should.
type sender struct {
	c     *running
	nodes []*simulation.Node
	tries int
}

// post repeats a body until it is answered 200 or 202. Each try goes to the next node. Any other status than 503 is a failure.
func (s *sender) post(path string, body []byte) error {
	for {
		n := s.nodes[s.tries%len(s.nodes)]
		s.tries++
		answer, err := s.c.offer(n, path, body)
		switch {
		case err == nil && (answer.Status == http.StatusOK || answer.Status == http.StatusAccepted):
			return nil
		case err == nil && answer.Status != http.StatusServiceUnavailable, s.c.ctx.Err() != nil:
			return errors.Join(err, fmt.Errorf("%s answered %v", n.Name, answer))
		}
		time.Sleep(postPause)
	}
}

// post gives a row to the domain served, at some nodes or at any.
func (c *running) post(id int, nodes ...*simulation.Node) {
	c.t.Helper()
	if len(nodes) == 0 {
		nodes = c.Nodes
	}
	c.must((&sender{c: c, nodes: nodes}).post("/rows", oneRow(id)))
}
