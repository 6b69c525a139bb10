// Package correlator is the operation of a CORRELATOR: it decides which rows of two sides are partners, and what becomes of
// those without one.
//
// Package correlate keeps the rows that wait. The task is known only as an operator.Host, so the tests that drive a
// correlator lie with the task, in package node.
package correlator
