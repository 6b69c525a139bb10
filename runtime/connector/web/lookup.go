package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"

	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// asker makes and judges its requests as the sink does, but sends several at once and reads their answers.
type asker struct {
	sink     *sink
	parallel int
}

// OpenAsker opens the system of a lookup WITH HTTP.
func OpenAsker(config connector.AskerConfig) (connector.Asker, error) {
	plan, is := config.Target.(*revision.HTTPLookup)
	if !is {
		return nil, &failure.Internal{Detail: "an HTTP lookup has another plan"}
	}
	s, err := newSink(config.Client, &revision.HTTPSink{MediaType: plan.MediaType, Fixed: plan.Fixed})
	if err != nil {
		return nil, err
	}
	s.notices, s.transport.MaxIdleConnsPerHost, s.transport.DisableCompression = config.Notices, int(plan.Parallel), false
	return &asker{sink: s, parallel: int(plan.Parallel)}, nil
}

// Ask goes on at once with a new token if the server refuses one that it has taken before.
func (a *asker) Ask(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) error {
	if len(rows) == 0 {
		return a.sink.Connect(ctx)
	}
	for first := true; ; first = false {
		if err := a.sink.logIn(ctx); err != nil {
			return err
		}
		refusal, err := a.askAll(ctx, keys, rows, answers)
		if !a.sink.expired(refusal) {
			return err
		}
		open := slices.DeleteFunc(slices.Clone(rows), func(row int32) bool { return answers.Outcome(row) != connector.Open })
		if !first && len(open) == len(rows) {
			return err
		}
		rows = open
	}
}

// askAll begins no request after the first outage, and returns that with the answer that told of it, which may be nil.
func (a *asker) askAll(ctx context.Context, keys []arrow.Array, rows []int32, answers *connector.Answers) (refusal *http.Response, outage error) {
	var mu sync.Mutex // guards the rows, the answers and the results
	var workers sync.WaitGroup
	for range min(a.parallel, len(rows)) {
		workers.Go(func() {
			mu.Lock()
			defer mu.Unlock()
			for len(rows) > 0 && outage == nil && !answers.Full() {
				row := rows[0]
				rows = rows[1:]
				mu.Unlock()
				answer, body, err := a.exchange(ctx, keys, int(row))
				mu.Lock()
				if err = a.judge(row, answer, body, err, answers); err != nil && outage == nil {
					refusal, outage = answer, err
				}
			}
		})
	}
	workers.Wait()
	return refusal, outage
}

// exchange returns an answer of any status, or an error.
func (a *asker) exchange(ctx context.Context, keys []arrow.Array, row int) (answer *http.Response, body []byte, err error) {
	value := func(part int) string { return keys[part].(*array.String).Value(row) }
	request, err := a.sink.request(&connector.Message{Attributes: &connector.Attributes{Method: value(0), Path: value(1)}})
	if err != nil {
		return nil, nil, err
	}
	if len(keys) > 2 && value(2) != "" {
		request.ContentLength = int64(len(value(2)))
		request.GetBody = func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(value(2))), nil }
	}
	answer, err = a.sink.follow(ctx, request, func(ctx context.Context, request *http.Request) (answer *http.Response, err error) {
		if answer, body, err = a.sink.roundTrip(ctx, withBody(request), connector.MaximumAnswer); answer != nil {
			return answer, nil
		}
		return nil, err
	})
	return answer, body, err
}

// judge sets the answer of a row, or returns the outage.
func (a *asker) judge(row int32, answer *http.Response, body []byte, err error, answers *connector.Answers) error {
	if invalid, is := errors.AsType[*failure.InvalidRequest](err); is {
		answers.Fail(row, invalid)
		return nil
	}
	switch {
	case errors.Is(err, failure.CodePayloadTooLarge):
		answers.TooLarge(row)
	case err != nil:
		return err
	case answer.StatusCode/100 == 2:
		answers.Find(row, body)
	case answer.StatusCode == http.StatusNotFound && !a.sink.fails(answer.StatusCode) && !a.sink.postpones(answer):
		answers.Miss(row)
	case a.sink.repeats(answer), answer.StatusCode == http.StatusUnauthorized && a.sink.grant != nil:
		delay, err := unwanted(answer)
		return &connector.Postponed{Cause: err, For: delay}
	case answer.StatusCode == http.StatusGone && !a.sink.fails(answer.StatusCode):
		answers.Miss(row)
	default:
		answers.Fail(row, &failure.RequestRefused{Status: statusText(answer.StatusCode)})
	}
	return nil
}

func (a *asker) Close(context.Context) { a.sink.close() }
