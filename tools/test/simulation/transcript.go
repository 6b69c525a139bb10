package simulation

import (
	"log/slog"
	"strings"
	"sync"
)

// transcript is the log of all nodes.
type transcript struct {
	mu    sync.Mutex
	lines []logged
}

type logged struct{ node, text string }

// logger returns one for a node. It writes nothing while it is mute.
func (t *transcript) logger(node string, mute func() bool) *slog.Logger {
	return slog.New(slog.NewTextHandler(pen{t, node, mute}, nil))
}

// of returns the lines of one node, or for an empty name those of all, each behind the name of its node.
func (t *transcript) of(node string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var text strings.Builder
	for _, line := range t.lines {
		switch node {
		case "":
			text.WriteString(line.node + ": " + line.text)
		case line.node:
			text.WriteString(line.text)
		}
	}
	return text.String()
}

type pen struct {
	to   *transcript
	node string
	mute func() bool
}

func (p pen) Write(line []byte) (int, error) {
	p.to.mu.Lock()
	defer p.to.mu.Unlock()
	if !p.mute() {
		p.to.lines = append(p.to.lines, logged{p.node, string(line)})
	}
	return len(line), nil
}
