package simulation_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"nervix/generated/document"
)

// The source is on the first node, and the rows wait for an hour on each of the others.
func TestASourceHurriesItsRowsOnOtherNodes(t *testing.T) {
	scenario(t, steady, func(t *testing.T, c *running) {
		first, l := c.Nodes[0], line{c, c.newOutlet()}
		slow := func(statement string) string {
			return strings.Replace(clauses.Replace(statement), "FLUSH IMMEDIATE", "FLUSH EACH 1h MAX BATCH SIZE 1MiB", 1)
		}
		c.on(c.Nodes[1], l.out.client(), createRelay("kept"), slow("CREATE JUNCTION keep FROM rows UNBRANCHED TO kept INHERIT ALL $FLUSH;"))
		c.on(c.Nodes[2], slow("CREATE EMITTER out FROM kept $POST $FLUSH ON GENERAL ERROR LOG;"))
		post := func(from, count int) {
			var body []byte
			for id := range count {
				body = append(body, oneRow(from+id)...)
			}
			c.meanwhile(func(context.Context) error {
				answer, err := c.offer(first, "/rows", body)
				if err == nil && answer.Status != http.StatusOK {
					return fmt.Errorf("the answer is %v", answer)
				}
				return err
			})
		}

		began := time.Now()
		c.posts(first, "/rows", string(oneRow(0)), http.StatusOK)
		require.InDelta(t, 5.5, time.Since(began).Seconds(), 0.5, "half of the ACK TIMEOUT")

		resume := l.out.stall()
		began, asked := time.Now(), l.out.asked.Load()
		post(1, 100)
		time.Sleep(time.Second)
		require.Equal(t, asked, l.out.asked.Load(), "nobody waits for the window")
		post(101, 1)
		l.until("the emitter calls", func() bool { return l.out.asked.Load() > asked })
		require.Less(t, time.Since(began), 2*time.Second)
		awaitDocument(c, c.session(at(c.Nodes[1])), "SHOW TRAFFIC", func(shown *document.Traffic) bool { return trafficOf(shown, "ingestor", "rows").Awaiting > 0.9 })
		resume()
		l.arrivesOnce(102)
	})
}
