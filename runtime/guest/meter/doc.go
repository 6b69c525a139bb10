// Package meter rewrites a WebAssembly module so that it counts its instructions, and asks the host for more fuel when
// it has none left.
//
// wazero has no fuel, and Go cannot preempt compiled guest code: a loop in a guest would hold up every collection of
// the process, and with it Raft. The call for fuel is where Go gets its turn, and where the host ends a guest.
//
// Rewrite reads every section and writes every number anew in its shortest form. So the engine cannot read other
// instructions than those that were counted, and allocates for no count that the bytes do not bear out. Whether a
// module is valid is left to the engine; an invalid one stays invalid.
package meter
