// Package replay runs a graph on files, in the process of the client.
//
// It takes a script through the checker and the planner of a server, and gives the revision to offline.Replay. It owns
// what lies between: which file goes into which ingestor or relay, which relay or emitter goes to which file, and the
// graph that the short form of nervix-cli run stands for. A relay is fed by an ingestor that is added to the graph, so
// that its rows get times, branches and watermarks as all others do.
//
// It connects to nothing and prints nothing. Main types: Graph, Plan, Job, Short.
package replay
