package frontend

import (
	"cmp"

	"nervix/controlplane/access"
	"nervix/controlplane/inspect/definition"
	"nervix/generated/model"
	wire "nervix/generated/session"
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
	name := cmp.Or(s.Name, i.domain)
	lines, err := definition.Script(view, name, func(m model.Model) model.Model { return access.Visible(view, i.peer.User, name, m) })
	return answer{wire.Result{Lines: lines}, err}
}
