// Package console holds the files of the web console, which tools/console/build.mjs writes.
package console

import "embed"

// Files has the page as files/index.html. The names below files/assets hold a hash of their content.
//
//go:embed files
var Files embed.FS
