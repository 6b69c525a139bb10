package sqstest

import (
	"crypto/md5"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/runtime/connector"
)

// Largest is the MaximumMessageSize of every queue.
const Largest = 600 << 10

// Entry is a message, and what a call says about one.
type Entry struct {
	ID                                                                 string `json:"Id"`
	MessageBody, MessageGroupID, MessageDeduplicationID, ReceiptHandle string
	MessageAttributes                                                  map[string]Attribute
	VisibilityTimeout                                                  int

	due time.Time
}

// Attribute is the value of one.
type Attribute struct {
	DataType    string
	StringValue string `json:",omitempty"`
	BinaryValue []byte `json:",omitempty"`
}

// Call is one request.
type Call struct {
	Entry
	Operation, Authorization string
	QueueName, QueueURL      string
	Entries                  []Entry
	MaxNumberOfMessages      int
	MessageAttributeNames    []string
}

// Service has the queues.
type Service struct {
	Address string
	// moto has the queues, unless it is nil.
	moto *account

	mu       sync.Mutex
	queues   map[string][]*Entry
	handles  map[string]*Entry
	receipts int
	calls    []Call
	refuse   func(call *Call, entry *Entry) string
}

// Start serves some queues until the test ends; with TLS if there is a directory with tls.crt and tls.key.
func Start(t testing.TB, certificates string, queues ...string) *Service {
	s := &Service{queues: map[string][]*Entry{}, handles: map[string]*Entry{}}
	for _, name := range queues {
		s.queues[name] = nil
	}
	server := httptest.NewUnstartedServer(s)
	if s.Address = server.Listener.Addr().String(); certificates == "" {
		server.Start()
	} else {
		pair, err := tls.LoadX509KeyPair(certificates+"/tls.crt", certificates+"/tls.key")
		require.NoError(t, err)
		server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
		server.StartTLS()
	}
	t.Cleanup(server.Close)
	return s
}

// Refuse lets a function give the code of an error, or none: first for a whole call with a nil entry, then for each entry of a batch.
func (s *Service) Refuse(code func(call *Call, entry *Entry) string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refuse = code
}

// Put adds messages to a queue.
func (s *Service) Put(queue string, messages ...connector.Message) {
	var sent []object
	for i, message := range messages {
		entry := Entry{MessageBody: string(message.Payload), MessageAttributes: map[string]Attribute{}}
		for _, header := range message.Headers {
			entry.MessageAttributes[header.Name] = Attribute{DataType: "String", StringValue: header.Value}
		}
		if s.moto == nil {
			s.Add(queue, entry)
		} else {
			sent = append(sent, object{"Id": strconv.Itoa(i), "MessageBody": entry.MessageBody, "MessageAttributes": entry.MessageAttributes})
		}
	}
	for batch := range slices.Chunk(sent, 10) {
		s.moto.ask("SendMessageBatch", queue, object{"Entries": batch})
	}
}

// Add adds one message to a queue of the stand-in.
func (s *Service) Add(queue string, entry Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.queues[queue], s.handles[entry.ReceiptHandle] = append(s.queues[queue], &entry), &entry
}

// Held returns what a queue has, hidden or not. It takes the messages of moto out of their queue.
func (s *Service) Held(queue string) (entries []Entry) {
	if s.moto != nil {
		return s.moto.take(queue)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, entry := range s.queues[queue] {
		entries = append(entries, *entry)
	}
	return entries
}

// Bodies returns those of Held.
func (s *Service) Bodies(queue string) (bodies []string) {
	for _, entry := range s.Held(queue) {
		bodies = append(bodies, entry.MessageBody)
	}
	return bodies
}

// Reveal ends the time for which the messages of a queue are hidden. That of moto runs out by itself.
func (s *Service) Reveal(queue string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, entry := range s.queues[queue] {
		entry.due = time.Time{}
	}
}

// Calls returns those of an operation so far.
func (s *Service) Calls(operation string) []Call {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.calls), func(call Call) bool { return call.Operation != operation })
}

type object = map[string]any

