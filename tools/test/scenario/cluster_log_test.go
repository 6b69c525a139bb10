package scenario

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/client"
	"nervix/tools/harness/effort"
	"nervix/tools/harness/localcluster"
)

var logKills = flag.Int("log-kills", effort.Times(3, 6), "how often the test of a window over a log kills a server or the producer")

// produce is a process of nervix-cli that sends the numbers from 0 on, as a log.
type produce struct {
	*exec.Cmd
	in      io.WriteCloser
	said    bytes.Buffer
	written int
}

func (c *running) startProduce() *produce {
	p := &produce{Cmd: exec.CommandContext(c.ctx, filepath.Join(binaries, "nervix-cli"), "--address", c.Sessions(), "--domain", c.domain,
		"produce", "entry", "--log", "numbers", "--in-format", "json")}
	in, err := p.StdinPipe()
	c.must(err)
	p.in, p.Stderr = in, &p.said
	c.must(p.Start())
	return p
}

// write gives it the numbers before an end. Blanks fill the last line up to a piece of input, so that it sends them at once.
func (p *produce) write(t *testing.T, end int) {
	var lines []byte
	for ; p.written < end; p.written++ {
		lines = fmt.Appendf(lines, "{\"n\":%d}\n", p.written)
	}
	lines = append(append(lines[:len(lines)-1], strings.Repeat(" ", 256<<10)...), '\n')
	if _, err := p.in.Write(lines); err != nil {
		require.NoError(t, p.Wait(), p.said.String())
	}
}

// TestWindowOverALogIsExactAfterKills kills the owner of the ingestor, that of the window, and the producer, which then
// begins at its first row again. Each row must be in one window.
func TestWindowOverALogIsExactAfterKills(t *testing.T) {
	const width, perRound, pieces = 100, 1000, 20
	c := startCluster(t, electing)
	c.allow(2*patience + time.Duration(*logKills)*time.Minute)
	c.settle()
	c.run("CREATE SCHEMA counted (n I64);", "CREATE SCHEMA summed (sum I64, squares I64);",
		"CREATE RELAY counts SCHEMA counted UNBRANCHED;", "CREATE RELAY sums SCHEMA summed UNBRANCHED;")
	c.on(c.Nodes[1], `CREATE INGESTOR entry FROM CLIENT SCHEMA counted MODE ACK PARALLEL MAX 4 ACK TIMEOUT 2s RETRY POLICY BACKOFF 10ms MAX 100ms ON QUIESCE SUSPEND
		TO counts INHERIT ALL UNBRANCHED;`)
	c.on(c.Nodes[2], fmt.Sprintf(`CREATE WINDOW PROCESSOR total FROM counts WIDTH %d MESSAGES STEP %[1]d MESSAGES UNBRANCHED
		TO sums SET sum = sum(input.n), squares = sum(input.n * input.n);`, width))
	c.run("CREATE EMITTER taken FROM sums TO CLIENT SCHEMA summed INHERIT ALL BATCH MAX MESSAGES 1024 MAX SIZE 1MiB;")
	consumer, err := c.session(client.Config{}).Consumer(c.ctx, "taken", client.ConsumerOptions{})
	c.must(err)

	type window struct{ sum, squares int64 }
	var got, want window
	windows, sent := map[window]bool{}, 0 // one may be published again, with the same values
	p := c.startProduce()
	for round := range *logKills {
		victim := c.Node(c.owners()[[]string{"ingestor entry", "window_processor total"}[round%3%2]])
		end, fatal := sent+perRound, rand.N(pieces-1) // a new producer gets its rows with the next piece
		for piece := range pieces {
			p.write(t, sent+(piece+1)*perRound/pieces)
			<-time.After(rand.N(3 * time.Millisecond))
			switch {
			case piece != fatal:
			case round%3 == 2:
				c.must(p.Process.Kill())
				require.Error(t, p.Wait())
				p = c.startProduce()
			default:
				c.must(victim.Kill())
				if rand.N(4) > 0 { // otherwise its steps fail over
					c.must(victim.Start())
				}
			}
		}
		for ; sent < end; sent++ {
			want.sum, want.squares = want.sum+int64(sent), want.squares+int64(sent*sent)
		}
		for len(windows) < sent/width {
			batch, err := consumer.Next(c.ctx)
			c.must(err)
			for row := range int(batch.Record.NumRows()) {
				w := window{batch.Record.Column(0).(*array.Int64).Value(row), batch.Record.Column(1).(*array.Int64).Value(row)}
				if !windows[w] {
					windows[w], got.sum, got.squares = true, got.sum+w.sum, got.squares+w.squares
				}
			}
			_ = batch.Ack(c.ctx) // it comes again if that is lost
		}
		require.Equal(t, want, got, "round %d", round)
		c.shows(c.startAll(), "two holders of every state", func(s localcluster.Status) bool {
			return len(s.Voters) == 3 && !strings.Contains(strings.Join(s.Sections["warnings"], ""), "copies")
		})
	}
	c.must(p.in.Close())
	require.NoError(t, p.Wait(), p.said.String())
	require.Contains(t, p.said.String(), fmt.Sprintf("%d row(s) completed", sent))
}
