// Package connectors lists the sources and sinks of the shipped programs.
//
// It binds every entry that spec/connector marks as running to its package: the opener for the server, and the check
// of settings for both programs. It holds no logic of its own.
package connectors
