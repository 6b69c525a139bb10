// Package direct reads and writes sockets without telling Go's scheduler.
//
// The scheduler takes any system call for one that may block. In an idle process the first call therefore wakes the monitor
// thread, which then polls every 20 µs. With many small packets that costs as much as the packets do. The sockets of Go never
// block, so nothing has to watch these calls. Waiting and deadlines stay with Go's poller.
//
// It knows no protocol, and changes nothing that a peer or a caller can observe.
package direct
