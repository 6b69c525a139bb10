package intake

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
	"nervix/runtime/connector"
)

// sharedTable declares the ingestors i and j for one endpoint.
func sharedTable() *Table {
	table := NewTable(0)
	table.Replace("d", []Route{{Hosts: []string{"in.test"}, Path: "/in", Ingestors: []string{"i", "j"}}})
	return table
}

// runIngestor runs a source that buffers during holds.
func runIngestor(t *testing.T, table *Table, ingestor string, admission connector.Admission) (stop func()) {
	return runInMode(t, table, ingestor, admission, revision.QuiesceModeBuffer)
}

func runInMode(t *testing.T, table *Table, ingestor string, admission connector.Admission, mode revision.QuiesceMode) (stop func()) {
	source, err := System(table).OpenSource(t.Context(), connector.SourceConfig{
		Domain: "d", Ingestor: ingestor, Quiesce: revision.Quiesce{Mode: mode, MaxBytes: 1 << 20},
		Source: &revision.EndpointSource{}, Endpoint: &revision.Endpoint{Name: "e", Hosts: []string{"in.test"}, Path: "/in"},
	})
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- source.Run(ctx, admission) }()
	<-source.Ready()
	return func() { cancel(); require.NoError(t, <-done) }
}

// begin lets a request get as far as it can, and returns its status when it is answered.
func begin(table *Table, body io.Reader) <-chan int {
	status := make(chan int, 1)
	go func() {
		answer := httptest.NewRecorder()
		NewServer(table, Options{}).ServeHTTP(answer, httptest.NewRequest(http.MethodPost, "http://in.test/in", body))
		status <- answer.Code
	}()
	synctest.Wait()
	return status
}

func TestAcceptedRecordsReachEveryDeclaredIngestor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table, i, j := sharedTable(), &graph{}, &graph{}
		defer runIngestor(t, table, "i", i)()
		require.Equal(t, http.StatusServiceUnavailable, <-begin(table, strings.NewReader("j is not open")))

		runIngestor(t, table, "j", j)()
		during := begin(table, strings.NewReader("exchanged"))
		stop := runIngestor(t, table, "j", j)
		require.Equal(t, http.StatusAccepted, <-during)

		stop()
		during = begin(table, strings.NewReader("dropped"))
		table.Replace("d", []Route{{Hosts: []string{"in.test"}, Path: "/in", Ingestors: []string{"i"}}})
		require.Equal(t, http.StatusAccepted, <-during)
		require.Equal(t, []string{"exchanged", "dropped"}, i.got())
		require.Equal(t, []string{"exchanged"}, j.got())
	})
}

func TestKeptRequestOutlivesTheExchangeOfAllItsIngestors(t *testing.T) {
	for first := range 2 {
		synctest.Test(t, func(t *testing.T) {
			table, held := sharedTable(), &graph{}
			held.hold()
			stops := []func(){runIngestor(t, table, "i", held), runIngestor(t, table, "j", held)}
			kept, began := begin(table, strings.NewReader("1")), time.Now()
			stops[first]()
			stops[1-first]()
			require.Zero(t, time.Since(began), "the request does not delay the change")
			i, j := &graph{}, &graph{}
			defer runIngestor(t, table, "i", i)()
			defer runIngestor(t, table, "j", j)()
			require.Equal(t, http.StatusAccepted, <-kept)
			require.Equal(t, []string{"1"}, i.got())
			require.Equal(t, []string{"1"}, j.got())
		})
	}
}

// drip is a body that gives a byte each second and never ends.
type drip struct{}

func (drip) Read(to []byte) (int, error) {
	time.Sleep(time.Second)
	return copy(to, "x"), nil
}

func TestEndlessBodyDoesNotKeepItsSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table := sharedTable()
		defer runIngestor(t, table, "i", &graph{})()
		stop := runIngestor(t, table, "j", &graph{})
		status, began := begin(table, drip{}), time.Now()
		stop()
		require.LessOrEqual(t, time.Since(began), drainTimeout+time.Second)
		require.Equal(t, http.StatusServiceUnavailable, <-status)
	})
}

// The sources of a stopping domain end one by one, after its routes were withdrawn.
func TestWithdrawnEndpointAcceptsNothingForItsLastIngestor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table := sharedTable()
		defer runIngestor(t, table, "i", &graph{})()
		stop := runIngestor(t, table, "j", &graph{})
		table.Replace("d", nil)
		stop()
		require.Equal(t, http.StatusNotFound, <-begin(table, strings.NewReader("j has ended")))
	})
}

// A sender repeats a refused request, and the ingestor that took it already would count it twice.
func TestHalfAdmittedRequestOutlivesTheExchangeOfARejectingIngestor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table, i, j, held := sharedTable(), &graph{}, &graph{}, &graph{}
		held.hold()
		defer runIngestor(t, table, "i", i)()
		stop := runInMode(t, table, "j", held, revision.QuiesceModeReject)
		status := begin(table, strings.NewReader("1"))
		stop()
		defer runInMode(t, table, "j", j, revision.QuiesceModeReject)()
		require.Equal(t, http.StatusAccepted, <-status)
		require.Equal(t, []string{"1"}, i.got())
		require.Equal(t, []string{"1"}, j.got())
	})
}

func TestKeptRequestGoesOnWithoutADroppedIngestor(t *testing.T) {
	for staying, want := range map[string]int{"i k": http.StatusAccepted, "i k new": http.StatusServiceUnavailable} {
		synctest.Test(t, func(t *testing.T) {
			table, i, k, held := sharedTable(), &graph{}, &graph{}, &graph{}
			held.hold()
			defer runIngestor(t, table, "i", i)()
			stop := runIngestor(t, table, "j", held)
			defer runIngestor(t, table, "k", k)()
			status := begin(table, strings.NewReader("1"))
			stop()
			table.Replace("d", []Route{{Hosts: []string{"in.test"}, Path: "/in", Ingestors: strings.Fields(staying)}})
			require.Equal(t, want, <-status)
			require.Equal(t, []string{"1"}, i.got())
			require.Equal(t, want == http.StatusAccepted, len(k.got()) == 1)
		})
	}
}
