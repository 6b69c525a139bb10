package apply

import (
	"errors"
	"slices"

	"nervix/controlplane/check"
	"nervix/controlplane/planner"
	"nervix/controlplane/registry"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/runtime/hashmap"
)

// uploaded finds the directories of a file by the versions that they have on the server. It implements content.Library.
type uploaded struct {
	directories map[string][]string
	versions    numbering
}

func (u uploaded) Directory(_ string, version revision.ResourceVersion) (string, error) {
	at := slices.Index(u.versions[version.Resource], version.Version)
	if at < 0 {
		return "", &failure.UsageError{Reason: "the script does not upload the resource '" + version.Resource + "'"}
	}
	return u.directories[version.Resource][at], nil
}

// tableWarnings loads a hash map that has optional fields, if it is new or changes. What keeps it from loading is left to the server.
func tableWarnings(present, target *registry.Graph, m model.Model, files uploaded) error {
	if m.ModelKind() != model.KindHashMap {
		return nil
	}
	before, after := planner.HashMap(present, m.ModelKey().Name), planner.HashMap(target, m.ModelKey().Name)
	if after == nil || before.Equal(after) || !slices.ContainsFunc(after.Schemas[0].Fields, func(f revision.Field) bool { return f.Nullable }) {
		return nil
	}
	table, err := hashmap.Load(after, &after.HashMaps[0], files)
	if err != nil {
		return nil
	}
	var all []error
	for _, warning := range check.TableWarnings(&after.HashMaps[0], table) {
		all = append(all, warning)
	}
	return errors.Join(all...)
}
