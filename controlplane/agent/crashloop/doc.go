// Package crashloop keeps work that ends the process from ending it for ever.
//
// It counts, in a local file, how often the process crashed during a command or the installation of a domain. After
// the second crash the work is not tried again. It stores no replicated state.
//
// Main type: Guard.
package crashloop
