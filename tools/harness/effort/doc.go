// Package effort tells tests how often to repeat a random case. CI sets THOROUGH=1 and repeats more often than
// make test, which must end in minutes. Both run every kind of case.
//
// Main functions: Times, Kills.
package effort
