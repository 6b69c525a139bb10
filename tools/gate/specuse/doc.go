// Package specuse holds the test that keeps the spec honest: a setting that nothing reads, a metric
// that nothing measures, a failure that nothing raises and a machine that nothing runs are promises
// that the product breaks.
//
// The package also finds the handwritten code that must decide about a new kind of source or step. A switch, a literal
// or a function that tells three or more kinds apart must name all kinds, whether it has a default or not.
package specuse
