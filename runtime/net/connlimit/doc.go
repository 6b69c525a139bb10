// Package connlimit bounds what clients hold before anything is known about them: connections and streams.
//
// It owns the choice of who makes room when all slots are taken, and the end of connections whose
// peer does not read. It knows no protocol; the servers tell it which slots are busy.
//
// Main types: Slots, Slot, Listener, Conn.
package connlimit
