// Package replica keeps the saved state of a step on the disks of several nodes, and hands it from one owner to the next.
//
// It has both ends: the Reign of the owner of a place, and the Node that stores and answers for the owners on other
// nodes. It moves the chains of package nodestate and never decodes them. It chooses neither owners nor replicas: it
// reads them from the Log, and proposes only the beginning of a reign and the names of the holders.
//
// A reign is one run of an owner over a place, numbered by the entry of the log that began it. The replicas are the
// nodes that the schedule wants to have a copy. The holders are those that have every confirmed write.
//
// # Succession
//
// Restart, failover and handoff are the same steps (succession.go):
//
//  1. Begin a reign in the log.
//  2. Fence: ask the holders for their positions. One answer stops the former owner, which needs all of them to confirm.
//  3. Choose the newest copy, and fetch it unless it is here.
//  4. Confirm it under the new reign. Only then is it loaded, so no task ever starts from state that may be lost again.
//
// A partition that a split has made chooses the copy of its ancestor in the same way, until it has holders of its own. It
// takes only its share of that, which the caller's Dealer makes (inherit.go).
//
// # A write
//
// The owner commits a write while one goroutine brings it to the replicas (confirm.go). A replica that lacks the write
// before gets the chain from the owner's disk instead, so an idle or stopped step is copied like any other. A silent
// replica fails no write: senders would repeat rows that the state has. The write waits until the leader names another.
//
// # Invariants
//
//  1. Every holder has every confirmed write. One whose disk was emptied gets them again unasked.
//  2. Write returns nil only for a confirmed write.
//  3. A reign is ready only when the copy that it has chosen is confirmed.
//  4. A node that has applied the beginning of a reign stores no write of an earlier one, not even its own.
//  5. A write is confirmed only when the holders in the log are the owner and its replicas.
//  6. A node purges its copy only when its applied state does not name it. It decides under the lock of the place.
//  7. A place with holders begins empty only when all have answered that they have no copy, and then says so.
//  8. Without a change of owner or replica, no write needs the log.
//  9. After its start a node stores, purges and answers nothing before it has caught up with the leader.
//  10. No write replaces a later one, and no number is used twice in a reign.
//
// seeds_test.go lets faults strike at every step. `make mutants` shows that it fails without any of the invariants 2 to 5.
//
// A node without a hub, and every node of a cluster of release 2, begins no reign and writes to its own disk alone.
package replica
