// Package server assembles and runs one node.
package server
