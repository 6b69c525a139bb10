package trio

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"
)

const (
	// postPatience bounds one request, its wait for acknowledgements included.
	postPatience = 30 * time.Second
	// postPause is the time between two tries. It is below Retry-After, so that a failover can be timed.
	postPause = 20 * time.Millisecond
)

// Answer is what a node said to a post.
type Answer struct {
	Status int
	// Leader and RetryAfter are the headers Nervix-Leader and Retry-After.
	Leader, RetryAfter, Body string
}

// Post sends lines of JSON to this node, once.
func (n *Node) Post(ctx context.Context, path string, body []byte) (Answer, error) {
	ctx, cancel := context.WithTimeout(ctx, postPatience)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+n.HTTP+path, bytes.NewReader(body))
	if err != nil {
		return Answer{}, err
	}
	request.Header.Set("Content-Type", "application/x-ndjson")
	response, err := web.Do(request)
	if err != nil {
		return Answer{}, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(io.LimitReader(response.Body, longestLog))
	return Answer{response.StatusCode, response.Header.Get("Nervix-Leader"), response.Header.Get("Retry-After"), string(text)}, err
}

// Sender posts as a program outside of the cluster should. One goroutine at a time may use it.
type Sender struct {
	Nodes []*Node
	// Repeated counts the tries that did not end with 200.
	Repeated int
	at       int
}

// Post repeats a body until it is answered 200, and returns the node that did so. After a 503 it goes to
// the leader that the answer names, and otherwise to the next node. Any other status is a failure.
func (s *Sender) Post(ctx context.Context, path string, body []byte) (*Node, error) {
	for {
		n := s.Nodes[s.at]
		answer, err := n.Post(ctx, path, body)
		if err == nil && answer.Status == http.StatusOK {
			return n, nil
		}
		if err == nil {
			err = fmt.Errorf("%s answered %d: %s", n.Name, answer.Status, answer.Body)
			if answer.Status != http.StatusServiceUnavailable {
				return nil, err
			}
		}
		s.Repeated++
		s.at = (s.at + 1) % len(s.Nodes)
		if named := slices.IndexFunc(s.Nodes, func(n *Node) bool { return "http://"+n.HTTP == answer.Leader }); named >= 0 {
			s.at = named
		}
		select {
		case <-ctx.Done():
			return nil, errors.Join(ctx.Err(), err)
		case <-time.After(postPause):
		}
	}
}
