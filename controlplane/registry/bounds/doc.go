// Package bounds decides what becomes of numbers beyond their bounds in spec/: Check refuses them in a statement
// that arrives, and Lower gives what a stored definition runs as. Check also refuses jaq programs and literal
// patterns that compile too large; stored ones run as they are.
//
// Neither the grammar nor the registry judges these bounds, so that a stored definition can always be
// shown, formatted, depended on and repaired. The package never changes what is stored.
package bounds
