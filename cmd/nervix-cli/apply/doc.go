// Package apply brings a domain to what a file describes. A File is the domain that the statements of a text make on
// an empty server, a Plan leads from the present domain to it, and a Session shows and commits the plan.
//
// The package judges models with the registry of the server and prints nothing.
package apply
