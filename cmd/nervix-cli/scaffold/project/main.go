//go:build wasip1

// This guest adds a running total to the orders of each tenant.
package main

import "nervix/cmd/nervix-cli/scaffold/guest"

// total is the state of one branch. Its exported fields are saved.
type total struct {
	Sum float64
}

func init() {
	guest.Register(func(guest.Branch) *total { return new(total) })
}

// Process gets rows of its own tenant, in their order.
func (t *total) Process(in *guest.Batch, out *guest.Output) error {
	amount, to := in.Float64("amount"), out.Route("totals")
	sum := to.Float64("sum")
	for row := range in.Len() {
		if amount.At(row) < 0 {
			out.Fail(in.Row(row), "the amount is negative")
			continue
		}
		t.Sum += amount.At(row)
		to.Emit(in.Row(row)) // the other fields come from the input, by name
		sum.Append(t.Sum)
	}
	return nil
}

// main is never called: Nervix calls the guest.
func main() {}
