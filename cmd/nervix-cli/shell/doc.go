// Package shell is the interactive prompt.
//
// It owns the loop of reading and running, the words that the prompt answers itself (help, \q),
// the prompt's text, the history without passwords, completion and colours of typed text, and the
// terminal on which notices and rows appear above the line that is being typed. It never decides
// how results look; package output does.
//
// No key is lost, whatever the latency: the terminal stays raw for the whole session, one goroutine reads
// it, and it is never asked anything. Bytes pass a decoder and the keyboard's queue to the editor;
// a view of the editor is laid out as a frame and drawn on the screen.
// Main types: Shell, Terminal, History; main function: Complete.
package shell
