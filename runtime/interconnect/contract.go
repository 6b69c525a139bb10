package interconnect

import (
	"net/http"

	"nervix/generated/failure"
	"nervix/generated/operation"
)

// Both ends of a hello name the contracts that they speak. Release 2 compares only the first header.
const (
	contractHeader = "Nervix-Contract"
	buildHeader    = "Nervix-Build"
)

// offer names the contract of this build, and until the raise that of the last release too. So a node with an empty
// store can join a cluster of either.
func (h *Hub) offer(header http.Header) {
	contract := operation.Contract
	if h.config.Raised() {
		contract = operation.Fingerprint
	}
	header.Set(contractHeader, contract)
	header.Set(buildHeader, operation.Fingerprint)
}

// agree reports whether an offer has the contract of this build, and whether it has any that this node speaks.
func (h *Hub) agree(header http.Header) (sameBuild, agreed bool) {
	offers := func(contract string) bool {
		return header.Get(contractHeader) == contract || header.Get(buildHeader) == contract
	}
	sameBuild = offers(operation.Fingerprint)
	return sameBuild, sameBuild || offers(operation.Contract) && !h.config.Raised()
}

// decodable refuses to send a peer of the last release what it cannot decode, and anything after the raise: its
// connection may be older than that.
func (x *exchange) decodable(record operation.Record) error {
	switch {
	case x.peer.SameBuild:
		return nil
	case x.hub.config.Raised():
		return &failure.WireContractMismatch{Endpoint: x.peer.Endpoint}
	case x.op.Unreleased:
		return &failure.ReleasePending{Feature: x.op.Name}
	}
	if grown, can := record.(interface{ Unreleased() string }); can && grown.Unreleased() != "" {
		return &failure.ReleasePending{Feature: grown.Unreleased()}
	}
	return nil
}
