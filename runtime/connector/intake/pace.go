package intake

import (
	"bytes"
	"os"
	"time"

	"nervix/generated/metric"
)

// leastRate is the bytes a second that a body must bring, taken over each BodyTimeout.
const leastRate = 256

// pace is what a body has brought in the present period. Only the time within reads counts, so a sender
// does not answer for holds and backpressure.
type pace struct {
	waited time.Duration
	bytes  int
}

// paced reads the body of a request that has a pace.
type paced struct{ *request }

// Read implements io.Reader. A body below the least rate fails like one that has stalled.
func (r paced) Read(to []byte) (int, error) {
	began := time.Now()
	n, err := r.body.Read(to)
	r.pace.waited += time.Since(began)
	r.pace.bytes += n
	switch period := r.server.options.BodyTimeout; {
	case float64(r.pace.bytes) >= leastRate*period.Seconds(), r.length < 0 && endsRecord(to[:n]):
		*r.pace = pace{}
	case err == nil && r.pace.waited >= period:
		err = os.ErrDeadlineExceeded
	}
	return n, err
}

// endsRecord reports whether one read brought text together with the end of a line or of an object. A
// stream that writes its records at once may be as sparse as BodyTimeout allows.
func endsRecord(read []byte) bool {
	return len(read) > 1 && len(bytes.TrimSpace(read)) > 0 && bytes.ContainsAny(read, "\n}")
}

// countEnd counts a request that the server ends before its body does.
func (r *request) countEnd(cause string) {
	labels := metric.DoorLabels{Listener: metric.ListenerHTTP, Cause: cause}
	if r.from.TLS != nil {
		labels.Listener = metric.ListenerHTTPS
	}
	r.server.options.Metrics.StreamsRefusedTotal.With(labels).Inc()
}
