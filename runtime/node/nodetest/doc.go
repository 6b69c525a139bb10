// Package nodetest has the small domain in which the tests of package node and of the operations below it run.
package nodetest
