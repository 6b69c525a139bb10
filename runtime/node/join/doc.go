// Package join is the operation of a JOIN: it finds the partners of left rows, decides when a row leaves, and what is forgotten.
//
// Every row is stored first, in package table. All that follows is work on the stored rows, which a change does as far as its
// bound on results allows, and the next one continues. So a write may fall between any two changes.
//
// The times of the sides come from Sides. The task is known only as an operator.Host, so the tests that drive a join
// lie with the task, in package node.
package join
