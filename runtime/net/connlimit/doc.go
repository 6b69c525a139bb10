// Package connlimit bounds what clients hold before anything is known about them: connections and streams.
//
// It owns the choice of who makes room when all places are taken, and the end of connections whose
// peer does not read. It knows no protocol; the servers tell it which places are busy.
//
// Main types: Places, Place, Listener, Conn.
package connlimit
