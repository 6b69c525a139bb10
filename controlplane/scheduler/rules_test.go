package scheduler_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// everyRelation has a node on every cluster node, a hash map, state that is read, an error route and a cycle.
var everyRelation = strings.ReplaceAll(`
CREATE SCHEMA s (a STRING); CREATE WIRE JSON SCHEMA w MODE LOOSE (a STRING); CREATE CODEC c FROM WIRE JSON SCHEMA w TO SCHEMA s;
CREATE VHOST v example.com; CREATE ENDPOINT e ON v PATH '/' TYPE HTTP; CREATE CLIENT n TYPE NATS CONFIG {};
CREATE HASH MAP names KEY a FROM RESOURCE m VERSION 1 PATH 'names.jsonl' DECODE USING c;
CREATE RELAY r1 SCHEMA s UNBRANCHED; CREATE RELAY r2 SCHEMA s UNBRANCHED; CREATE RELAY r3 SCHEMA s UNBRANCHED;
CREATE RELAY latest SCHEMA s UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE INGESTOR http FROM ENDPOINT e MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING c
    TO r1 INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
CREATE INGESTOR queue FROM NATS n SUBJECT s QUEUE GROUP q INSTANCES 1 MODE NO_ACK SEQUENTIAL ON QUIESCE DROP DECODE USING c
    TO latest INHERIT ALL UNBRANCHED $FLUSH ON GENERAL ERROR LOG;
CREATE DEDUPLICATOR once FROM r1 DEDUPLICATE ON a MAX TIME 1m UNBRANCHED TO r2 INHERIT ALL $FLUSH;
CREATE JUNCTION enrich FROM r2 UNBRANCHED USING MATERIALIZED STATE latest REQUIRED SKIP
    TO r3 SET a = coalesce(lookup_hash_map('names', input.a, 'a'), '') FLUSH IMMEDIATE ON MESSAGE ERROR SEND TO r1 SET a = error.code;
CREATE GENERATOR beats USING MATERIALIZED STATE latest EACH 1s UNBRANCHED TO r3 SET a = relay_state.latest.a $FLUSH;
CREATE EMITTER sink FROM r3 TO NATS n SUBJECT out MODE NO_ACK RETRY POLICY BACKOFF 10ms MAX 1s ENCODE USING c INHERIT ALL $FLUSH ON GENERAL ERROR LOG;
`, "$FLUSH", "FLUSH IMMEDIATE ON MESSAGE ERROR LOG")

// Under any rules every node has a live owner and every group one, or the change is refused.
func TestEveryRuleGivesASchedule(t *testing.T) {
	members := rapid.SampledFrom([]string{"names", "latest", "queue", "once", "enrich", "beats", "sink"})
	policies := []model.PlacementPolicy{
		model.PlacementPolicyRequireColocation, model.PlacementPolicyPreferColocation, model.PlacementPolicySuggestSeparation, model.PlacementPolicyNeutral,
	}
	words := rapid.SampledFrom([]string{"REQUIRE COLOCATION", "PREFER COLOCATION", "SUGGEST SEPARATION", "NEUTRAL"})
	base := registrytest.Graph(t, everyRelation)
	rapid.Check(t, func(r *rapid.T) {
		graph, lifecycle := base, scheduler.Lifecycle{Status: record.DomainStatusRunning}
		var previous *record.DomainSchedule
		for step := range 4 {
			live := rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"a", "b", "c"}), 2, 3, rapid.ID[string]).Draw(r, "live")
			nodes := scheduler.Members{Live: slices.Sorted(slices.Values(live)), Eligible: live, StateMoves: rapid.Bool().Draw(r, "raised")}
			var err error
			if previous != nil {
				previous, err = scheduler.Repair(previous, graph, lifecycle.Policy, nodes)
				require.NoError(r, err)
			}
			graph = registrytest.Apply(t, graph, fmt.Sprintf("CREATE PLACEMENT p%d FROM %s TO %s %s RANK %d;",
				step, members.Draw(r, "from"), members.Draw(r, "to"), words.Draw(r, "policy"), 9-step))
			lifecycle.Policy, lifecycle.StartVersion = rapid.SampledFrom(policies).Draw(r, "default"), uint64(step/2)
			if previous, err = scheduler.Place(previous, graph, lifecycle, nodes); err != nil {
				require.False(r, nodes.StateMoves)
				require.ErrorIs(r, err, failure.CodeReleasePending)
				return
			}
			requireOwners(r, previous, registry.Groups(graph, lifecycle.Policy), live)
		}
	})
}

func requireOwners(t require.TestingT, s *record.DomainSchedule, groups []registry.Group, live []string) {
	for _, n := range s.Nodes {
		require.True(t, n.EveryNode || slices.Contains(live, n.Primary), n.Key)
	}
	for _, group := range groups {
		owners := map[string]bool{}
		for _, key := range group.Members {
			if n := scheduler.Find(s, key); n != nil {
				owners[n.Primary] = true
			}
		}
		require.Len(t, owners, 1, group.Members)
	}
}
