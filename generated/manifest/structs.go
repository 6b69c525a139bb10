// Code generated from spec/ by go generate. DO NOT EDIT.

package manifest

// Manifest: The files of a resource version, by path.
type Manifest struct {
	// Files: In the order of their paths.
	Files []ManifestFile
}

// ManifestFile: One file of a resource version.
type ManifestFile struct {
	// Path: Relative and clean, with slashes.
	Path string
	// Size: Bytes.
	Size uint64
	// SHA256: Digest of its content.
	SHA256 []byte
}
