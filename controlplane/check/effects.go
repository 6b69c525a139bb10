package check

import (
	"nervix/generated/failure"
	"nervix/generated/statement"
)

// effects takes each kind of statement and returns what the server would answer, as far as the script
// tells. Model statements are gathered and judged later: within a transaction because only their sum
// counts, otherwise as long as judging them together says the same as judging each where it stands.
type effects struct {
	*Checker
	// d is the selected domain. It is set for every statement that needs one.
	d  *domain
	at *entry
}

func (e effects) gather() { e.d.run = append(e.d.run, *e.at) }

func (e effects) VisitCreateModel(s *statement.CreateModel) error {
	key := s.Model.ModelKey()
	if _, found := e.d.graph.Find(key); !e.transaction && s.OrReplace && (found || e.d.keys[key]) {
		e.settle()
		e.d.renew(key)
		e.alone(e.at)
	} else if e.transaction || s.Short == nil && e.creates(e.at, s) {
		e.gather()
	} else if s.Short != nil && e.creates(e.at, s) {
		e.alone(e.at) // a server expands it before it sees the next statement
	}
	return nil
}

func (e effects) VisitAlterModel(s *statement.AlterModel) error {
	if !e.transaction && (!apart(s) || e.d.keys[s.Key]) {
		e.alone(e.at)
		return nil
	}
	e.d.altering, e.d.keys[s.Key] = true, true
	e.gather()
	return nil
}

func (e effects) VisitDropModel(s *statement.DropModel) error {
	if e.transaction {
		e.gather()
		return nil
	}
	e.settle()
	unresolved := e.d.unresolved[s.Key]
	if e.alone(e.at); unresolved {
		delete(e.d.unresolved, s.Key)
		delete(e.d.unknown, s.Key)
	}
	return nil
}

func (e effects) VisitRebindResource(*statement.RebindResource) error {
	e.alone(e.at)
	return nil
}

func (e effects) VisitUseDomain(s *statement.UseDomain) error {
	e.use(e.at, s)
	return nil
}

func (e effects) VisitBegin(*statement.Begin) error { return e.begin(e.at) }

func (e effects) VisitAttachTransaction(*statement.AttachTransaction) error { return e.begin(e.at) }

func (e effects) VisitCommit(*statement.Commit) error { return e.end() }

func (e effects) VisitRevert(*statement.Revert) error {
	e.discard()
	return e.end()
}

func (e effects) VisitCreateDomain(s *statement.CreateDomain) error { return e.createDomain(s) }

func (e effects) VisitDropDomain(s *statement.DropDomain) error { return e.dropDomain(s) }

func (e effects) VisitCreateUser(s *statement.CreateUser) error {
	if s.Password == "" {
		return &failure.EmptyPassword{}
	}
	if e.users[s.Name] && !s.IfNotExists {
		return &failure.DuplicateUser{User: s.Name, Place: failure.AtPath("name")}
	}
	e.users[s.Name] = true
	return nil
}

func (effects) VisitAlterUser(s *statement.AlterUser) error {
	if s.Password == "" {
		return &failure.EmptyPassword{}
	}
	return nil
}

func (e effects) VisitDropUser(s *statement.DropUser) error {
	delete(e.users, s.Name)
	return nil
}

func (e effects) VisitDescribeTransaction(s *statement.DescribeTransaction) error {
	if s.Transaction == "" && !e.transaction {
		return &failure.NoAttachedTransaction{}
	}
	return nil
}

func (e effects) VisitCreateSubscription(s *statement.CreateSubscription) error {
	return e.subscribe(s)
}

func (e effects) VisitDeleteSubscription(s *statement.DeleteSubscription) error {
	if !e.subscriptions[s.Name] {
		return &failure.UnknownSubscription{Subscription: s.Name, Place: failure.AtPath("name")}
	}
	delete(e.subscriptions, s.Name)
	return nil
}

func (e effects) VisitStartDomain(*statement.StartDomain) error {
	if e.d.created && e.d.running {
		return &failure.DomainRunning{Domain: e.d.name}
	}
	e.d.running = true
	return nil
}

func (e effects) VisitStopDomain(*statement.StopDomain) error {
	if e.d.created && !e.d.running {
		return &failure.DomainStopped{Domain: e.d.name}
	}
	e.d.running = false
	return nil
}

func (e effects) VisitCreateResource(s *statement.CreateResource) error {
	if _, exists := e.d.resources[s.Name]; exists {
		if !s.IfNotExists {
			return &failure.DuplicateResource{Resource: s.Name, Place: failure.AtPath("name")}
		}
		return nil
	}
	e.d.resources[s.Name] = 0
	return nil
}

