package sqs

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
	"github.com/aws/smithy-go"
	smithyhttp "github.com/aws/smithy-go/transport/http"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
	"nervix/runtime/connector/amazon"
	"nervix/runtime/connector/remote"
)

// mostEntries is the limit of every call that takes or gives several messages.
const mostEntries = 10

const defaultTimeout = 30 * time.Second

var (
	queueName  = regexp.MustCompile(`^(https?://\S+/)?[\w-]{1,80}(\.fifo)?$`)
	codeName   = regexp.MustCompile(`^[\w.]{1,80}$`)
	errNoQueue = &failure.BrokerRefusal{Request: "the call", Reason: "there is no such queue"}
)

// queue is the way to one. Once it is found, several goroutines may call.
type queue struct {
	service   *sqs.Client
	transport remote.HTTPClient
	timeout   time.Duration
	name      string
	url       *string // nil until it is looked up
}

// Check implements connector.Check.
func Check(client *revision.Client, _ bool) error {
	_, err := newQueue(client, nil, "")
	return err
}

// Rules returns those of sources and sinks.
func Rules() connector.Rules {
	return connector.Rules{Topic: func(name string) string {
		if !queueName.MatchString(name) {
			return "is neither a name of up to 80 letters, digits, - and _, nor the URL of a queue"
		}
		return ""
	}}
}

func newQueue(client *revision.Client, host connector.HostIdentity, name string) (*queue, error) {
	var given clientconfig.SQS
	settings := connector.SettingsOf(client)
	if err := settings.Read(&given); err != nil {
		return nil, err
	}
	form := remote.HTTP("endpoint")
	form.Example = "https://sqs.eu-west-1.amazonaws.com, without a login and parameters"
	form.Fits = func(*url.URL) bool { return !strings.ContainsAny(given.Endpoint, "@?#") }
	address, err := form.Address(settings, given.Endpoint)
	if err != nil {
		return nil, err
	}
	region, err := amazon.Region(settings, given.Region, address.Hostname())
	if err != nil {
		return nil, err
	}
	credentials, err := amazon.Credentials(settings, host, given.KeysGroup, given.RoleGroup)
	if err != nil {
		return nil, err
	}
	q := &queue{name: name, timeout: cmp.Or(given.Timeout, defaultTimeout)}
	q.transport = remote.NewHTTPClient(address.TLS, q.timeout)
	q.transport.IdleConnTimeout = 15 * time.Second
	options := sqs.Options{Region: region, BaseEndpoint: &given.Endpoint, Retryer: aws.NopRetryer{}, Credentials: aws.AnonymousCredentials{}, HTTPClient: q.transport}
	if credentials != nil {
		options.Credentials = credentials
	}
	q.service = sqs.New(options)
	return q, nil
}

// find looks the URL of the queue up, unless it is known.
func (q *queue) find(ctx context.Context) error {
	if strings.Contains(q.name, "://") {
		q.url = &q.name
	}
	if q.url != nil {
		return nil
	}
	found, err := call(ctx, q, 0, "to look the queue up", q.service.GetQueueUrl, &sqs.GetQueueUrlInput{QueueName: &q.name})
	if err == nil {
		q.url = found.QueueUrl
	}
	return err
}

// call makes one, for which the service may wait a while. A refusal is a *failure.BrokerRefusal whose reason is its code.
func call[In, Out any](ctx context.Context, q *queue, wait time.Duration, request string,
	operation func(context.Context, *In, ...func(*sqs.Options)) (*Out, error), input *In,
) (*Out, error) {
	ctx, cancel := context.WithTimeout(ctx, q.timeout+wait)
	defer cancel()
	output, err := operation(ctx, input)
	if err == nil {
		return output, nil
	}
	if login, is := errors.AsType[failure.Failure](err); is {
		return nil, login
	}
	if refusal, is := errors.AsType[smithy.APIError](err); is && refusal.ErrorCode() != "UnknownError" {
		return nil, refused(request, refusal.ErrorCode())
	}
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return nil, errors.New("the service did not answer within " + q.timeout.String())
	}
	if unsent, is := errors.AsType[*smithyhttp.RequestSendError](err); is {
		return nil, unsent.Err
	}
	if answer, is := errors.AsType[interface {
		error
		HTTPStatusCode() int
	}](err); is && answer.HTTPStatusCode() > http.StatusOK {
		return nil, &failure.UnwantedStatus{Status: strconv.Itoa(answer.HTTPStatusCode()) + " " + http.StatusText(answer.HTTPStatusCode())}
	}
	return nil, &failure.BrokerProtocol{Protocol: "SQS", Reason: "an answer is cut off, is no JSON, or has a wrong checksum"}
}

func refused(request, code string) error {
	switch code = strings.TrimPrefix(code, "AWS.SimpleQueueService."); {
	case code == "QueueDoesNotExist" || code == "NonExistentQueue":
		return errNoQueue
	case !codeName.MatchString(code):
		code = "an unknown error"
	}
	return &failure.BrokerRefusal{Request: request, Reason: code}
}

// codeOf returns the code of a refusal; empty for another error.
func codeOf(err error) string {
	if refusal, is := errors.AsType[*failure.BrokerRefusal](err); is {
		return refusal.Reason
	}
	return ""
}
