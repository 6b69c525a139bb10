// Package pause defines a pause as an operation between a coordinator and its participants.
//
// A coordinator engages a pause under an Identity, with a Scope and a lease. It asks for the Status and
// releases the pause under the same identity. A participant keeps its pauses in a Table, which guarantees:
//
//   - The same identity and scope are the same pause. The same identity with another scope is an error.
//   - The participant finishes an engagement or a release even if its caller has gone.
//   - No identity observes or ends the pause of another. A domain has one pause at a time.
//   - A pause ends with its lease, and an identity that has ended never pauses again.
//
// The participants drain side by side, and keep in step at a Barrier.
package pause
