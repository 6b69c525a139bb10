package command

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
)

// More domains take part than a command has attempts.
func TestChangesOfDifferentDomainsWaitForEachOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := start(t, func(c *Config) { c.Settings.TransactionsOwned, c.Settings.TransactionsLive = 100, 100 })
		n.runtime.set(func(f *fakeRuntime) { f.hook = func(string) { time.Sleep(time.Millisecond) } })
		var clients sync.WaitGroup
		for i := range 2 * (attempts + 8) {
			domain, script := fmt.Sprint("p", i), fmt.Sprintf(`CREATE VHOST v localhost; CREATE ENDPOINT e ON v PATH '/%d' TYPE HTTP;`, i)
			if i%2 == 0 {
				script = `BEGIN;` + script + `COMMIT;`
			}
			clients.Go(func() {
				for _, text := range split(t, `CREATE DOMAIN `+domain+`;`+script) {
					_, err := n.run(domain, domain, text)
					assert.NoError(t, err, text)
				}
			})
			if i%8 == 0 {
				time.Sleep(time.Millisecond)
			}
		}
		clients.Wait()
	})
}

func TestCommitThatHasWaitedMeetsTheRoutesOfTheOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := start(t, nil)
		commits := map[string]Request{}
		for _, domain := range []string{"first", "same", "other"} {
			path := map[bool]string{false: "/in", true: "/other"}[domain == "other"]
			for _, text := range split(t, `CREATE DOMAIN `+domain+`; BEGIN; CREATE VHOST v localhost; CREATE ENDPOINT e ON v PATH '`+path+`' TYPE HTTP;`) {
				n.must(domain, domain, text)
			}
			commit := n.request(domain, domain, `COMMIT;`)
			open, err := n.service.View().Transaction(n.service.Attachment(domain).ID)
			require.NoError(t, err)
			commit.ExpectedPreview = open.Preview
			commits[domain] = commit
		}
		gate := make(chan struct{})
		n.runtime.set(func(f *fakeRuntime) { f.gate = gate })
		var clients sync.WaitGroup
		for _, domain := range []string{"first", "same", "other"} {
			clients.Go(func() {
				if _, err := n.service.Execute(t.Context(), commits[domain]); domain == "same" {
					assert.ErrorIs(t, err, failure.CodeEndpointCollision)
				} else {
					assert.NoError(t, err, domain)
				}
			})
			time.Sleep(time.Second)
		}
		close(gate)
		clients.Wait()
	})
}
