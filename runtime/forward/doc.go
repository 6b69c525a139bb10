// Package forward carries batches between a relay on this cluster node and the same relay on another one.
//
// It owns the encoding of batches, their admission, and the way back of their acknowledgements. It knows no graph:
// package execution says which channels exist, and tasks of package node stand at both ends.
//
//	node A                     owner B                          node C
//	producer → Sender ───────► Receiver → relay ─┬─► consumers
//	                                             └─ Sender ───► Receiver → relay → consumers
//
// # A delivery
//
// A channel has one batch on its way, so it keeps the order. The Sender offers the batch. The Receiver reserves
// memory, takes the body, and admits the batch as soon as its queue has room. Without room it answers WAITING after
// a moment. The Sender repeats its offer after that, and after a lost connection too. The Receiver remembers the last
// batch of its channel, so no body travels or is admitted twice. The task at the Sender joins the batches that queue meanwhile.
//
// A busy channel keeps its stream while sources await all its rows. A small body then comes with its offer. A node that cannot
// take it says so at once, and the Sender goes back to asking first. See interconnect.KeptStream.
//
// A Receiver that has ended takes that memory with it. A batch whose body it may have had is indeterminate: its rows
// fail, and nothing repeats it but its source. A node that stops in order therefore finishes its receivers first.
// A Sender that is stopped, or whose peer is lost during a drain, keeps the rows that it has not sent and that no source
// awaits, for the next owner.
//
// # Revisions
//
// Nodes install a revision at different moments. An offer carries the Stamp of its sender, and waits until the
// receiver runs that revision or a later one. The sender may count on a consumer that only the new revision has.
//
// # Acknowledgements
//
// Rows that no source awaits are done when they are admitted. The others are registered under a number that never
// repeats. The receiving Port reports a batch when its last row is settled, and all other news and all registrations
// that it still holds every 100 ms. The answer names the rows whose source has given up, and the batches that it hurries.
//
// After one second without a report, the ACK TIMEOUT of their sources begins to run. After fifteen the rows fail.
// An emitter therefore holds a row back after one second without an answer. See ack.Standing.
//
// Awaited rows count against the memory budget at both ends. While the budget of the Receiver is full, a channel that
// has such rows there takes no further body.
//
// Main types: Port, Channel, Sender, Receiver, Shape.
//
// # Rows without a source that a failover loses
//
// NO_ACK rows that waited for a lost node go to the new owners, with three exceptions, which count as lost:
//
//   - a batch that the lost node may have got;
//   - rows for a step whose new owner has got the same rows for another step. A failover avoids such an owner, unless a
//     cordon or a placement asks for it;
//   - rows for a node that was lost while a STOP drained, or while another change was being installed.
package forward
