package diagram

import (
	"fmt"
	"strings"
	"unicode"

	"nervix/generated/document"
	"nervix/generated/model"
)

// box is a part or a hash map in a picture. Its id is made up, so that no name is ever read as syntax.
type box struct {
	id, name, caption string
	shape             shape
}

type shape int

const (
	step shape = iota
	relay
	table
)

type arrow struct {
	from, to, label string
	// dashed is for all but the main way of the rows.
	dashed bool
}

// picture is what both languages draw. The boxes outside of any branch are under the empty name.
type picture struct {
	boxes  map[string][]box
	arrows []arrow
}

func pictureOf(g *document.Graph) picture {
	p, ids := picture{boxes: map[string][]box{}}, map[document.Key]string{}
	add := func(key document.Key, branch string, s shape, caption string) {
		ids[key] = fmt.Sprint("p", len(ids)+1)
		p.boxes[branch] = append(p.boxes[branch], box{ids[key], key.Name, caption, s})
	}
	for _, part := range g.Parts {
		if part.Key == Relay(part.Name) {
			add(part.Key, part.Branch, relay, "")
		} else {
			add(part.Key, part.Branch, step, strings.TrimSpace(part.Connector+part.Match+" "+part.Kind))
		}
	}
	for _, e := range g.Edges {
		a := arrow{from: ids[e.From], to: ids[e.To]}
		if e.Kind != document.EdgeKindRows {
			a.label, a.dashed = Label(e), e.Kind != document.EdgeKindLeft && e.Kind != document.EdgeKindRight
		}
		p.arrows = append(p.arrows, a)
	}
	for _, part := range g.Parts {
		for _, use := range part.Uses {
			if use.Kind != model.KindHashMap.Text() {
				continue
			}
			if ids[use.Key] == "" {
				add(use.Key, "", table, use.Kind)
			}
			p.arrows = append(p.arrows, arrow{from: ids[use.Key], to: ids[part.Key], dashed: true})
		}
	}
	return p
}

// language has the lines of Mermaid or DOT.
type language struct {
	head, foot, endFrame string
	frame                func(number int, title string) string
	box                  func(box) string
	arrow                func(arrow) string
}

func (l language) draw(g *document.Graph) string {
	p, lines := pictureOf(g), []string{l.head}
	for _, b := range p.boxes[""] {
		lines = append(lines, "  "+l.box(b))
	}
	for i, branch := range g.Branches {
		if p.boxes[branch.Name] == nil {
			continue
		}
		lines = append(lines, "  "+l.frame(i+1, branch.Name))
		for _, b := range p.boxes[branch.Name] {
			lines = append(lines, "    "+l.box(b))
		}
		lines = append(lines, "  "+l.endFrame)
	}
	for _, a := range p.arrows {
		lines = append(lines, "  "+l.arrow(a))
	}
	return strings.Join(lines, "\n") + "\n" + l.foot
}

func (b box) label(escape func(string) string, lineBreak string) string {
	if b.caption == "" {
		return `"` + escape(b.name) + `"`
	}
	return `"` + escape(b.name) + lineBreak + escape(b.caption) + `"`
}

// Mermaid draws a graph as a flowchart.
func Mermaid(g *document.Graph) string {
	return language{
		head: "flowchart LR", endFrame: "end",
		frame: func(number int, title string) string {
			return fmt.Sprintf(`subgraph b%d["%s"]`, number, mermaidText(title))
		},
		box: func(b box) string {
			return b.id + fmt.Sprintf([...]string{step: "[%s]", relay: "([%s])", table: "[(%s)]"}[b.shape], b.label(mermaidText, "<br>"))
		},
		arrow: func(a arrow) string {
			line := "-->"
			if a.dashed {
				line = "-.->"
			}
			if a.label != "" {
				line += "|" + mermaidText(a.label) + "|"
			}
			return a.from + " " + line + " " + a.to
		},
	}.draw(g)
}

// mermaidText writes as a numeric entity all that Mermaid could take for syntax, HTML or Markdown. An underscore inside of a
// word is none of these.
func mermaidText(text string) string {
	runes := []rune(text)
	plain := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	var escaped strings.Builder
	for i, r := range runes {
		inside := i > 0 && i < len(runes)-1 && plain(runes[i-1]) && plain(runes[i+1])
		if plain(r) || r == ' ' || r == '_' && inside {
			escaped.WriteRune(r)
		} else {
			fmt.Fprintf(&escaped, "#%d;", r)
		}
	}
	return escaped.String()
}

// dotText keeps a text inside of its quotes. Graphviz also reads entities there.
var dotText = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "&", "&amp;", "\n", `\n`, "\r", `\n`).Replace

// DOT draws a graph for Graphviz.
func DOT(g *document.Graph) string {
	return language{
		head: `digraph "` + dotText(g.Domain) + "\" {\n  rankdir=LR", foot: "}\n", endFrame: "}",
		frame: func(number int, title string) string {
			return fmt.Sprintf(`subgraph cluster_%d { label="%s"`, number, dotText(title))
		},
		box: func(b box) string {
			return fmt.Sprintf("%s [label=%s shape=%s]", b.id, b.label(dotText, `\n`), [...]string{step: "box", relay: "ellipse", table: "cylinder"}[b.shape])
		},
		arrow: func(a arrow) string {
			var attributes []string
			if a.label != "" {
				attributes = append(attributes, `label="`+dotText(a.label)+`"`)
			}
			if a.dashed {
				attributes = append(attributes, "style=dashed")
			}
			return strings.TrimSuffix(a.from+" -> "+a.to+" ["+strings.Join(attributes, " ")+"]", " []")
		},
	}.draw(g)
}
