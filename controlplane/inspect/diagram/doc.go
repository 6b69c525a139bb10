// Package diagram describes the parts of a domain and what connects them: as the document of SHOW GRAPH, and as text for
// Mermaid and Graphviz. It reads models and a schedule, and shows no CONFIG value.
package diagram
