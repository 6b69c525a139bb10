package interconnect

import (
	"strings"

	"nervix/generated/failure"
	"nervix/generated/message"
	"nervix/generated/operation"
)

// outcome returns the error of a handler as one of the four remote failures. A transport failure that
// the handler met with a third node must not pass for one of this exchange.
func (x *exchange) outcome(err error) error {
	first, _ := failure.Of(err)
	switch first.(type) {
	case *failure.RemoteRejected, *failure.RemoteUnavailable, *failure.RemoteNotReady, *failure.RemoteFailed:
		return err
	}
	return (&failure.RemoteFailed{Subject: x.op.Name, Reason: reasonOf(err)}).WithCause(err)
}

// reasonOf returns the text of an error that may leave the process.
func reasonOf(err error) string {
	var texts []string
	for _, projection := range failure.Project(err) {
		texts = append(texts, projection.Message)
	}
	return strings.Join(texts, "; ")
}

// refusalOf returns the wire form of a failure of the named operation. Its causes stay here.
func refusalOf(err error, name string) *message.Refusal {
	refusal := func(ground message.Ground, subject, reason string) *message.Refusal {
		return &message.Refusal{Ground: ground, Subject: clip(subject), Reason: clip(reason)}
	}
	first, _ := failure.Of(err)
	switch f := first.(type) {
	case *failure.RemoteRejected:
		return refusal(message.GroundRejected, f.Subject, "")
	case *failure.RemoteUnavailable:
		return refusal(message.GroundUnavailable, f.Subject, "")
	case *failure.RemoteNotReady:
		return refusal(message.GroundNotReady, f.Subject, "")
	case *failure.RemoteFailed:
		return refusal(message.GroundFailed, f.Subject, f.Reason)
	case *failure.InterconnectFull:
		return refusal(message.GroundFull, f.Resource, "")
	case *failure.OperationUnserved:
		return refusal(message.GroundUnserved, name, "")
	case *failure.ExchangeMalformed:
		return refusal(message.GroundMalformed, name, f.Reason)
	}
	return refusal(message.GroundFailed, name, reasonOf(err))
}

// clip returns a text of which two always fit a notice.
func clip(text string) string {
	return strings.ToValidUTF8(text[:min(len(text), operation.MaxNoticeBytes/3)], "")
}

// failureOf returns the failure that a node sent.
func failureOf(r *message.Refusal, node string) error {
	switch r.Ground {
	case message.GroundRejected:
		return &failure.RemoteRejected{Subject: r.Subject}
	case message.GroundUnavailable:
		return &failure.RemoteUnavailable{Subject: r.Subject}
	case message.GroundNotReady:
		return &failure.RemoteNotReady{Subject: r.Subject}
	case message.GroundFailed:
		return &failure.RemoteFailed{Subject: r.Subject, Reason: r.Reason}
	case message.GroundFull:
		return &failure.InterconnectFull{Node: node, Resource: r.Subject}
	case message.GroundUnserved:
		return &failure.OperationUnserved{Node: node, Operation: r.Subject}
	case message.GroundMalformed:
		return malformed(r.Reason)
	}
	return malformed("a refusal has no known ground")
}
