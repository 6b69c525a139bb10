// Package correlate holds the rows of a correlator that wait for a partner, by branch and side.
//
// It owns their columns, their index by hash, their timers, the pins on their branches and their form on disk. It runs no
// predicate, so it never decides what matches, and it knows no task. Main types: Set, Waiting.
package correlate
