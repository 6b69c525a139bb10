package resource

import (
	"crypto/sha256"

	"nervix/controlplane/fileset"
	"nervix/generated/record"
)

// Describe returns what is recorded of a version with the content of a manifest; node and instant are
// left to the caller.
func Describe(m *fileset.Manifest) (record.ResourceVersion, error) {
	encoded, err := m.Encode()
	if err != nil {
		return record.ResourceVersion{}, err
	}
	digest := sha256.Sum256(encoded)
	version := record.ResourceVersion{Root: fileset.Root(m), Manifest: digest[:], Files: uint64(len(m.Files))}
	for i := range m.Files {
		version.Bytes += m.Files[i].Size
	}
	return version, nil
}
