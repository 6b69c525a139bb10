package storage

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/connector"
	"nervix/runtime/connector/remote"
)

const (
	defaultTimeout = 30 * time.Second
	// slowestUpload is in bytes a second. With one timeout for all sizes, a large object might never get through.
	slowestUpload = 256 << 10
	// mostAnswer bounds the metadata of a table and a list of its manifests, and mostRefusal what is searched for a code.
	mostAnswer, mostRefusal = 256 << 20, 16 << 10
	// Uploads and Downloads are the numbers of requests that a sink and a source make at a time.
	Uploads, Downloads = 4, 16
)

// Service is an HTTP server that a client names.
type Service struct {
	Address *url.URL
	// Header goes with every request, also with those for a token.
	Header http.Header

	// login completes a request, and forget is told when the server has not accepted that. Both may be nil.
	login   func(request *http.Request, body []byte) error
	forget  func()
	name    string
	timeout time.Duration
	web     remote.HTTPClient
}

// NewService reads the TLS of a client. The address is that of a setting, or its default. The timeout may be 0.
func NewService(name string, settings connector.Settings, setting, address string, timeout time.Duration) (*Service, error) {
	checked, err := formOf(setting).Address(settings, strings.TrimRight(address, "/"))
	if err != nil {
		return nil, err
	}
	s := &Service{Address: checked.URL, Header: http.Header{}, name: name, timeout: cmp.Or(timeout, defaultTimeout)}
	s.web = remote.NewHTTPClient(checked.TLS, s.timeout)
	s.web.MaxIdleConnsPerHost, s.web.WriteBufferSize = Downloads, 64<<10
	return s, nil
}

// Close ends the connections.
func (s *Service) Close() { s.web.CloseIdleConnections() }

// Refusal is an answer that is no success.
type Refusal struct {
	Status int
	// Code is the name that the service gives to the reason; it may be empty.
	Code string
	// region is that of a bucket of S3 which was asked for in another.
	service, region string
}

func (r *Refusal) Error() string { return r.Unwrap().Error() }

// Unwrap returns a failure.StorageRefusal.
func (r *Refusal) Unwrap() error {
	status := strings.TrimSpace(strconv.Itoa(r.Status) + " " + http.StatusText(r.Status))
	if r.Code != "" {
		status += " (" + r.Code + ")"
	}
	if r.region != "" {
		status += ", because the bucket lies in " + r.region + "; give the client that region"
	}
	return &failure.StorageRefusal{Service: r.service, Status: status}
}

// Refused reports whether an error is an answer with a status.
func Refused(err error, status int) bool {
	refusal, is := errors.AsType[*Refusal](err)
	return is && refusal.Status == status
}

// code finds the reason in an answer of S3 or Azure, of GCS, of a catalogue or of a login.
var code = regexp.MustCompile(`(?:<Code>|"(?:reason|type|error)" *: *")([A-Za-z_]{1,64})["<]`)

var regionName = regexp.MustCompile(`^[\w-]{1,63}$`)

func refusalOf(service string, answer *http.Response) error {
	r := &Refusal{Status: answer.StatusCode, service: service}
	body, _ := io.ReadAll(io.LimitReader(answer.Body, mostRefusal)) // the status says enough
	if found := code.FindSubmatch(body); found != nil {
		r.Code = string(found[1])
	}
	if r.Status/100 == 3 || r.Code == "AuthorizationHeaderMalformed" {
		r.region = regionName.FindString(answer.Header.Get("X-Amz-Bucket-Region"))
	}
	return r
}

// Call makes one request, and returns the headers and the body of a success. Any other answer is a *Refusal.
func (s *Service) Call(ctx context.Context, method string, target *url.URL, header http.Header, body []byte) (http.Header, []byte, error) {
	limit := s.timeout + time.Duration(len(body)/slowestUpload)*time.Second
	call, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	answered, content, err := s.call(call, method, target, header, body)
	switch {
	case err != nil && ctx.Err() == nil && call.Err() != nil:
		err = fmt.Errorf("%s did not answer within %s", s.name, limit)
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF):
		err = errors.New(s.name + " closed the connection")
	case (Refused(err, http.StatusUnauthorized) || Refused(err, http.StatusForbidden)) && s.forget != nil:
		s.forget()
	}
	return answered, content, err
}

func (s *Service) call(ctx context.Context, method string, target *url.URL, header http.Header, body []byte) (http.Header, []byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, target.String(), bytes.NewReader(body))
	if err != nil {
		return nil, nil, errors.New("the address of " + s.name + " is not valid") // the error would show its query
	}
	maps.Copy(request.Header, header)
	maps.Copy(request.Header, s.Header)
	request.Header.Set("User-Agent", "nervix")
	if s.login != nil {
		if err := s.login(request, body); err != nil {
			return nil, nil, err
		}
	}
	answer, err := s.web.Do(request)
	if err != nil {
		return nil, nil, err
	}
	defer answer.Body.Close()
	if answer.StatusCode/100 != 2 {
		return nil, nil, refusalOf(s.name, answer)
	}
	content, err := io.ReadAll(io.LimitReader(answer.Body, mostAnswer+1))
	if len(content) > mostAnswer {
		return nil, nil, &failure.PayloadTooLarge{Limit: mostAnswer}
	}
	return answer.Header, content, err
}

// Foreign is the failure of a success that lacks what the service always sends. Any web server may answer 200.
func (s *Service) Foreign(lack string) error {
	return &failure.BrokerProtocol{Protocol: "the API of " + s.name, Reason: lack}
}
