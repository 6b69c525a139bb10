// Package graphtest runs the tests that people write for their graphs.
//
// A test file is YAML beside a graph. Each test gives rows and times, and says which rows and failures come out. It runs
// in a replay of its own, whose clock the test alone moves, so that it gives the same result every time.
//
// The package owns the format of the files, the comparison and the JUnit report. Main types: Suite, Result.
package graphtest
