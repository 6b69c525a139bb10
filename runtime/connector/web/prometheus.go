package web

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"nervix/generated/clientconfig"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/clock"
	"nervix/runtime/connector"
	"nervix/runtime/connector/amazon"
	"nervix/runtime/connector/remote"
)

// query asks a Prometheus server for the value of an expression at each EVERY of domain time.
type query struct {
	*poller
	plan *revision.PrometheusSource
	// first is the domain time of the first query. The others lie a multiple of EVERY behind it.
	first int64
}

// OpenQuery opens the source of FROM PROMETHEUS.
func OpenQuery(_ context.Context, config connector.SourceConfig) (connector.Source, error) {
	plan, is := config.Source.(*revision.PrometheusSource)
	if !is {
		return nil, &failure.Internal{Detail: "a Prometheus source has another plan"}
	}
	c, err := queryingClient(config.Client, config.Host)
	if err != nil {
		return nil, err
	}
	q := &query{poller: newPoller(c, config), plan: plan, first: config.Clock.Now()}
	q.ask = q.evaluate
	return q.poller, nil
}

// CheckQuery implements connector.Check.
func CheckQuery(declared *revision.Client, _ bool) error {
	_, err := queryingClient(declared, nil)
	return err
}

func queryingClient(declared *revision.Client, host connector.HostIdentity) (*client, error) {
	var given clientconfig.Prometheus
	settings := connector.SettingsOf(declared)
	err := settings.Read(&given)
	if err != nil {
		return nil, err
	}
	c, err := newClient(settings, remote.HTTP("addr"), given.Addr, &given.RequestGroup, given.Timeout)
	if err != nil {
		return nil, err
	}
	const route = "/api/v1/query"
	c.endpoint.Path, c.endpoint.RawPath = strings.TrimSuffix(strings.TrimRight(c.endpoint.Path, "/"), route)+route, ""
	c.header.Set("Content-Type", "application/x-www-form-urlencoded")
	credentials, err := amazon.Credentials(settings, host, given.KeysGroup, given.RoleGroup)
	if credentials == nil {
		return c, err
	}
	if c.grant != nil || c.header.Get("Authorization") != "" {
		return nil, settings.Invalid("authorization", "or OAuth cannot stand beside host_identity or an access key")
	}
	region, err := amazon.Region(settings, given.Region, c.endpoint.Hostname())
	c.sign = amazon.Signer(credentials, "aps", region)
	return c, err
}

// evaluate asks for the last instant that is due. Those that were missed are left out.
func (q *query) evaluate(ctx context.Context) (polled, time.Time, error) {
	now, every := q.config.Clock.Now(), max(q.plan.Every, 1)
	at := now - (now-q.first)%every
	// A wait may end a little early, and would ask for the same instant again.
	due := time.Now().Add(q.config.Clock.Until(clock.Add(at, every)) + time.Millisecond)
	form := url.Values{"query": {q.plan.Query}, "time": {time.Unix(0, at).UTC().Format(time.RFC3339Nano)}}.Encode()
	answer, body, err := q.get(ctx, http.MethodPost, q.endpoint, form)
	var result queryResult
	if answer == nil || json.Unmarshal(body, &result) != nil || result.Status == "" {
		return polled{}, due, cmp.Or[error](err, &failure.BrokerProtocol{Protocol: "the query API of Prometheus", Reason: "its answer is no result"})
	}
	if result.Status != "success" {
		refusal := &failure.BrokerRefusal{Request: "the query", Reason: result.ErrorType}
		if result.ErrorType == "bad_data" { // the other texts may repeat the values of labels
			refusal.Reason = result.Error
		}
		return polled{}, due, &connector.Postponed{Cause: refusal, For: retryAfter(answer.Header, time.Now())}
	}
	warning := ""
	if len(result.Warnings) > 0 {
		warning = "the result may be incomplete; the server warns: " + result.Warnings[0]
	} else if result.IsPartial {
		warning = "the server calls the result partial"
	}
	q.config.Notices.Warn("result", warning)
	lines, err := result.lines()
	return polled{body: lines, split: &connector.Splitter{}}, due, err
}

type queryResult struct {
	Status, ErrorType, Error string
	Warnings                 []string
	IsPartial                bool // as VictoriaMetrics tells it
	Data                     struct {
		ResultType string
		Result     json.RawMessage
	}
}

type sample struct {
	Metric map[string]string
	// Each is a time in seconds, and a value.
	Value, Histogram []json.RawMessage
}

var errSample = &failure.BrokerProtocol{Protocol: "the query API of Prometheus", Reason: "a sample has no time and value"}

// lines returns a JSON object for each sample.
func (r *queryResult) lines() (lines []byte, err error) {
	var samples []sample
	switch r.Data.ResultType {
	case "vector":
		err = json.Unmarshal(r.Data.Result, &samples)
	case "scalar":
		samples = make([]sample, 1)
		err = json.Unmarshal(r.Data.Result, &samples[0].Value)
	default:
		return nil, errors.New("the query gives a range or a text, and no vector; reduce a range with a function such as rate")
	}
	if err != nil {
		return nil, errSample
	}
	for _, s := range samples {
		line, err := s.record()
		if err != nil {
			return nil, err
		}
		lines = append(append(lines, line...), '\n')
	}
	return lines, nil
}

// record returns the labels, value and timestamp. A value that JSON lacks stays a text, so that only its record is refused.
func (s *sample) record() ([]byte, error) {
	fields := make(map[string]any, len(s.Metric)+2)
	for name, value := range s.Metric {
		if name == "value" || name == "timestamp" || name == "histogram" {
			name = "label_" + name
		}
		fields[name] = value
	}
	var text string
	pair := s.Value
	switch {
	case len(s.Histogram) == 2:
		pair, fields["histogram"] = s.Histogram, s.Histogram[1]
	case len(pair) != 2 || json.Unmarshal(pair[1], &text) != nil:
		return nil, errSample
	default:
		fields["value"] = text
		if number, err := strconv.ParseFloat(text, 64); err == nil && !math.IsNaN(number) && !math.IsInf(number, 0) {
			fields["value"] = number
		}
	}
	seconds, err := strconv.ParseFloat(string(pair[0]), 64)
	if err != nil {
		return nil, errSample
	}
	fields["timestamp"] = time.UnixMilli(int64(math.Round(seconds * 1000))).UTC().Format(time.RFC3339Nano)
	return json.Marshal(fields)
}
