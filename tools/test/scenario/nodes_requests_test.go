package scenario

import (
	"context"
	"errors"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// posts chooses the node that takes the records for a cluster. Records that are posted to different nodes have no
// order, and a script counts on the order of its posts. So the node changes only when nothing can be overtaken.
type posts struct {
	node *process
	// open tells that the node has taken records without answering with their outcome.
	open bool
	// awaited tells that the script has waited for rows since then.
	awaited bool
	// staying gives the rest of the posts to the first node.
	staying bool
}

// draw returns a random node of a server.
func (s *stage) draw(ts *testscript.TestScript, g *group) *process {
	p := g.nodes[s.dice.IntN(len(g.nodes))]
	if len(g.nodes) > 1 {
		ts.Logf("[drawn: %s]", p.name)
	}
	return p
}

// taker returns the node for the next post.
func (s *stage) taker(ts *testscript.TestScript, g *group) *process {
	// The dice roll in any case, so that later draws do not depend on what the node holds.
	drawn, p := g.nodes[s.dice.IntN(len(g.nodes))], &g.posts
	if p.open && p.awaited && !p.node.holdsRecords() {
		p.open = false
	}
	switch {
	case p.staying:
		p.node = g.nodes[0]
	case p.node == nil || !p.open:
		p.node = drawn
	}
	ts.Logf("[posted to: %s]", p.node.name)
	return p.node
}

// holdsRecords reports whether a record that the node has taken may still be on it.
func (p *process) holdsRecords() bool {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	page, err := p.metrics(ctx)
	return err != nil || total(page, "nervix_ack_pending")+total(page, "nervix_intake_in_flight")+total(page, `nervix_memory_reserved_bytes{holding="intake"}`) > 0
}

// stay sends all further posts to the first node. Its argument is the reason.
func stay(ts *testscript.TestScript, neg bool, args []string) error {
	if neg || len(args) != 1 {
		return errors.New("usage: stay REASON")
	}
	for _, g := range stageOf(ts).servers {
		g.posts.staying = true
	}
	return nil
}

// direct turns the addresses in the arguments of a command into those of a random node.
// A repeated command keeps its node, so that the answer of one node cannot cover that of another.
func (s *stage) direct(ts *testscript.TestScript, args []string) []string {
	args = slices.Clone(args)
	for _, g := range s.servers {
		for i, arg := range args {
			switch first := g.nodes[0]; {
			case len(g.nodes) == 1:
			case g.takesRecords(arg):
				p := s.taker(ts, g)
				args[i] = strings.NewReplacer(first.intake, p.intake, first.secure, p.secure).Replace(arg)
			case arg == first.session && i == 0:
				args[i] = s.draw(ts, g).session
			case strings.HasPrefix(arg, "http://"+first.observability+"/"):
				args[i] = strings.Replace(arg, first.observability, s.draw(ts, g).observability, 1)
			}
		}
	}
	return args
}

// takesRecords reports whether an argument is an address or a URL of the endpoints of a server.
func (g *group) takesRecords(arg string) bool {
	first := g.nodes[0]
	return arg == first.intake || arg == first.secure || strings.HasPrefix(arg, "http://"+first.intake) || strings.HasPrefix(arg, "https://"+first.secure)
}

// conclude notes what a command means for the order of posts, and draws the node for the next client.
func (s *stage) conclude(ts *testscript.TestScript, name string, args []string) {
	for _, g := range s.servers {
		switch {
		case name == "await":
			g.posts.awaited = true
		case slices.ContainsFunc(args, g.takesRecords) && !hasOutcome(name, args):
			g.posts.open, g.posts.awaited = true, false
		}
	}
	if s.first != nil {
		ts.Setenv("NERVIX_ADDRESS", s.draw(ts, s.first).session)
	}
	if *clusterSize > 1 && (name == "cli" || name == "eventually" && slices.Contains(args, "cli")) {
		stdout, stderr := s.asOne(ts.ReadFile("stdout")), s.asOne(ts.ReadFile("stderr"))
		// Both write to memory.
		_, _ = io.WriteString(ts.Stdout(), stdout)
		_, _ = io.WriteString(ts.Stderr(), stderr)
	}
}

// hasOutcome reports whether a command that has passed was answered with the outcome of its records.
func hasOutcome(name string, args []string) bool {
	return name == "http" && slices.Contains(args, "200")
}

var nodeNames = regexp.MustCompile(`\bnode-[1-9](,node-[1-9])*\b`)

// asOne gives all nodes in a text the name and the session address of the first.
func (s *stage) asOne(text string) string {
	if *clusterSize == 1 {
		return text
	}
	for _, g := range s.servers {
		for _, p := range g.nodes {
			text = strings.ReplaceAll(text, p.session, g.nodes[0].session)
		}
	}
	// Some outputs have tens of megabytes, and the regular expression is slow.
	if !strings.Contains(text, "node-") {
		return text
	}
	// A single server does not list itself as a listener.
	return strings.ReplaceAll(nodeNames.ReplaceAllString(text, "node-1"), " listeners=node-1", "")
}

// send sends a request. The metrics of a cluster are those of all its nodes.
func (s *stage) send(given map[string]string, method, url, body string) (int, string, error) {
	for _, g := range s.servers {
		asked := func(p *process) bool { return url == "http://"+p.observability+"/metrics" }
		if len(g.nodes) == 1 || method != http.MethodGet || !slices.ContainsFunc(g.nodes, asked) {
			continue
		}
		var pages []string
		for _, p := range g.nodes {
			status, page, err := send(given, method, "http://"+p.observability+"/metrics", body)
			if err != nil || status != http.StatusOK {
				return status, page, err
			}
			pages = append(pages, s.asOne(page))
		}
		return http.StatusOK, summed(pages), nil
	}
	return send(given, method, url, body)
}