func (s *Service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	call := Call{Operation: strings.TrimPrefix(r.Header.Get("X-Amz-Target"), "AmazonSQS."), Authorization: r.Header.Get("Authorization")}
	body, err := io.ReadAll(r.Body)
	if err != nil || json.Unmarshal(body, &call) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	answer, code := s.answer(&call)
	if s.moto != nil && code == "" {
		s.moto.forward(w, r, body)
		return
	}
	if call.Operation == "ReceiveMessage" && code == "" && len(answer) == 0 {
		<-time.After(20 * time.Millisecond) // a poll that is short keeps stops so
	}
	if w.Header().Set("Content-Type", "application/x-amz-json-1.0"); code != "" {
		w.WriteHeader(http.StatusBadRequest)
		answer = object{"__type": "com.amazonaws.sqs#" + code, "message": "private"}
	}
	_ = json.NewEncoder(w).Encode(answer) // the client may be gone
}

func (s *Service) answer(call *Call) (answer object, code string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.calls = append(s.calls, *call)
	queue := path.Base(call.QueueName + call.QueueURL)
	if _, exists := s.queues[queue]; !exists && s.moto == nil {
		return nil, "QueueDoesNotExist"
	}
	if code = s.refusal(call, nil); code != "" || s.moto != nil {
		return nil, code
	}
	switch call.Operation {
	case "GetQueueUrl":
		return object{"QueueUrl": "http://" + s.Address + "/0/" + queue}, ""
	case "GetQueueAttributes":
		return object{}, ""
	case "ReceiveMessage":
		return s.receive(queue, call), ""
	case "SendMessage":
		return s.apply(queue, call.Operation, call.Entry)
	}
	size, good, bad := 0, []object{}, []object{}
	for _, entry := range call.Entries {
		size += len(entry.MessageBody)
	}
	if len(call.Entries) == 0 || len(call.Entries) > 10 || size > 1<<20 {
		return nil, "InvalidBatch"
	}
	for _, entry := range call.Entries {
		if code = s.refusal(call, &entry); code == "" {
			answer, code = s.apply(queue, strings.TrimSuffix(call.Operation, "Batch"), entry)
		}
		if code == "" {
			good = append(good, answer)
		} else {
			bad = append(bad, object{"Id": entry.ID, "Code": code, "SenderFault": code != "InternalError", "Message": "private"})
		}
	}
	return object{"Successful": good, "Failed": bad}, ""
}

func (s *Service) refusal(call *Call, entry *Entry) string {
	if s.refuse == nil {
		return ""
	}
	return s.refuse(call, entry)
}

func (s *Service) apply(queue, operation string, entry Entry) (answer object, code string) {
	held := s.handles[entry.ReceiptHandle]
	switch {
	case operation != "SendMessage" && (held == nil || held.ReceiptHandle != entry.ReceiptHandle):
		return nil, "ReceiptHandleIsInvalid"
	case operation == "DeleteMessage":
		delete(s.handles, entry.ReceiptHandle)
		if at := slices.Index(s.queues[queue], held); at >= 0 {
			s.queues[queue] = slices.Delete(s.queues[queue], at, at+1)
		}
	case operation == "ChangeMessageVisibility":
		held.due = time.Now().Add(time.Duration(entry.VisibilityTimeout) * time.Second)
	case len(entry.MessageBody) > Largest:
		return nil, "InvalidParameterValue"
	default:
		s.queues[queue] = append(s.queues[queue], &entry)
	}
	return object{"Id": entry.ID, "MessageId": "m", "MD5OfMessageBody": digest(entry.MessageBody)}, ""
}

func (s *Service) receive(queue string, call *Call) object {
	var messages []object
	now := time.Now()
	for _, entry := range s.queues[queue] {
		if len(messages) < call.MaxNumberOfMessages && !entry.due.After(now) {
			s.receipts++
			entry.ReceiptHandle, entry.due = strconv.Itoa(s.receipts), now.Add(time.Duration(call.VisibilityTimeout)*time.Second)
			s.handles[entry.ReceiptHandle] = entry
			message := object{"MessageId": "m", "Body": entry.MessageBody, "MD5OfBody": digest(entry.MessageBody), "ReceiptHandle": entry.ReceiptHandle}
			if slices.Contains(call.MessageAttributeNames, "All") {
				message["MessageAttributes"] = entry.MessageAttributes
			}
			messages = append(messages, message)
		}
	}
	if messages == nil {
		return object{}
	}
	return object{"Messages": messages}
}

func digest(body string) string { return fmt.Sprintf("%x", md5.Sum([]byte(body))) }
