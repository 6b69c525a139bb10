// Package statename tells whether state that was saved under one name goes on under another.
//
// The planner names state by a text: its kind, its keys or windows, the columns of its input, and its branch. That text is
// stored and never changes its form, so it also says what is in the state of any release. This package reads it, and is
// the one judge for the preview of a change, for the change itself, and for a load. It touches no state.
//
// Main function: Continues.
package statename
