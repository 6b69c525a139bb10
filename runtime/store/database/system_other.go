//go:build !linux && !darwin

package database

// writable has nothing to add to the mode of a directory on this system.
func writable(string) bool { return true }

func fewFilesLeft(string) bool { return false }
