// Package reorderer is the operation of a REORDERER. It computes what rows are sorted by, and leaves the waiting to its routes.
package reorderer
