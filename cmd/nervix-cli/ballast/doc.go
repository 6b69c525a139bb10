// Package ballast holds heap that is never touched, and so takes no memory. Without it the collector would run twice
// before main, and in a replay after every few batches.
//
// It must import nothing, so that it is initialized before the libraries.
package ballast
