package intake

import (
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/revision"
)

// Senders that cannot repeat are the reason to choose BUFFER, so no moment of an exchange may refuse one.
func TestBufferRefusesNoRequestWhileItsSourceIsExchanged(t *testing.T) {
	s, g := serve(t, Options{}), &graph{}
	s.table.Replace("d", []Route{{Hosts: []string{"in.test"}, Path: "/in", Ingestors: []string{"i"}}})
	keep := revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 1 << 20}
	const senders, each = 6, 150
	statuses, stop := make(chan int, senders), s.bind(g, keep)
	var sending sync.WaitGroup
	for sender := range senders {
		sending.Go(func() {
			for i := range each {
				statuses <- s.post("", strconv.Itoa(sender*each+i))
			}
		})
	}
	count := map[int]int{}
	for range senders * each {
		count[<-statuses]++
		stop()
		stop = s.bind(g, keep)
	}
	sending.Wait()
	require.Equal(t, map[int]int{202: senders * each}, count)
	require.Len(t, g.got(), senders*each)
}

func TestRequestsWaitForASuccessorOnlyForAWhile(t *testing.T) {
	s := serve(t, Options{})
	s.table.exchange = 1
	s.table.Replace("d", []Route{{Hosts: []string{"in.test"}, Path: "/in", Ingestors: []string{"i"}}})
	s.bind(&graph{}, revision.Quiesce{Mode: revision.QuiesceModeBuffer, MaxBytes: 1})()
	require.Equal(t, 503, s.post("", "x"))
}
