//go:build unix

package database

import "syscall"

// writable asks the system, which also knows of read-only mounts and access lists.
func writable(dir string) bool {
	const write = 2
	return syscall.Access(dir, write) == nil
}
