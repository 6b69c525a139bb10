package localcluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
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
	Body   string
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
	return Answer{response.StatusCode, string(text)}, err
}

// Sender posts as a program outside of the cluster should. One goroutine at a time may use it.
type Sender struct {
	Nodes []*Node
	// Repeated counts the tries that failed.
	Repeated int
	at       int
}

// Post repeats a body until it is answered 200 or 202, and returns the node that did so. Each try goes to the next
// node. Any other status than 503 is a failure.
func (s *Sender) Post(ctx context.Context, path string, body []byte) (*Node, error) {
	for {
		n := s.Nodes[s.at%len(s.Nodes)]
		s.at++
		answer, err := n.Post(ctx, path, body)
		if err == nil && (answer.Status == http.StatusOK || answer.Status == http.StatusAccepted) {
			return n, nil
		}
		if err == nil {
			err = fmt.Errorf("%s answered %d: %s", n.Name, answer.Status, answer.Body)
			if answer.Status != http.StatusServiceUnavailable {
				return nil, err
			}
		}
		s.Repeated++
		select {
		case <-ctx.Done():
			return nil, errors.Join(ctx.Err(), err)
		case <-time.After(postPause):
		}
	}
}
