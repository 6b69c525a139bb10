package interconnect_test

import (
	"context"
	"crypto/x509"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"nervix/generated/operation"
	"nervix/runtime/interconnect"
	"nervix/tools/test/simulation/simnet"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// text is a record whose encoding is itself, so that tests know its size.
type text string

const undecodable text = "undecodable"

func (t text) Encode() ([]byte, error) { return []byte(t), nil }

func decodeText(encoded []byte) (text, error) {
	if text(encoded) == undecodable {
		return "", errors.New("no text")
	}
	return text(encoded), nil
}

func sized(n int) text { return text(make([]byte, n)) }

func request(name string, quota operation.Quota) *operation.Request[text, text] {
	return &operation.Request[text, text]{
		Operation: operation.Operation{Name: name, Quota: quota, Deadline: 10 * time.Second, Limit: 1 << 20},
		Request:   decodeText, Answer: decodeText,
	}
}

func streamed(name string, quota operation.Quota, limit int) operation.Operation {
	return operation.Operation{Name: name, Quota: quota, Deadline: 3 * time.Second, Progress: 5 * time.Second, Limit: limit}
}

// Every node answers echo at once, slow after two seconds, and hang never, in each quota.
func echo(q operation.Quota) *operation.Request[text, text] {
	return request("echo_"+operation.Quotas[q].Name, q)
}

func slow(q operation.Quota) *operation.Request[text, text] {
	return request("slow_"+operation.Quotas[q].Name, q)
}

func hang(q operation.Quota) *operation.Request[text, text] {
	return request("hang_"+operation.Quotas[q].Name, q)
}

const (
	shared  = operation.QuotaManagement
	quotas  = operation.Quota(len(operation.Quotas))
	latency = time.Millisecond
)

type world struct {
	*testing.T
	*simnet.Network
	ca      *simnet.Authority
	nodes   []*node
	streams []*stream
}

type node struct {
	*interconnect.Hub
	w    *world
	name string
}

func simulate(t *testing.T, test func(*world)) {
	simulateOn(t, 1, simnet.Conditions{Latency: latency}, test)
}

// simulateOn runs a test in a bubble. Afterwards every hub must close and hold nothing.
func simulateOn(t *testing.T, seed uint64, conditions simnet.Conditions, test func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, Network: simnet.NewNetwork(seed, conditions)}
		w.ca = simnet.NewAuthority(t, w.Entropy("ca"))
		defer func() {
			for _, s := range w.streams {
				s.Close()
			}
			for _, n := range w.nodes {
				n.Close()
			}
			elapse(time.Minute)
			for _, n := range w.nodes {
				s := n.Stats()
				clear(s.Incoming.Refused[:])
				clear(s.Outgoing.Refused[:])
				assert.Equal(t, interconnect.Stats{Generation: s.Generation, Peers: s.Peers, Failures: s.Failures}, s, n.name)
			}
		}()
		test(w)
	})
}

func elapse(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// settle gives the network time for fifty round trips.
func settle() { elapse(100 * latency) }

func identity(name string) interconnect.Identity {
	return interconnect.Identity{Cluster: "test", Node: name, Endpoint: name + ":1"}
}

func (w *world) bundle(name string, edits ...func(*x509.Certificate)) interconnect.Bundle {
	certificate, key := w.ca.Issue(identity(name).URI(), name, edits...)
	return interconnect.Bundle{CA: w.ca.PEM, Certificate: certificate, Key: key}
}

func (w *world) credentials(name string, clock func() time.Time, edits ...func(*x509.Certificate)) *interconnect.Credentials {
	credentials, err := interconnect.NewCredentials(identity(name), w.bundle(name, edits...), clock)
	require.NoError(w, err)
	return credentials
}

func (w *world) start(name string, edits ...func(*interconnect.Config)) *node {
	host := w.Host(name)
	listener, err := host.Listen("1")
	require.NoError(w, err)
	config := interconnect.Config{Credentials: w.credentials(name, nil), Listener: listener, Dial: host.Dial, Entropy: w.Entropy(name + time.Now().String())}
	for _, edit := range edits {
		edit(&config)
	}
	hub, err := interconnect.New(config)
	require.NoError(w, err)
	n := &node{hub, w, name}
	for q := range quotas {
		n.handle(echo(q), answerAfter(0))
		n.handle(slow(q), answerAfter(2*time.Second))
		n.handle(hang(q), answerAfter(time.Hour))
	}
	hub.Start()
	w.nodes = append(w.nodes, n)
	return n
}

type responder = func(context.Context, interconnect.Peer, text) (text, error)

func answerAfter(d time.Duration) responder {
	return func(ctx context.Context, _ interconnect.Peer, q text) (text, error) {
		select {
		case <-time.After(d):
			return q, nil
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
}

// pair returns two nodes, of which the first is connected to the second.
func (w *world) pair() (a, b *node) {
	a, b = w.start("a"), w.start("b")
	a.join("b")
	settle()
	return a, b
}

func (n *node) handle(op *operation.Request[text, text], respond responder) {
	require.NoError(n.w, interconnect.HandleCall(n.Hub, op, respond))
}

func (n *node) join(name string) {
	require.NoError(n.w, n.Join(interconnect.Target{Node: name, Endpoint: name + ":1"}))
}

func (n *node) ready(name string) bool {
	_, ready := n.Ready(name)
	return ready
}

// call returns the failure of a request, whose answer must be the request itself.
func (n *node) call(to string, op *operation.Request[text, text], q text) error {
	answer, err := interconnect.Call(n.w.Context(), n.Hub, to, op, q)
	assert.True(n.w, err != nil || answer == q, "the answer belongs to another request")
	return err
}

// burst starts concurrent calls, and returns their results as they come.
func (n *node) burst(count int, to string, op *operation.Request[text, text]) chan error {
	results := make(chan error, count)
	for range count {
		go func() { results <- n.call(to, op, "burst") }()
	}
	return results
}

// requireAll waits for all results of a burst. A want of nil is success.
func (w *world) requireAll(results chan error, want error) {
	w.Helper()
	for range cap(results) {
		require.ErrorIs(w, <-results, want)
	}
}
