// Package traffic adds the readings of all nodes up to the documents of SHOW TRAFFIC and SHOW ERRORS, and finds the parts that
// hold the others up. It asks nobody. What a node has not told is left open, and never taken for 0.
package traffic
