package output

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"nervix/controlplane/client"
)

// internals are the properties that tell how a node is built or repeat another line. A property
// that is not listed is shown, so that nothing new stays hidden.
var internals = []string{
	"kind", "branch-local", "branch-local describe", "outputs", "streams", "persistent state", "replicated state",
	"state structures", "aggregate structures", "structure", "reconnect wait", "kafka rebalance epoch", "code_hash",
	"basis", "form", "witness", "rule count", "node", "edge",
}

// unset are the values of properties that have nothing to tell.
var unset = []string{"-", "none", "(none)", "inactive"}

// noise matches the pairs that a summary leaves out.
var noise = regexp.MustCompile(` (construction=\w+|branch=NODE-WIDE|flush=none|\w*checksum=[0-9a-f]+)`)

// Description writes the result of DESCRIBE: a table on a terminal, the lines with their fields as
// JSON, and else the server's lines. The error is that of the stream.
func (p *Printer) Description(result *client.Result) error {
	list := properties(result.Lines)
	if p.options.Format == JSON {
		document := newResultDocument(result)
		document.Fields = fields(list)
		return p.document(&p.out, document)
	}
	if p.options.Format != Table || !p.options.Terminal || len(list) == 0 {
		return p.Result(result)
	}
	s := &summary{details: p.details.Load()}
	s.add(list[1:], "")
	if len(s.rows) == 0 {
		return p.Result(result)
	}
	if err := p.text(&p.out, p.grid([]string{list[0].name, list[0].value}, s.rows)); err != nil {
		return err
	}
	if s.shortened {
		p.Remark(hang(`More with --details, or \details at the prompt.`, p.width()))
	}
	return nil
}

// SwitchDetails turns the details of descriptions on or off, and reports whether they are on.
func (p *Printer) SwitchDetails() bool {
	on := !p.details.Load()
	p.details.Store(on)
	return on
}

// summary collects the rows of a description.
type summary struct {
	details bool
	rows    [][]string
	// shortened tells that something was left out.
	shortened bool
}

func (s *summary) add(list []*property, indent string) {
	for _, p := range list {
		name, value := p.name, p.value
		if name == "" {
			if words, _ := pairs(value); len(words) > 0 {
				name, value = words[0], strings.TrimPrefix(value, words[0]+" ")
			}
		}
		if !s.details {
			if name == "metrics" {
				s.traffic(p)
			}
			kind := numbered.ReplaceAllString(name, "$1")
			if name == "metrics" || slices.Contains(internals, kind) || len(p.below) == 0 && slices.Contains(unset, value) {
				s.shortened = true
				continue
			}
			value = noise.ReplaceAllString(value, "")
			s.shortened = s.shortened || value != p.value
		}
		s.rows = append(s.rows, []string{indent + name, value})
		s.add(p.below, indent+"  ")
	}
}

// traffic adds a row for the messages of each edge, and one for the depth of a relay.
func (s *summary) traffic(metrics *property) {
	for _, section := range metrics.below {
		// The edges of ingestors and emitters tell what enters and leaves a domain; this section has every edge.
		if section.name == "processed" {
			continue
		}
		for _, line := range section.below {
			switch words, values := pairs(line.value); {
			case len(words) == 2 && words[0] == "messages_total":
				s.rows = append(s.rows, edge(words[1], values))
			case len(words) > 0 && words[0] == "relay_buffer_len":
				s.rows = append(s.rows, []string{"buffered", fmt.Sprintf("median %s, p99 %s in the last minute", values["p50_1m"], values["p99_1m"])})
			}
		}
	}
}

func edge(direction string, values map[string]string) []string {
	if relay := cmp.Or(values["relay"], "-"); relay != "-" {
		direction += map[string]string{"received": " from ", "sent": " to "}[direction] + relay
	}
	count := values["total"] + " messages"
	if values["total"] == "1" {
		count = "1 message"
	}
	if rate, err := strconv.ParseFloat(values["wall_rate_ema_1m_per_sec"], 64); err == nil {
		count += fmt.Sprintf(", %.1f/s in the last minute", rate)
	}
	return []string{direction, count}
}
