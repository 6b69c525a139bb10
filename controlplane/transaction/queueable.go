package transaction

import (
	"nervix/generated/failure"
	"nervix/generated/statement"
)

// Queueable reports whether a statement becomes the content of a transaction. It fails with
// failure.NotQueueable for what a session must run outside of one.
func Queueable(s statement.Statement) error {
	if s.Class().IsQueued() {
		return nil
	}
	return &failure.NotQueueable{Form: s.Form()}
}
