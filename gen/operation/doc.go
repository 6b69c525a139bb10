// Package operation writes generated/operation from spec/wire/interconnect/operation.yaml: the
// capacities of the interconnect, one typed declaration for each operation, and the wire fingerprint.
//
// It refuses capacities that do not fit together, so that no node can be built with them. The records
// themselves come from package record. Entry point: Generate.
package operation
