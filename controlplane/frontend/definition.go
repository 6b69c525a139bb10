package frontend

import (
	"cmp"
	"errors"
	"strings"

	"nervix/controlplane/access"
	"nervix/controlplane/apply"
	"nervix/controlplane/inspect"
	"nervix/controlplane/inspect/definition"
	"nervix/controlplane/registry"
	"nervix/controlplane/state"
	"nervix/generated/document"
	"nervix/generated/failure"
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
	return linesOf(i.script(view, cmp.Or(s.Name, i.domain)))
}

// VisitShowText gives the kept text only to those who see CONFIG values, because its comments may hold some too.
func (i immediate) VisitShowText(s *statement.ShowText) answer {
	view, err := i.server.read(i.ctx)
	if err != nil {
		return answer{err: err}
	}
	d, err := view.Domain(i.domain)
	if err != nil {
		return answer{err: err}
	}
	leave, err := i.server.checks.turn(i.ctx)
	if err != nil {
		return answer{err: err}
	}
	defer leave()
	present, err := i.present(view, i.domain)
	if err != nil {
		return answer{err: err}
	}
	shown := &document.DomainText{Domain: i.domain, Withheld: !access.Holds(view, i.peer.User, statement.RightChange, i.domain)}
	if !shown.Withheld {
		shown.Text, shown.Applied = present.Shown(d.Record.Text)
	}
	if !shown.Applied {
		shown.Text, err = present.Short(i.ctx)
	}
	if err != nil {
		return answer{err: err}
	}
	return documented(shown, s.Format, func(d *document.DomainText) wire.Result {
		return wire.Result{Lines: strings.Split(strings.TrimSuffix(d.Text, "\n"), "\n")}
	})
}

// present returns a domain, which need not exist, as the user may see it.
func (c *conversation) present(view *state.View, domain string) (*apply.Domain, error) {
	lines, err := c.script(view, domain)
	if err != nil && !errors.Is(err, failure.CodeUnknownDomain) {
		return nil, err
	}
	present, err := apply.DomainOf(domain, strings.Join(lines, "\n"))
	if err == nil {
		present.Upgrading = !view.Raised()
	}
	return present, err
}

// script returns the lines of SHOW CREATE DOMAIN as the user may see them. The apply of earlier clients parses them,
// and knows no ACK PARALLEL of a queue. So that is left out where it is the default.
func (c *conversation) script(view *state.View, domain string) ([]string, error) {
	return inspect.Script(view, domain, func(m model.Model) *statement.CreateModel {
		return &statement.CreateModel{Model: access.Visible(view, c.peer.User, domain, m), OpenMode: registry.HasDefaultMode(m)}
	})
}
