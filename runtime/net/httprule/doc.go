// Package httprule holds the rules for the parts of a request that an emitter writes.
//
// The registry applies them to literals, and the HTTP sink to what records give. It sends nothing.
package httprule
