package commandsearch

import (
	"testing"

	"nervix/tools/harness/seeds"
)

// goals are the situations that the search exists for.
var goals = []string{
	"Dynamic", "EntityPause", "DomainPause", "START;", "STOP;", "several statements", "pause timed out",
	"COMMITTED", "FAILED", "REVERTED", "EXPIRED", "taken over", "transaction forgotten",
	"repeat", "repeat of a failure", "repeat beside a transaction", "reference expired", "conflict", "caller repeats",
	"request lost", "answer lost", "half-open connection", "proposal refused", "unknown and lost", "unknown and applied",
	"unknown and late", "consensus store failed", "state store failed", "power cut", "orderly stop",
	"restart while applying", "restart while committing", "record passed",
}

func TestSearch(t *testing.T) {
	seeds.Search(t, "./tools/test/commandsearch", goals, func(t *testing.T, seed uint64) { newRun(t, seed).play() })
}
