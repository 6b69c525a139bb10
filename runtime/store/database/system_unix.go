//go:build linux || darwin

package database

import "syscall"

// writable asks the system, which also knows of read-only mounts and access lists.
func writable(dir string) bool {
	const write = 2
	return syscall.Access(dir, write) == nil
}

// fewFilesLeft is false on a file system that does not count its inodes.
func fewFilesLeft(dir string) bool {
	var disk syscall.Statfs_t
	return syscall.Statfs(dir, &disk) == nil && disk.Files > 0 && disk.Ffree < reserveFiles
}
