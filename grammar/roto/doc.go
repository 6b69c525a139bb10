// Package roto reads the subset of Roto in which the code of a function is written.
//
// It owns the words and the syntax tree of that subset, and refuses the rest of Roto by name. It knows no type and
// no name; controlplane/registry/script does. Places are byte offsets in the code. Main types: Item, Node, Type, Error.
package roto
