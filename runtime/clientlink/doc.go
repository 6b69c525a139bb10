// Package clientlink lets a session use a client step of another node.
//
// The serving node has the session, and the owner has the step. On the serving node a remote stands for the step's
// handle, and on the owner a proxy stands for the session's client, so neither can tell the difference. All producers for
// one owner share a link, and each consumer has its own. A link lasts as long as it carries a handle.
//
//	serving node                owner
//	Open                  ─▶
//	                      ◀─    Terms        the session agrees, and reserves the credit
//	Open with a grant     ─▶                 the owner reserves it too, and attaches the proxy
//	                      ◀─    Admission
//	Submit                ─▶
//	                      ◀─    Admitting    the batch has its place in the window
//	Clear                 ─▶                 only now may it enter the graph
//	                      ◀─    Outcome
//	                      ◀─    Output
//	Settle                ─▶
//	                      ◀─    Settled
//	Close                 ─▶
//	                      ◀─    Ended        also refuses an Open
//
// After a lost link the serving node therefore knows that a batch which it has not cleared is NotAdmitted, and calls
// only the others Unknown (IC-494, IC-501). Nothing is sent twice: the client opens its handle again.
// Before a planned end, of a connection or of the serving node, handles finish what is under way.
//
// The package knows no session and no right, and stores nothing. Main type: Node.
package clientlink
