package frontend

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"nervix/controlplane/access"
	"nervix/controlplane/inspect"
	"nervix/controlplane/planner"
	"nervix/controlplane/resource/distribution"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/model"
	"nervix/generated/record"
	wire "nervix/generated/session"
	"nervix/generated/statement"
	"nervix/grammar"
)

// immediate answers one statement that is no ordered command.
type immediate struct {
	ctx context.Context
	*conversation
	domain string
}

type answer struct {
	result wire.Result
	err    error
}

func linesOf(lines []string, err error) answer { return answer{wire.Result{Lines: lines}, err} }

// misrouted refuses an ordered command, which Execute hands to the command service instead.
func misrouted(s statement.Statement) answer {
	return answer{err: &failure.NotExecutable{Form: s.Form()}}
}

// inDomain answers a read of the selected domain.
func (i immediate) inDomain(read func(*inspect.Subject) ([]string, error)) answer {
	subject, err := i.server.subject(i.ctx, i.domain)
	if err != nil {
		return answer{err: err}
	}
	return linesOf(read(subject))
}

// inRuntime answers a read that would be wrong while the domain is not up.
func (i immediate) inRuntime(read func(*inspect.Subject) ([]string, error)) answer {
	subject, err := i.server.installed(i.ctx, i.domain)
	if err != nil {
		return answer{err: err}
	}
	return linesOf(read(subject))
}

func (immediate) VisitModel(s statement.ModelStatement) answer   { return misrouted(s) }
func (immediate) VisitEffect(s statement.EffectStatement) answer { return misrouted(s) }
func (immediate) VisitAdmin(s statement.AdminStatement) answer   { return misrouted(s) }
func (immediate) VisitTx(s statement.TxStatement) answer         { return misrouted(s) }

func (immediate) VisitClient(s statement.ClientStatement) answer {
	return answer{err: &failure.ClientStatement{Form: s.Form()}}
}

func (i immediate) VisitRead(s statement.ReadStatement) answer {
	return statement.VisitReadStatement(s, i)
}

func (i immediate) VisitReadTx(s statement.ReadTxStatement) answer {
	return statement.VisitReadTxStatement(s, i)
}

func (i immediate) VisitSession(s statement.SessionStatement) answer {
	return statement.VisitSessionStatement(s, i)
}

func (i immediate) VisitCreateSubscription(s *statement.CreateSubscription) answer {
	if _, err := i.server.installed(i.ctx, i.domain); err != nil {
		return answer{err: err}
	}
	return linesOf(i.subscribe(i.ctx, i.domain, s))
}

func (i immediate) VisitDeleteSubscription(s *statement.DeleteSubscription) answer {
	return linesOf(i.unsubscribe(s))
}

func (i immediate) VisitDescribeTransaction(s *statement.DescribeTransaction) answer {
	result, err := i.describeTransaction(i.ctx, s)
	return answer{result, err}
}

func (i immediate) VisitDescribeRelocation(s *statement.DescribeRelocation) answer {
	if err := i.previewsMoves(s); err != nil {
		return answer{err: err}
	}
	plan, err := i.server.Commands.Handoffs().Relocate(i.domain, &s.Relocation)
	if err != nil {
		return answer{err: err}
	}
	return linesOf(plan.Lines, nil)
}

func (i immediate) VisitDescribeRebalance(s *statement.DescribeRebalance) answer {
	if err := i.previewsMoves(s); err != nil {
		return answer{err: err}
	}
	return linesOf(i.server.Commands.Handoffs().DescribeRebalance(s.Domain))
}

// previewsMoves brings the local view up to date, and fails while the cluster can move nothing.
func (i immediate) previewsMoves(s statement.Statement) error {
	view, err := i.server.read(i.ctx)
	if err != nil {
		return err
	}
	return view.RequireReplication(s.Form())
}

func (i immediate) VisitShowTransactions(*statement.ShowTransactions) answer {
	// The local view is enough, so that any node can answer without a leader (CP-173).
	list := transaction.List(i.server.Commands.View(), i.server.now())
	all := len(list)
	list = slices.DeleteFunc(list, func(t transaction.Summary) bool { return t.Owner != i.peer.User && !i.mayRead(t.Domain) })
	lines := inspect.Hidden("", all-len(list), "transaction(s)")
	if len(list) > 0 || all == 0 {
		lines = append(transaction.Lines(list), lines...)
	}
	return linesOf(lines, nil)
}

func (i immediate) VisitShowClusterStatus(s *statement.ShowClusterStatus) answer {
	i.server.refresh(i.ctx) // It may fail: the status is needed most when there is no leader.
	topic := message.TopicDescription
	if s.Format == statement.FormatJson {
		topic = message.TopicVitals
	}
	readings := append(i.server.ask(i.ctx, message.Subject{Topic: topic}), inspect.Reading{Node: i.server.Peers.Self, Readings: i.server.troubles(topic)})
	cluster, view := i.server.Cluster(), i.server.Commands.View()
	for _, reading := range readings {
		cluster.Waits, cluster.Troubles = append(cluster.Waits, reading.Waits...), append(cluster.Troubles, reading.Troubles...)
	}
	if s.Format == statement.FormatJson {
		return documented(inspect.StatusDocument(cluster, view, readings, i.mayRead), s.Format, nil)
	}
	return linesOf(inspect.Status(cluster, view, i.mayRead), nil)
}

