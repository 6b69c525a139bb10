// Package syslog is the connector for syslog over UDP (RFC 5426), TCP (RFC 6587) and TLS (RFC 5425).
//
// A source listens, and package pushed runs it. A sink sends. Both know only where a message ends; its parts are those of
// package codec/syslog. The protocol confirms nothing, so a written socket is the only success there is.
package syslog
