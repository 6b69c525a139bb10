package clientlink

import (
	"strings"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/revision"
	"nervix/runtime/handle"
	"nervix/runtime/interconnect"
)

// wordOf returns what a session needs of some terms. The records of a revision may differ between releases, and do not travel.
func wordOf(terms handle.Terms) *message.HandleTerms {
	d := terms.Delivery
	word := &message.HandleTerms{
		Contract: terms.Contract, Window: d.Window, AckTimeout: d.AckTimeout, Backoff: d.Retry.Backoff, MaxBackoff: d.Retry.Max,
		Rows: terms.Rows, Bytes: terms.Bytes, Admitting: terms.Admitting, Epoch: terms.Epoch,
	}
	for i, f := range terms.Schema.Fields {
		word.Fields = append(word.Fields, message.HandleField{
			Name: f.Name, Type: f.Type, Declared: terms.Types[i], Nullable: f.Nullable, Sensitive: f.Sensitive, Document: f.Document,
		})
	}
	return word
}

func termsOf(word *message.HandleTerms) handle.Terms {
	terms := handle.Terms{
		Schema: &revision.Schema{}, Contract: word.Contract, Rows: word.Rows, Bytes: word.Bytes, Admitting: word.Admitting, Epoch: word.Epoch,
		Delivery: revision.Delivery{Window: word.Window, AckTimeout: word.AckTimeout, Retry: revision.Retry{Backoff: word.Backoff, Max: word.MaxBackoff}},
	}
	for _, f := range word.Fields {
		terms.Types = append(terms.Types, f.Declared)
		terms.Schema.Fields = append(terms.Schema.Fields, revision.Field{Name: f.Name, Type: f.Type, Nullable: f.Nullable, Sensitive: f.Sensitive, Document: f.Document})
	}
	return terms
}

// faultOf returns all that a client of the owner itself would be told of an error; nil for none.
func faultOf(err error) *message.Fault {
	if faults := faultsOf(failure.Project(err)); len(faults) > 0 {
		return &faults[0]
	}
	return nil
}

func faultsOf(projections []failure.Projection) (faults []message.Fault) {
	// A text that cannot be encoded would end the link of all producers.
	valid := func(text string) string { return strings.ToValidUTF8(text, "\uFFFD") }
	for _, p := range projections {
		fault := message.Fault{Code: string(p.Code), Class: p.Class.Error(), Message: valid(p.Message), Hint: valid(p.Hint), Causes: faultsOf(p.Causes)}
		for _, field := range p.Fields {
			fault.Fields = append(fault.Fields, message.FaultField{Name: field.Name, Value: valid(field.Value)})
		}
		faults = append(faults, fault)
	}
	return faults
}

func errorOf(fault *message.Fault) error {
	if fault == nil {
		return nil
	}
	return interconnect.Carried(*fault)
}
