// Command customer is a program as users write them: against the Go client, the grammar and the session
// frames, as the first release exported them.
//
//	customer ADDRESS
//
// It is compiled with every release and with the product of today, and must print the same. What it uses
// is promised: when it no longer compiles, the product is at fault, not this program.
package main
