package sqstest

import (
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"nervix/runtime/connector/servertest"
)

// Region is that of moto's queues. It finds the service and the region in the signature, so a client needs keys.
const Region = "eu-west-1"

// Moto is the address of one that runs; empty without one.
type Moto string

// NewMoto starts the program that the variable MOTO names, if any. It takes seconds, so the cases of a test share one.
func NewMoto(t testing.TB) Moto {
	if os.Getenv("MOTO") == "" {
		return ""
	}
	address, port := servertest.Address(t)
	server := servertest.New(t, address, os.Getenv("MOTO"), "-H", "127.0.0.1", "-p", port)
	server.Prepare = func(command *exec.Cmd) {
		command.Env = []string{
			"HOME=" + t.TempDir(), "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test", "AWS_DEFAULT_REGION=" + Region,
			"AWS_ENDPOINT_URL=http://" + address, "AWS_EC2_METADATA_DISABLED=true",
		}
	}
	server.Start()
	return Moto(address)
}

// Start is the function Start, with the queues in a new account of moto if that runs.
func (m Moto) Start(t testing.TB, certificates string, queues ...string) *Service {
	s := Start(t, certificates, queues...)
	if m == "" {
		return s
	}
	s.moto = &account{t: t, url: "http://" + string(m), id: strconv.Itoa(1e11 + rand.IntN(9e11)), taken: map[string][]Entry{}}
	for _, name := range queues {
		attributes := object{"MaximumMessageSize": strconv.Itoa(Largest)}
		if strings.HasSuffix(name, ".fifo") {
			attributes["FifoQueue"] = "true"
		}
		s.moto.ask("CreateQueue", name, object{"QueueName": name, "Attributes": attributes})
	}
	return s
}

type account struct {
	t       testing.TB
	url, id string
	taken   map[string][]Entry // belongs to the goroutine that calls Held
}

func (a *account) post(header http.Header, body []byte) (*http.Response, error) {
	request, _ := http.NewRequest(http.MethodPost, a.url, bytes.NewReader(body)) // the URL is sound
	request.Header = header.Clone()
	request.Header.Set("X-Moto-Account-Id", a.id)
	return (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
}

func (a *account) forward(w http.ResponseWriter, r *http.Request, body []byte) {
	if answer, err := a.post(r.Header, body); assert.NoError(a.t, err) {
		defer answer.Body.Close()
		maps.Copy(w.Header(), answer.Header)
		w.WriteHeader(answer.StatusCode)
		_, _ = io.Copy(w, answer.Body) // the client may be gone
	}
}

// received is a message as a receive gives it.
type received struct {
	Entry
	Body       string
	Attributes struct{ MessageGroupID string }
}

// ask makes a call of the test itself. Any goroutine may call it.
func (a *account) ask(operation, queue string, input object) (output struct{ Messages []received }) {
	input["QueueUrl"] = a.url + "/" + a.id + "/" + queue
	body, _ := json.Marshal(input) // it has only texts and numbers
	answer, err := a.post(http.Header{
		"X-Amz-Target": {"AmazonSQS." + operation}, "Content-Type": {"application/x-amz-json-1.0"},
		"Authorization": {"AWS4-HMAC-SHA256 Credential=test/20260101/" + Region + "/sqs/aws4_request, SignedHeaders=host, Signature=0"},
	}, body)
	if assert.NoError(a.t, err) {
		defer answer.Body.Close()
		assert.Equal(a.t, http.StatusOK, answer.StatusCode, operation)
		assert.NoError(a.t, json.NewDecoder(answer.Body).Decode(&output))
	}
	return output
}

// take empties a queue, and returns all that it has taken from it so far.
func (a *account) take(queue string) []Entry {
	for {
		var receipts []object
		all := []string{"All"}
		for i, m := range a.ask("ReceiveMessage", queue, object{"MaxNumberOfMessages": 10, "MessageAttributeNames": all, "AttributeNames": all}).Messages {
			m.MessageBody, m.MessageGroupID = m.Body, m.Attributes.MessageGroupID
			a.taken[queue], receipts = append(a.taken[queue], m.Entry), append(receipts, object{"Id": strconv.Itoa(i), "ReceiptHandle": m.ReceiptHandle})
		}
		if receipts == nil {
			return a.taken[queue]
		}
		a.ask("DeleteMessageBatch", queue, object{"Entries": receipts})
	}
}
