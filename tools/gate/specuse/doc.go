// Package specuse holds the test that keeps the spec honest: a setting that nothing reads, a metric
// that nothing measures, a failure that nothing raises and a machine that nothing runs are promises
// that the product breaks.
package specuse
