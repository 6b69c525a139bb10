package command

import (
	"context"

	"nervix/controlplane/state"
	"nervix/controlplane/transaction"
	"nervix/generated/failure"
	"nervix/generated/machine"
	"nervix/generated/record"
)

// reported stores the report of an OPEN transaction that is about to end without COMMIT, and returns the
// transaction at the position of that report. Storing one with every append would make a transaction cost
// the square of its statements.
func (s *Service) reported(ctx context.Context, id string) (*record.Transaction, error) {
	for range attempts {
		in := s.inputs(true)
		t, err := in.View.Transaction(id)
		if err != nil || machine.TransactionState(t.State) != machine.TransactionStateOpen || in.View.Reported(t) {
			return t, err
		}
		if err = s.storeReport(ctx, in, t); err != nil && !undecided(ctx, err) {
			// A queue that no longer fits its domain, or whose report is too large, must still be able to end.
			_, err = s.try(ctx, &record.StoreReport{
				Preview: *t.Preview, Incomplete: state.Faults(err)[0].Message, Steps: []record.Step{{Number: 1, First: 1, Last: t.Operations}},
			})
		}
		if err != nil {
			return nil, err
		}
	}
	return nil, &failure.InputsChanging{Attempts: attempts}
}

func (s *Service) storeReport(ctx context.Context, in transaction.Inputs, t *record.Transaction) error {
	plan, err := transaction.Compute(in, t.Domain, in.View.Statements(t.ID))
	if err != nil {
		return err
	}
	report, err := plan.Report()
	if err != nil {
		return err
	}
	_, err = s.try(ctx, &record.StoreReport{
		Preview: plan.Preview(t.ID, t.Operations), Incomplete: plan.Incomplete, Steps: report.Steps, Topologies: report.Content(in.View, report.Steps),
	})
	return err
}
