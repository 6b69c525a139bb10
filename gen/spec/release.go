package spec

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// ReleasedFolder has the files that are kept of each release; see its README.
const ReleasedFolder = "spec/released"

// BuildRelease returns the release that a cluster of this build runs as. A spec that names none is newer than every kept one.
func BuildRelease(root string) (int, error) {
	path := filepath.Join(root, ReleasedFolder, "build")
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return math.MaxInt, nil
	}
	if err != nil {
		return 0, err
	}
	number, err := strconv.Atoi(strings.TrimSpace(string(text)))
	if err != nil {
		return 0, fmt.Errorf("%s must hold the number of a release", path)
	}
	return number, nil
}

// FormerRelease returns the kept file with an extension of the newest release before that of this build, or "" if there
// is none. The nodes of that release are the only older ones that run in one cluster with this build.
func FormerRelease(root, extension string) (path string, _ error) {
	build, err := BuildRelease(root)
	if err != nil {
		return "", err
	}
	kept, err := filepath.Glob(filepath.Join(root, ReleasedFolder, "*"+extension))
	newest := -1
	for _, file := range kept {
		number, _ := strconv.Atoi(strings.TrimSuffix(filepath.Base(file), extension))
		if number > newest && number < build {
			path, newest = file, number
		}
	}
	return path, err
}
