// Package web holds the connectors that call web servers: the HTTP sink, the source that polls over HTTP, the
// source that opens a WebSocket, and on top of the first two the sink of Sentry and the source of Prometheus.
//
// They share the settings of a client (client.go). The sink builds requests (request.go), sends them (link.go) and
// judges their answers (status.go). The WebSocket source leaves all but its protocol to package pushed.
// README.md has the defaults and their sources. Package intake is the other direction: it listens.
package web
