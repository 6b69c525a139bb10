//go:build !unix

package shell

// stopProcess does nothing: the system has no job control.
func stopProcess() {}
