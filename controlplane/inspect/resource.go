package inspect

import (
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"nervix/controlplane/fileset"
	"nervix/controlplane/resource/distribution"
	"nervix/generated/failure"
	"nervix/generated/record"
)

// Contents gives the description of what a node keeps of a resource version.
type Contents interface {
	// Manifest reads the files of a content by its root.
	Manifest(root []byte) (*fileset.Manifest, error)
	// Has reports whether all of those files are there.
	Has(root []byte) bool
}

// Resource describes a resource, or one of its versions with what each node has of it: DESCRIBE
// RESOURCE. The replicas tell of all versions, and a cluster of one has none. It fails with
// failure.UnknownResourceVersion.
func Resource(r *record.Resource, version uint64, contents Contents, self string, replicas []distribution.Replica) ([]string, error) {
	if version > uint64(len(r.Versions)) {
		return nil, &failure.UnknownResourceVersion{Resource: r.Name, Version: version, Place: failure.AtPath("version")}
	}
	numbers := make([]string, len(r.Versions))
	for i := range r.Versions {
		numbers[i] = fmt.Sprint(i + 1)
	}
	lines := []string{"resource: " + r.Name, "versions: " + orNone(strings.Join(numbers, ","))}
	if len(r.Versions) > 0 {
		lines = append(lines, "version_details:")
	}
	for i := range r.Versions {
		if number := uint64(i + 1); version == 0 || version == number {
			lines = append(lines, versionLine(number, &r.Versions[i])+holders(replicas, i))
		}
	}
	if version == 0 {
		return lines, nil
	}
	manifest, err := contents.Manifest(r.Versions[version-1].Root)
	if replicas == nil {
		ready := contents.Has(r.Versions[version-1].Root)
		lines = append(lines, fmt.Sprint("ready: ", ready), "replicas:", fmt.Sprintf("- node=%s alive=true ready=%t", self, ready))
	} else {
		lines = append(lines, replicaLines(replicas, int(version-1))...)
	}
	if err == nil {
		lines = append(lines, entryLines(manifest)...)
	}
	return lines, nil
}

func versionLine(number uint64, v *record.ResourceVersion) string {
	return fmt.Sprintf("- version=%d root_checksum=%s manifest_checksum=%s file_count=%d total_bytes=%d created_by_node=%s created_at=%s",
		number, hex.EncodeToString(v.Root), hex.EncodeToString(v.Manifest), v.Files, v.Bytes, v.Node, time.UnixMilli(v.Created).UTC().Format(time.RFC3339))
}

// holders returns the field that names the nodes with the version at an index; empty in a cluster of one.
func holders(replicas []distribution.Replica, index int) string {
	if replicas == nil {
		return ""
	}
	var names []string
	for _, r := range replicas {
		if r.Ready[index] {
			names = append(names, r.Name)
		}
	}
	return " nodes=" + orNone(strings.Join(names, ","))
}

// replicaLines tells what each node has of the version at an index. It is ready when all available nodes have it.
func replicaLines(replicas []distribution.Replica, index int) []string {
	ready := true
	var lines []string
	for _, r := range replicas {
		ready = ready && (r.Ready[index] || !r.Available)
		lines = append(lines, fmt.Sprintf("- node=%s alive=%t ready=%t", r.Name, r.Available, r.Ready[index]))
	}
	return append([]string{fmt.Sprint("ready: ", ready), "replicas:"}, lines...)
}

func entryLines(manifest *fileset.Manifest) []string {
	lines := []string{"entries:"}
	for i := range manifest.Files {
		file := &manifest.Files[i]
		lines = append(lines, fmt.Sprintf("- type=file path=%s size=%d checksum=%s", file.Path, file.Size, hex.EncodeToString(file.SHA256)))
	}
	return lines
}
