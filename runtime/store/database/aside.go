package database

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// SetAside gives the directory of a closed database the first free name DIR.WHY-N, and returns that. A missing one stays
// missing. It fails with failure.StoreUnavailable.
func SetAside(files vfs.FS, dir, why string) (aside string, err error) {
	for number := 1; err == nil; number++ {
		aside = fmt.Sprintf("%s.%s-%d", dir, why, number)
		_, err = files.Stat(aside)
	}
	if err := files.Rename(dir, aside); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", Unavailable(dir, err)
	}
	parent, err := files.OpenDir(files.PathDir(dir))
	if err == nil {
		err = errors.Join(parent.Sync(), parent.Close())
	}
	if err != nil {
		return "", Unavailable(dir, err)
	}
	return aside, nil
}
