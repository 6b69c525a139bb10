// Package subscriptions delivers the rows of relays to subscribers, filtered, sampled and masked.
//
// A List owns the subscriptions of one domain and moves them from one execution to the next. No subscriber holds a
// relay back for longer than HoldLimit. The package knows no task and no other node: it is given the relay to attach to.
package subscriptions
