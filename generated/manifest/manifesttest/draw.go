// Code generated from spec/ by go generate. DO NOT EDIT.

package manifesttest

import (
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/manifest"
	"pgregory.net/rapid"
)

// Manifest draws values of any shape.
func Manifest() *rapid.Generator[*manifest.Manifest] {
	return rapid.Custom(func(t *rapid.T) *manifest.Manifest {
		return DrawManifest(t, canonicaltest.Depth)
	})
}

// DrawManifest draws a value that nests freely for depth levels.
func DrawManifest(t *rapid.T, depth int) *manifest.Manifest {
	return &manifest.Manifest{
		Files: canonicaltest.List(t, "Files", 0, max(0, min(3, depth)), func() manifest.ManifestFile {
			return *DrawManifestFile(t, depth-1)
		}),
	}
}

// ManifestFile draws values of any shape.
func ManifestFile() *rapid.Generator[*manifest.ManifestFile] {
	return rapid.Custom(func(t *rapid.T) *manifest.ManifestFile {
		return DrawManifestFile(t, canonicaltest.Depth)
	})
}

// DrawManifestFile draws a value that nests freely for depth levels.
func DrawManifestFile(t *rapid.T, _ int) *manifest.ManifestFile {
	return &manifest.ManifestFile{
		Path:   canonicaltest.Text().Draw(t, "Path"),
		Size:   rapid.Uint64().Draw(t, "Size"),
		SHA256: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "SHA256"),
	}
}
