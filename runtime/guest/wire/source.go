package wire

import "embed"

// Source is this package without its tests, for the project of a guest.
//
//go:embed arrow.go doc.go flat.go init.go rows.go
var Source embed.FS
