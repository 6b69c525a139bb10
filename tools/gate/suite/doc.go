// Command suite runs go test over packages of all modules of the repository, and sums up what happened.
//
//	suite test [FLAG...] PATTERN...   test packages; a flag is one of go test, in the form -name=value
//	suite part TARGET [FLAG...]       run the tests that tools/gate/tiers.yaml gives to a target of the Makefile
//	suite plan ci|full                print the targets that .ci/run or make full runs, and those that it leaves out
//	suite affected PATTERN...         print the packages that the uncommitted change can affect
//	suite assignments                 refuse the assignments that the change adds to the header of an if or a switch
//
// It runs in the root of the repository, and patterns begin with ./ there. It prints a line for each package and the
// output of what failed. At the end come the slowest packages and tests, the counts, and one line for each reason for
// which tests were skipped. A test that lacks a program skips with "PROGRAM is not installed", and the line adds the
// Debian package.
//
// Under REQUIRE_SERVERS=1, a test that skips in its own target fails that target, because no other target runs the test.
// Only a reason that begins with "this machine" is accepted.
//
// The tests of this package check the table of tiers, the script .ci/run, and the limits in tools/gate/limits.yaml.
package main
