// Command suite runs go test over packages of all modules of the repository, and sums up what happened.
//
//	suite [FLAG...] PATTERN...   test; a flag is one of go test, in the form -name=value
//	suite -affected PATTERN...   print the packages that the uncommitted change can affect
//
// It runs in the root of the repository, and patterns begin with ./ there. Packages start in the order of the patterns.
// It prints a line for each package and the output of what failed. At the end come the ten slowest packages, the
// counts, and one line for each reason for which tests were skipped. A test that lacks a program skips with
// "PROGRAM is not installed", and the line adds the Debian package.
package main
