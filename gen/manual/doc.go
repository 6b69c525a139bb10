// Package manual publishes the pages of spec/manual as generated/manual, with one index for users and one for
// developers. It draws the chart of the benchmarks, and fails when the manual exceeds the limits in contents.yaml.
//
// A source holds the output that its examples must give, so a wrong result fails the tests of tools/test/scenario
// instead of becoming the page. Both folders lie equally deep, which lets one link work in either.
package manual
