package registry

import (
	"nervix/controlplane/registry/violation"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// Resources tells how many versions every resource of a domain has; its versions are 1 to that
// number, and 0 is a resource that was only declared.
type Resources map[string]uint64

// binding is one place where a model binds a version of a resource.
type binding struct {
	path     string
	resource string
	version  *uint64
}

// bindings lists what a model binds. The versions may be set; then the model must be a clone.
func bindings(m model.Model) []binding {
	if m == nil {
		return nil
	}
	return model.VisitModel[[]binding](m, binder{})
}

// Version makes a written version concrete: 0 is the latest one. It fails with UnknownResource,
// ResourceWithoutVersion or UnknownResourceVersion.
func (r Resources) Version(domain, resource string, version uint64) (uint64, failure.Placed) {
	latest, exists := r[resource]
	switch {
	case !exists:
		return 0, &failure.UnknownResource{Resource: resource, Domain: domain}
	case latest == 0:
		return 0, &failure.ResourceWithoutVersion{Resource: resource}
	case version == 0:
		return latest, nil
	case version > latest:
		return 0, &failure.UnknownResourceVersion{Resource: resource, Version: version}
	}
	return version, nil
}

// bind returns a model with concrete versions of what it binds; a model that binds nothing, or only
// concrete versions, is given as it is. Each missing resource or version is a violation.
func bind(m model.Model, domain string, resources Resources, report *violation.Report) model.Model {
	for i, b := range bindings(m) {
		version, fault := resources.Version(domain, b.resource, *b.version)
		if fault != nil {
			report.Add(b.path+".resource", fault)
			continue
		}
		if version != *b.version {
			m = model.CloneModel(m)
			*bindings(m)[i].version = version
		}
	}
	return m
}

// Binds reports whether a model binds a resource.
func Binds(m model.Model, resource string) bool {
	for _, b := range bindings(m) {
		if b.resource == resource {
			return true
		}
	}
	return false
}

// Rebound returns a clone of a model that binds another version of a resource.
func Rebound(m model.Model, resource string, version uint64) model.Model {
	m = model.CloneModel(m)
	for _, b := range bindings(m) {
		if b.resource == resource {
			*b.version = version
		}
	}
	return m
}

// Bound lists the versions of resources that a model binds.
func Bound(m model.Model) (list []model.ResourceBinding) {
	for _, b := range bindings(m) {
		list = append(list, model.ResourceBinding{Resource: b.resource, Version: *b.version})
	}
	return list
}

// Unused checks that no model binds a resource. It fails with failure.ResourceInUse.
func (g *Graph) Unused(resource string) error {
	var users []string
	for _, m := range g.Models() {
		if Binds(m, resource) {
			users = append(users, violation.Owner(m.ModelKey()))
		}
	}
	if len(users) > 0 {
		return &failure.ResourceInUse{Resource: resource, Domain: g.domain, Dependents: users, Place: failure.AtPath("name")}
	}
	return nil
}
