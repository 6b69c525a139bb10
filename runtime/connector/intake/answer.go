package intake

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"os"
	"slices"
	"strconv"
	"time"

	"nervix/generated/failure"
	"nervix/generated/metric"
	"nervix/runtime/codec"
	"nervix/runtime/connector"
)

// mostErrors bounds the refused records that an answer names.
const mostErrors = 10

// tally is the document of an answer: what became of the records of a body.
type tally struct {
	Taken   int `json:"taken"`
	Refused int `json:"refused"`
	// Settled counts the leading records that need not be sent again.
	Settled int           `json:"settled"`
	Errors  []recordError `json:"errors"`
	// Reason tells why the request failed apart from single records.
	Reason string `json:"reason,omitempty"`
	// Hosts and Paths are the known ones, in a 404.
	Hosts []string `json:"hosts,omitempty"`
	Paths []string `json:"paths,omitempty"`
}

// recordError names a refused record. Record, line and column count from 1 in the body.
type recordError struct {
	Record int    `json:"record"`
	Line   int    `json:"line,omitempty"`
	Column int    `json:"column,omitempty"`
	Field  string `json:"field,omitempty"`
	Reason string `json:"reason"`
}

// add counts a piece that every ingestor has admitted. It returns the first failure of a record that may
// succeed later. Such a record is not counted, and those behind it are not settled.
func (t *tally) add(piece *connector.Piece, flights []flight) (failed error) {
	refused := piece.Refused
	if len(refused) == 0 && len(flights) == 0 {
		t.Taken, t.Settled = t.Taken+piece.Records, t.Settled+piece.Records
		return nil
	}
	slices.SortStableFunc(refused, func(a, b connector.Refusal) int { return cmp.Compare(a.Record, b.Record) })
	refused = slices.CompactFunc(refused, func(a, b connector.Refusal) bool { return a.Record == b.Record })
	before := t.Settled
	for record := range piece.Records {
		err := outcome(flights, record) // a refused record may still fail on its way to SEND TO
		if len(refused) > 0 && refused[0].Record == record {
			t.refuse(before+record, 1, refused[0].Err)
			refused = refused[1:]
		} else if err == nil {
			t.Taken++
		}
		if failed = cmp.Or(failed, err); failed == nil {
			t.Settled++
		}
	}
	return failed
}

// refuse counts a refused record. line stands in where the failure names none.
func (t *tally) refuse(record, line int, err error) {
	if t.Refused++; len(t.Errors) < mostErrors {
		fault := codec.Describe(err)
		t.Errors = append(t.Errors, recordError{record + 1, cmp.Or(fault.Line, line), fault.Column, fault.Field, fault.Cause.Error()})
	}
}

// refuseRest counts the missing end of a body as one refused record.
func (t *tally) refuseRest(err error) { t.refuse(t.Settled, 0, err) }

var jsonType = []string{"application/json"}

// write sends the document. A client that went away is no failure of the server.
func (t tally) write(w http.ResponseWriter, status int) {
	w.Header()["Content-Type"] = jsonType
	w.WriteHeader(status)
	if t.Refused == 0 && t.Reason == "" { // the usual answer needs no reflection
		text := strconv.AppendInt(append(make([]byte, 0, 64), `{"taken":`...), int64(t.Taken), 10)
		text = strconv.AppendInt(append(text, `,"refused":0,"settled":`...), int64(t.Settled), 10)
		_, _ = w.Write(append(text, `,"errors":[]}`+"\n"...))
		return
	}
	if t.Errors == nil {
		t.Errors = []recordError{}
	}
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(t)
}

// unavailable asks the client to try again; the delay is rounded up to whole seconds.
func (t tally) unavailable(w http.ResponseWriter, after time.Duration, reason error) {
	w.Header().Set("Retry-After", strconv.FormatInt(int64((after+time.Second-1)/time.Second), 10))
	t.Reason = reason.Error()
	t.write(w, http.StatusServiceUnavailable)
}

// answer tells the sender what became of the body. err is why the request ended before the body did.
func (r *request) answer(w http.ResponseWriter, err error) {
	r.conclude(w)
	denied, _ := errors.AsType[*denial](err)
	switch t := &r.tally; {
	case err == nil:
		t.write(w, r.status())
	case denied != nil:
		t.deny(w, denied)
	case errors.Is(err, errUnconfirmed), errors.Is(err, errNoMemory):
		t.unavailable(w, time.Second, err)
	case errors.Is(err, failure.CodePayloadTooLarge):
		t.Reason = err.Error()
		t.write(w, http.StatusRequestEntityTooLarge)
	case errors.Is(err, os.ErrDeadlineExceeded):
		r.countEnd(metric.CauseSlow)
		if r.from.ProtoMajor == 1 {
			w.Header().Set("Connection", "close")
		}
		t.unavailable(w, time.Second, errStalled)
	case errors.Is(err, errUnreadable):
		t.refuseRest(err)
		t.write(w, r.status())
	case errors.Is(err, errRejected):
		t.unavailable(w, r.retryAfter(), err)
	case errors.Is(err, context.Canceled) && r.ctx.Err() != nil && r.lasting.Err() == nil:
		t.unavailable(w, time.Second, errHungUp)
	case errors.Is(err, errStopped) || len(r.sources) == 0 || r.sources[0].stopping.Err() != nil:
		r.gone(w)
	default:
		if r.ctx.Err() == nil {
			r.server.options.Logger.Warn("intake refused a request", slog.String("domain", r.sources[0].domain),
				slog.String("path", r.sources[0].path), slog.Any("error", err))
		}
		t.unavailable(w, time.Second, errNotAdmitted)
	}
}

// status returns the status of a body whose records are all settled.
func (r *request) status() int {
	switch t := &r.tally; {
	case t.Taken == 0 && t.Refused > 0:
		return http.StatusBadRequest
	case t.Taken > 0 && t.Refused == 0 && !r.unconfirmed:
		return http.StatusOK
	}
	return http.StatusAccepted
}

// gone answers a request whose sources have stopped. While its endpoint is declared they may come back.
func (r *request) gone(w http.ResponseWriter) {
	table, from := r.server.table, r.from
	if found := table.find(from.Host, from.URL.EscapedPath(), from.TLS != nil); found != nil && found.declared {
		r.tally.unavailable(w, time.Second, found.reason())
		return
	}
	r.tally.notFound(w, table, from)
}

// notFound says what is unknown of a request, and what is known.
func (t tally) notFound(w http.ResponseWriter, table *Table, r *http.Request) {
	known, host, secure := table.current.Load(), bareHost(r.Host), r.TLS != nil
	path := r.URL.EscapedPath()
	if t.Paths = known.pathsOf(host, secure); len(t.Paths) > 0 {
		t.Reason = "unknown path '" + path + "': no ingestor reads it on host '" + host + "'"
	} else {
		t.Reason, t.Hosts = "unknown host '"+host+"': no ingestor reads an endpoint of it on this listener", known.hostsOf(secure)
	}
	t.write(w, http.StatusNotFound)
}

// retryAfter returns the longest delay that a holding source asks for.
func (r *request) retryAfter() time.Duration {
	longest := int64(0)
	for _, source := range r.sources {
		if source.turnsAway() {
			longest = max(longest, source.quiesce.RetryAfter)
		}
	}
	return max(time.Duration(longest), time.Second)
}