func (e effects) VisitDropResource(s *statement.DropResource) error {
	if err := e.d.describeResource(&statement.DescribeResource{Name: s.Name}); err != nil && !s.IfExists {
		return err
	}
	if err := e.d.graph.Unused(s.Name); err != nil {
		return err
	}
	delete(e.d.resources, s.Name)
	return nil
}

func (e effects) VisitUploadResource(s *statement.UploadResource) error {
	if _, exists := e.d.resources[s.Name]; !exists && !e.d.unresolvedResources[s.Name] && !e.d.lenient {
		e.d.misplaced()
		return &failure.UnknownResource{Resource: s.Name, Domain: e.d.name, Place: failure.AtPath("name")}
	}
	e.d.resources[s.Name]++
	return nil
}

func (e effects) VisitDescribeResource(s *statement.DescribeResource) error {
	return e.d.describeResource(s)
}

func (e effects) VisitResetState(s *statement.ResetState) error { return e.d.reset(s) }

func (e effects) VisitRewindIngestor(s *statement.RewindIngestor) error { return e.d.rewind(s) }

func (e effects) VisitShowCreate(s *statement.ShowCreate) error {
	return e.d.addressed(s.Key, s.Entity)
}

func (e effects) VisitShowState(s *statement.ShowState) error { return e.d.showState(s) }

func (e effects) VisitDescribeModel(s *statement.DescribeModel) error { return e.d.describe(s) }

func (e effects) VisitLookup(s *statement.Lookup) error { return e.d.lookup(s) }

func (e effects) VisitRelocate(s *statement.Relocate) error { return e.d.relocation(&s.Relocation) }

func (e effects) VisitDescribeRelocation(s *statement.DescribeRelocation) error {
	return e.d.relocation(&s.Relocation)
}

// A script tells nothing that the following statements could get wrong.

func (effects) VisitAlterDomain(*statement.AlterDomain) error             { return nil }
func (effects) VisitSetDomainText(*statement.SetDomainText) error         { return nil }
func (effects) VisitShowText(*statement.ShowText) error                   { return nil }
func (effects) VisitShowClusterStatus(*statement.ShowClusterStatus) error { return nil }
func (effects) VisitShowPlacements(*statement.ShowPlacements) error       { return nil }
func (effects) VisitShowModels(*statement.ShowModels) error               { return nil }
func (effects) VisitShowCreateDomain(*statement.ShowCreateDomain) error   { return nil }
func (effects) VisitShowGraph(*statement.ShowGraph) error                 { return nil }
func (effects) VisitShowTraffic(*statement.ShowTraffic) error             { return nil }
func (effects) VisitShowErrors(*statement.ShowErrors) error               { return nil }
func (effects) VisitResetDropped(*statement.ResetDropped) error           { return nil }
func (effects) VisitShowUDFs(*statement.ShowUDFs) error                   { return nil }
func (effects) VisitShowTransactions(*statement.ShowTransactions) error   { return nil }
func (effects) VisitDescribeDomain(*statement.DescribeDomain) error       { return nil }
func (effects) VisitCordonNode(*statement.CordonNode) error               { return nil }
func (effects) VisitUncordonNode(*statement.UncordonNode) error           { return nil }
func (effects) VisitDrainNode(*statement.DrainNode) error                 { return nil }
func (effects) VisitDropNode(*statement.DropNode) error                   { return nil }
func (effects) VisitRebalance(*statement.Rebalance) error                 { return nil }
func (effects) VisitDescribeRebalance(*statement.DescribeRebalance) error { return nil }
func (effects) VisitListDomains(*statement.ListDomains) error             { return nil }
func (effects) VisitBackup(*statement.Backup) error                       { return nil }
func (effects) VisitRestore(*statement.Restore) error                     { return nil }
func (effects) VisitDescribeBackup(*statement.DescribeBackup) error       { return nil }
func (effects) VisitGrantRight(*statement.GrantRight) error               { return nil }
func (effects) VisitRevokeRight(*statement.RevokeRight) error             { return nil }
func (effects) VisitCreateToken(*statement.CreateToken) error             { return nil }
func (effects) VisitDropToken(*statement.DropToken) error                 { return nil }
func (effects) VisitShowUsers(*statement.ShowUsers) error                 { return nil }
func (effects) VisitShowGrants(*statement.ShowGrants) error               { return nil }
func (effects) VisitShowTokens(*statement.ShowTokens) error               { return nil }
