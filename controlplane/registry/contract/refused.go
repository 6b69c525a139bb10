package contract

import (
	"slices"

	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/shape"
)

// generalRoute checks ON GENERAL ERROR SEND TO of an ingestor; nil stays nil.
func (r *resolver) generalRoute(m *model.GeneralRoute, ingestor *frame) *ErrorPolicy {
	if m == nil {
		return nil
	}
	const path = "general_route"
	relay := r.relay(m.Relay)
	if relay == nil {
		return nil
	}
	refused, send := refusedShape(ingestor.input), &model.SendError{Relay: m.Relay, Set: m.Set}
	if len(send.Set) == 0 {
		send.Set = errorFieldsByName(relay.Shape, refused)
	}
	if len(send.Set) == 0 {
		r.report.Add(path, &failure.MisplacedClause{
			Clause: "SET", Requirement: "is required, because the relay has no field such as payload, bytes, source or reason",
		})
		return nil
	}
	policy := r.policy(path, send, failing{frame: frame{refused: refused, headers: ingestor.headers}, branches: []string{""}})
	return &policy
}

// refusedShape returns the scope error of a refused record. The payload holds every field of the
// decoded row, so one sensitive field makes it sensitive.
func refusedShape(decoded *typing.Shape) *typing.Shape {
	refused := fixed("the refused record", shape.RefusedRecord())
	sensitive := slices.ContainsFunc(decoded.Fields, func(field typing.Field) bool { return field.Sensitive })
	for _, form := range []int{shape.RefusedRecordPayload, shape.RefusedRecordPayloadBase64, shape.RefusedRecordBytes} {
		refused.Fields[form].Sensitive = sensitive
	}
	refused.Fields = append(refused.Fields, errorShape.Fields...)
	return refused
}

// errorFieldsByName returns name = error.name for every name that both shapes have.
func errorFieldsByName(target, refused *typing.Shape) (set []model.Assignment) {
	for _, field := range target.Fields {
		if _, known := refused.Find(field.Name); known {
			set = append(set, model.Assignment{Target: field.Name, Value: &model.FieldReference{Scope: model.ScopeError, Field: field.Name}})
		}
	}
	return set
}
