// Package apply finds what brings a domain to what a text describes. A File is the domain that the statements of a text
// make on an empty server, a Domain the present one as its reader may see it, and a Plan leads from one to the other.
// A Plan also gives the text that is kept with the domain, and a Domain its short form for when that text is out of date.
//
// nervix-cli apply and the frame Plan both use it, so they cannot differ. It judges models with the registry, contacts no
// server, and reads files only for a caller that says where they are.
package apply
