// Package kinds lists all kinds of processor. It is the only way from a plan to the package of its kind.
//
// Package node must not import it, so that the task knows no kind.
package kinds