func (i immediate) VisitShowCreate(s *statement.ShowCreate) answer {
	return i.inDomain(func(d *inspect.Subject) ([]string, error) {
		found, err := find(d, s.Key)
		if err != nil {
			return nil, err
		}
		return []string{grammar.Render(access.Visible(i.server.Commands.View(), i.peer.User, i.domain, found))}, nil
	})
}

func (i immediate) VisitShowPlacements(*statement.ShowPlacements) answer {
	return i.inDomain(func(d *inspect.Subject) ([]string, error) { return inspect.Placements(d.Graph), nil })
}

func (i immediate) VisitShowUDFs(*statement.ShowUDFs) answer {
	return i.inDomain(func(d *inspect.Subject) ([]string, error) { return inspect.Functions(d.Graph), nil })
}

func (i immediate) VisitShowState(s *statement.ShowState) answer {
	return i.atOwner(model.Key{Kind: model.KindRelay, Name: s.Relay}, s)
}

func (i immediate) VisitLookup(s *statement.Lookup) answer {
	return i.inRuntime(func(d *inspect.Subject) ([]string, error) { return d.Lookup(s) })
}

func (i immediate) VisitDescribeDomain(*statement.DescribeDomain) answer {
	_, absent := i.server.installed(i.ctx, i.domain)
	if errors.Is(absent, failure.ClassRedirect) {
		return answer{err: absent}
	}
	return i.inDomain(func(d *inspect.Subject) ([]string, error) {
		d.Absent, d.Elsewhere = cmp.Or(absent, d.Absent), i.server.survey(i.ctx, i.domain)
		d.Troubles = i.server.Host.Troubles(i.domain)
		return d.DomainLines(), nil
	})
}

func (i immediate) VisitDescribeModel(s *statement.DescribeModel) answer {
	described := i.atOwner(s.Key, s)
	if described.err != nil || s.Key.Kind != model.KindWasmProcessor {
		return described
	}
	// Clients get the typed state of a WASM processor beside its text (CC-109).
	typed := described
	if s.Format != statement.FormatJson {
		typed = i.atOwner(s.Key, &statement.DescribeModel{Key: s.Key, Format: statement.FormatJson})
	}
	described.result.Document, described.err = strings.Join(typed.result.Lines, ""), typed.err
	return described
}

func (i immediate) VisitDescribeResource(s *statement.DescribeResource) answer {
	return i.inDomain(func(d *inspect.Subject) ([]string, error) {
		view := i.server.Commands.View()
		found, err := view.Resource(d.Graph.Domain(), s.Name)
		if err != nil {
			return nil, err
		}
		return inspect.Resource(found, s.Version, i.server.Resources, i.server.Cluster().Self, i.server.replicas(i.ctx, found))
	})
}

// replicas asks the nodes of a cluster which versions of a resource they have.
func (s *Server) replicas(ctx context.Context, r *record.Resource) []distribution.Replica {
	roots := make([][]byte, len(r.Versions))
	for i := range r.Versions {
		roots[i] = r.Versions[i].Root
	}
	return s.Peers.Replicas(ctx, roots)
}

// find returns a model of the domain that a statement names.
func find(subject *inspect.Subject, key model.Key) (model.Model, error) {
	if found, exists := subject.Graph.Find(key); exists {
		return found, nil
	}
	return nil, &failure.UnknownModel{Kind: key.Kind.Text(), Model: key.Name, Domain: subject.Graph.Domain(), Place: failure.AtPath("key.name")}
}

// Retained counts the rows in the state of each part of a domain, on all nodes that answer. A domain that is not
// installed has none, because its repair must not depend on the counts.
func (s *Server) Retained(ctx context.Context, domain string) func(model.Key) int {
	subject, err := s.installed(ctx, domain)
	if err != nil || subject.Snapshot == nil {
		return func(model.Key) int { return 0 }
	}
	subject.Elsewhere = s.survey(ctx, domain)
	return func(key model.Key) int {
		all, _ := subject.Inspect(planner.Identity(key))
		return all.Retained
	}
}

// Unready tells why each step of a domain has no working connection, on all nodes that answer.
func (s *Server) Unready(ctx context.Context, domain string) func(model.Key) error {
	subject, err := s.subject(ctx, domain)
	if err != nil {
		return func(model.Key) error { return nil }
	}
	subject.Elsewhere = s.survey(ctx, domain)
	return func(key model.Key) error {
		if all, _ := subject.Inspect(planner.Identity(key)); all.Readiness != nil {
			return all.Readiness.Err
		}
		return nil
	}
}

// describeTransaction answers DESCRIBE TRANSACTION, beside the session's transaction or not.
func (c *conversation) describeTransaction(ctx context.Context, s *statement.DescribeTransaction) (wire.Result, error) {
	inspection, err := c.server.Commands.Inspect(ctx, c.caller(), s.Transaction, s.Operation)
	if err != nil {
		return wire.Result{}, err
	}
	if err := access.Require(c.server.Commands.View(), c.peer.User, s.Form(), statement.RightRead, inspection.Domain); err != nil {
		return wire.Result{}, c.denied(inspection.Domain, s, err)
	}
	inspection.CountDiscards(c.server.Retained(ctx, inspection.Domain))
	document, err := inspection.JSON()
	if err != nil {
		return wire.Result{}, err
	}
	if s.Format == statement.FormatJson {
		return wire.Result{Lines: []string{document}, Document: document}, nil
	}
	return wire.Result{Lines: inspection.Lines(), Document: document}, nil
}
