package script

import (
	"os"
	"path/filepath"
)

// Locate returns the path of a directory that a script uploads: from the current folder, and else from that of the script.
func Locate(directory, folder string) string {
	beside := filepath.Join(folder, directory)
	if filepath.IsAbs(directory) || exists(directory) || !exists(beside) {
		return directory
	}
	return beside
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
