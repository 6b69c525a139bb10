package frontend

import (
	"cmp"

	"nervix/controlplane/access"
	"nervix/controlplane/inspect"
	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/generated/model"
	"nervix/generated/statement"
)

func (i immediate) VisitShowModels(*statement.ShowModels) answer {
	view, err := i.server.read(i.ctx)
	if err != nil {
		return answer{err: err}
	}
	d, err := view.Domain(i.domain)
	if err != nil {
		return answer{err: err}
	}
	return answer{result: definition.Models(d.Schedule.Models, view.Resources(i.domain))}
}

func (i immediate) VisitShowCreateDomain(s *statement.ShowCreateDomain) answer {
	view, err := i.server.read(i.ctx)
	if err != nil {
		return answer{err: err}
	}
	return linesOf(i.script(view, cmp.Or(s.Name, i.domain)))
}

// script returns the lines of SHOW CREATE DOMAIN as the user may see them. The apply of earlier clients parses them,
// and knows no ACK PARALLEL of a queue. So that is left out where it is the default.
func (c *conversation) script(view *state.View, domain string) ([]string, error) {
	return inspect.Script(view, domain, func(m model.Model) *statement.CreateModel {
		return &statement.CreateModel{Model: access.Visible(view, c.peer.User, domain, m), OpenMode: registry.HasDefaultMode(m)}
	})
}
