package launch

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// Program returns the path of nervix-server or nervix-cli for a test. It lies in $TEST_BINARIES, where make has linked
// it once for all tests. Without that variable it is built into a directory of the caller, as it is shipped.
func Program(name, directory string) (string, error) {
	if given := os.Getenv("TEST_BINARIES"); given != "" {
		// go test notes this look at the file, and trusts no cached result once the program has changed.
		_, err := os.Stat(filepath.Join(given, name))
		return filepath.Join(given, name), err
	}
	build := exec.Command("go", "build", "-ldflags=-w", "-o", filepath.Join(directory, name), "nervix/cmd/"+name)
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%s does not build: %w\n%s", name, err, output)
	}
	return filepath.Join(directory, name), nil
}
