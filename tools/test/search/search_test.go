package search

import (
	"testing"

	"nervix/tools/harness/seeds"
)

// goals are the situations that the search exists for.
var goals = []string{
	"ENDPOINT", "NATS", "KAFKA", "JUNCTION", "DEDUPLICATOR", "REORDERER", "REINGESTOR", "WINDOW PROCESSOR", "CORRELATOR",
	"GENERATOR", "EMITTER", "wait for state", "shared endpoint", "DYNAMIC", "ENTITY_PAUSE", "DOMAIN_PAUSE",
	"mixed transaction", "hot change with a broken sink", "pause timed out", "pause during decoding", "stop", "new process",
	"drain timed out", "sink fails", "sink refuses", "sink hangs", "offsets not saved", "clock set back",
	"clock set forward", "branch ended", "group held", "record given up", "EMIT EACH",
}

func TestSearch(t *testing.T) {
	seeds.Search(t, "./tools/test/search", goals, func(t *testing.T, seed uint64) { newRun(t, seed).play() })
}
