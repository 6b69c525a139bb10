package diagram_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/inspect/diagram"
	"nervix/controlplane/registry/registrytest"
	"nervix/generated/document"
	"nervix/generated/model"
	"nervix/generated/record"
)

func TestEveryWayBetweenPartsIsAnEdgeOfItsKind(t *testing.T) {
	graph := registrytest.Graph(t, `CREATE SCHEMA s (id I64); CREATE BRANCH b SCHEMA s TTL 1h;
CREATE RELAY l SCHEMA s BRANCHED BY b; CREATE RELAY r SCHEMA s BRANCHED BY b CAPACITY 7; CREATE RELAY o SCHEMA s BRANCHED BY b;
CREATE RELAY m SCHEMA s BRANCHED BY b WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE CORRELATOR c LEFT FROM l RIGHT FROM r CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 1s
  ON CORRELATION TIMEOUT SEND TO o, DROP BRANCHED BY b USING MATERIALIZED STATE m REQUIRED SKIP
  TO o SET id = left.id FLUSH IMMEDIATE ON MESSAGE ERROR SEND TO o SET id = 0
  TO o SET id = right.id FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`)
	g := diagram.Of(graph, []record.ScheduledNode{{Key: model.Key{Kind: model.KindRelay, Name: "r"}, Primary: "n1", Replicas: []string{"n2"}}})
	var edges []string
	for _, e := range g.Edges {
		edges = append(edges, fmt.Sprintf("%s %s %s", e.From.Name, e.Kind, e.To.Name))
	}
	require.ElementsMatch(t, []string{"l left c", "r right c", "m state c", "c rows o", "c error o", "c timeout o"}, edges)
	require.Equal(t, document.List[document.Branch]{{Name: "b", Fields: []string{"id"}, TTL: "1h"}}, g.Branches)
	require.Equal(t, document.Part{
		Key: diagram.Relay("r"), Owners: []string{"n1"}, Replicas: []string{"n2"}, Branch: "b", Schema: "s", Capacity: 7,
		Uses: []document.Use{{Key: document.Key{Kind: "schema", Name: "s"}}, {Key: document.Key{Kind: "branch", Name: "b"}}},
	}, g.Parts[3])
	require.Equal(t, "b", g.Parts[4].Branch)
}

func TestNamesStayText(t *testing.T) {
	const name = "_a_b\"]; <i>&lt;`\\N\n"
	step := document.Key{Kind: "junction", Name: "end"}
	g := &document.Graph{
		Domain: name, Branches: []document.Branch{{Name: name}, {Name: "unused"}},
		Parts: []document.Part{{Key: diagram.Relay(name), Branch: name}, {Key: step}},
		Edges: []document.Edge{{From: step, To: diagram.Relay(name), Kind: document.EdgeKindError}},
	}
	const inMermaid = `"#95;a_b#34;#93;#59; #60;i#62;#38;lt#59;#96;#92;N#10;"`
	require.Equal(t, `flowchart LR
  p2["end<br>junction"]
  subgraph b1[`+inMermaid+`]
    p1([`+inMermaid+`])
  end
  p2 -.->|error| p1
`, diagram.Mermaid(g))
	const inDOT = `"_a_b\"]; <i>&amp;lt;` + "`" + `\\N\n"`
	require.Equal(t, `digraph `+inDOT+` {
  rankdir=LR
  p2 [label="end\njunction" shape=box]
  subgraph cluster_1 { label=`+inDOT+`
    p1 [label=`+inDOT+` shape=ellipse]
  }
  p2 -> p1 [label="error" style=dashed]
}
`, diagram.DOT(g))
}

func TestAnAddressShowsNoLoginPathOrQuery(t *testing.T) {
	for written, shown := range map[string]string{
		"https://api.test:8443/hooks/hunter2?key=hunter2": "https://api.test:8443",
		"https://ann:hunter2@api.test/":                   "https://api.test",
		"https://ann:hun@ter2@[::1]:1":                    "https://[::1]:1",
		"https://api.test/?key=hun@ter2":                  "",
	} {
		graph := registrytest.Graph(t, `CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = '`+written+`'};
CREATE INGESTOR e FROM HTTP web EVERY 1s DECODE JSON (id I64) INTO r;`)
		g := diagram.Of(graph, nil)
		at := slices.IndexFunc(g.Parts, func(p document.Part) bool { return p.Name == "e" })
		require.Empty(t, g.Parts[at].Address)
		diagram.Locate(g, graph)
		require.Equal(t, shown, g.Parts[at].Address, written)
	}
}

func TestAnEmitterNamesItsTopicAndItsBrokers(t *testing.T) {
	graph := registrytest.Graph(t, `CREATE RELAY r (id I64); CREATE CLIENT c TYPE KAFKA CONFIG {'bootstrap.servers' = 'a.test:1,b.test:2'};
CREATE EMITTER e FROM r TO KAFKA c TOPIC orders ENCODE JSON;`)
	g := diagram.Of(graph, nil)
	diagram.Locate(g, graph)
	emitter := g.Parts[slices.IndexFunc(g.Parts, func(p document.Part) bool { return p.Name == "e" })]
	require.Equal(t, "a.test:1,b.test:2", emitter.Address)
	require.Equal(t, document.List[document.External]{{Clause: "TOPIC", Name: "orders"}}, emitter.Externals)
}
