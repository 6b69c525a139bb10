// Package file cuts files into records, for FROM FILES and for nervix-cli run alike.
//
// A Stream is cut into lines, JSON values, syslog messages or rows of CSV.
// A Table is a file of Arrow or Parquet. Its values are converted column to column where their type allows, and are
// otherwise spelled as JSON, so that one decoder judges them and names every mistake. A Reader puts both together for a
// codec, as a server needs it. The usual pages of Parquet go straight into columns; all others, and damage, are left to the Arrow module.
//
// Memory does not grow with a file, and damage gives a failure, never a panic. The package opens no file and knows no store.
package file
