// Package manpage writes the manual pages of a program from its commands and flags.
//
// It owns the hidden flag with which packaging asks a program for its pages, and their form in roff.
// It holds no text of its own: a page says what --help says. Main function: Offer.
package manpage
