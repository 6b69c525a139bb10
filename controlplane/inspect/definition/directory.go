package definition

import (
	"encoding/hex"
	"path"
	"strings"
)

// contentFolder is where the uploads of a script look for their files.
const contentFolder = "resources/"

// Directory returns the folder from which a script uploads a content. A script cannot hold files, so it names them by
// their root checksum.
func Directory(resource string, root []byte) string {
	return contentFolder + resource + "/" + hex.EncodeToString(root)
}

// Root returns the checksum that a folder of Directory names; nil for any other folder.
func Root(directory string) []byte {
	root, err := hex.DecodeString(path.Base(directory))
	if err != nil || len(root) != 32 || !strings.HasPrefix(directory, contentFolder) {
		return nil
	}
	return root
}
