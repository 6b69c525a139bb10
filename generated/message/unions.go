// Code generated from spec/ by go generate. DO NOT EDIT.

package message

// ClientWord: What the two ends of a link say about a handle.
//
// It is sealed; its variants are pointers to the structs listed in its visitor.
type ClientWord interface {
	isClientWord()
}

func (*HandleOpen) isClientWord()      {}
func (*HandleTerms) isClientWord()     {}
func (*HandleAdmission) isClientWord() {}
func (*HandleSubmit) isClientWord()    {}
func (*HandleAdmitting) isClientWord() {}
func (*HandleClear) isClientWord()     {}
func (*HandleOutcome) isClientWord()   {}
func (*HandleOutput) isClientWord()    {}
func (*HandleSettle) isClientWord()    {}
func (*HandleSettled) isClientWord()   {}
func (*HandleClose) isClientWord()     {}
func (*HandleEnded) isClientWord()     {}

// ClientWordVisitor has one method per variant, so that a new variant fails to compile until
// every visitor deals with it.
type ClientWordVisitor[R any] interface {
	VisitHandleOpen(*HandleOpen) R
	VisitHandleTerms(*HandleTerms) R
	VisitHandleAdmission(*HandleAdmission) R
	VisitHandleSubmit(*HandleSubmit) R
	VisitHandleAdmitting(*HandleAdmitting) R
	VisitHandleClear(*HandleClear) R
	VisitHandleOutcome(*HandleOutcome) R
	VisitHandleOutput(*HandleOutput) R
	VisitHandleSettle(*HandleSettle) R
	VisitHandleSettled(*HandleSettled) R
	VisitHandleClose(*HandleClose) R
	VisitHandleEnded(*HandleEnded) R
}

// VisitClientWord calls the method of the value's variant; value must not be nil.
func VisitClientWord[R any](value ClientWord, visitor ClientWordVisitor[R]) R {
	switch v := value.(type) {
	case *HandleOpen:
		return visitor.VisitHandleOpen(v)
	case *HandleTerms:
		return visitor.VisitHandleTerms(v)
	case *HandleAdmission:
		return visitor.VisitHandleAdmission(v)
	case *HandleSubmit:
		return visitor.VisitHandleSubmit(v)
	case *HandleAdmitting:
		return visitor.VisitHandleAdmitting(v)
	case *HandleClear:
		return visitor.VisitHandleClear(v)
	case *HandleOutcome:
		return visitor.VisitHandleOutcome(v)
	case *HandleOutput:
		return visitor.VisitHandleOutput(v)
	case *HandleSettle:
		return visitor.VisitHandleSettle(v)
	case *HandleSettled:
		return visitor.VisitHandleSettled(v)
	case *HandleClose:
		return visitor.VisitHandleClose(v)
	case *HandleEnded:
		return visitor.VisitHandleEnded(v)
	}
	panic("message: nil ClientWord")
}
