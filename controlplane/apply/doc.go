// Package apply finds what brings a domain to what a text describes. A File is the domain that the statements of a text
// make on an empty server, a Domain the present one as its reader may see it, and a Plan leads from one to the other.
//
// nervix-cli apply and the frame Plan both use it, so they cannot differ. It judges models with the registry, contacts no
// server, and reads files only for a caller that says where they are.
package apply
