// Package client generates what authors of client libraries need besides the schema of the session: the page
// generated/reference/clients.md, and generated/protocol with the figures that the page and the server share.
//
// The text of the page is a template in spec/client. It names frames, fields, settings and limits through functions
// that look them up in spec/, so a name that no longer exists fails the generation.
package client
