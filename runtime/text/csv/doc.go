// Package csv cuts the rows of CSV into cells, and finds the column that a name means.
//
// Codecs and the files of nervix-cli run share both, so that they agree on what a table holds. The package knows no
// types and guesses nothing.
package csv
