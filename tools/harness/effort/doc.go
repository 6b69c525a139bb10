// Package effort tells tests how much to do, and how long to wait. CI sets THOROUGH=1 and runs all cases of a test.
// make test must end in minutes, so it runs one case or a few.
//
// Main functions: Times, Sample, Kills, Allocated. Patience bounds every wait.
package effort
