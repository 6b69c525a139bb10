package offline

import (
	"nervix/generated/revision"
	"nervix/runtime/node"
	"nervix/runtime/node/ingest"
)

// SideRelays returns the relays that an operation publishes to apart from its routes.
func SideRelays(plan revision.ProcessorOperation) []uint32 { return node.SideRelays(plan) }

// TimeField returns the decoded column that TIMESTAMP AT names; nil without one.
func TimeField(plan *revision.Ingestor) *uint32 { return ingest.TimeField(plan) }
