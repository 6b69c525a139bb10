package offline

import (
	"nervix/generated/revision"
	"nervix/runtime/node/ingest"
	"nervix/runtime/node/kinds"
)

// SideRelays returns the relays that a processor publishes to apart from its routes.
func SideRelays(plan *revision.Processor) []uint32 { return kinds.Of(plan).SideRelays() }

// TimeField returns the decoded column that TIMESTAMP AT names; nil without one.
func TimeField(plan *revision.Ingestor) *uint32 { return ingest.TimeField(plan) }
