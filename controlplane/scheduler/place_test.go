package scheduler_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"nervix/controlplane/registry"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/scheduler"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

// TestPlace runs testdata. Commands:
//
//	models [fresh]       replaces the graph; fresh forgets the last schedule
//	place MEMBERS …      places it after the last schedule and prints the new one; it takes start=n, stopped and default=POLICY
//	repair MEMBERS       prints the last schedule after a change of the members
//	drain node=N MEMBERS  prints it after the moves of a drain that have a destination
//	even MEMBERS …       prints it after the moves of a rebalancing
//
// MEMBERS are live=(…) [eligible=(…)] [away=(…)] [busy=(…)] [leaving=(…)] [stuck=(OWNER,…)] [replicas=n] [raised]. Each name in
// busy is one node of another domain.
func TestPlace(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		graph := registrytest.Empty(t)
		var previous *record.DomainSchedule
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var next *record.DomainSchedule
			var err error
			switch members, lifecycle := membersOf(t, d), lifecycleOf(t, d); d.Cmd {
			case "models":
				if graph = registrytest.Graph(t, d.Input); d.HasArg("fresh") {
					previous = nil
				}
				return fmt.Sprintf("%d models\n", len(graph.Keys()))
			case "place":
				next, err = scheduler.Place(previous, graph, lifecycle, members)
			case "repair":
				if !scheduler.Outdated(previous, members) {
					return "nothing to repair\n"
				}
				next, err = scheduler.Repair(previous, graph, lifecycle.Policy, members)
			case "drain":
				next = moved(previous, scheduler.Drain(previous, graph, lifecycle.Policy, members, values(d, "node")[0]))
			case "even":
				next = moved(previous, scheduler.Even(previous, graph, lifecycle.Policy, members))
			default:
				t.Fatalf("unknown command %s", d.Cmd)
			}
			if err != nil {
				return err.Error() + "\n"
			}
			text := render(next)
			if previous != nil {
				text += fmt.Sprintf("relocations: %d\n", len(scheduler.Moved(previous, next)))
			}
			previous = next
			return text
		})
	})
}

func moved(s *record.DomainSchedule, moves []scheduler.Move) *record.DomainSchedule {
	for _, m := range moves {
		if m.To != "" {
			s = scheduler.HandOver(s, m.Keys, m.To)
		}
	}
	return s
}

func membersOf(t *testing.T, d *datadriven.TestData) scheduler.Members {
	members := scheduler.Members{Live: values(d, "live"), Eligible: values(d, "live"), Away: values(d, "away"), Load: map[string]int{}}
	if d.HasArg("eligible") {
		members.Eligible = values(d, "eligible")
	}
	for _, node := range values(d, "busy") {
		members.Load[node]++
	}
	if members.Leaving = values(d, "leaving"); d.HasArg("stuck") {
		members.Stuck = map[string][]string{values(d, "stuck")[0]: values(d, "stuck")[1:]}
	}
	members.StateMoves = d.HasArg("raised")
	d.MaybeScanArgs(t, "replicas", &members.Replicas)
	return members
}

func lifecycleOf(t *testing.T, d *datadriven.TestData) scheduler.Lifecycle {
	lifecycle := scheduler.Lifecycle{Status: record.DomainStatusRunning, Policy: model.PlacementPolicyNeutral}
	if d.HasArg("stopped") {
		lifecycle.Status = record.DomainStatusStopped
	}
	d.MaybeScanArgs(t, "start", &lifecycle.StartVersion)
	for _, name := range values(d, "default") {
		lifecycle.Policy = map[string]model.PlacementPolicy{
			"require": model.PlacementPolicyRequireColocation, "prefer": model.PlacementPolicyPreferColocation,
		}[name]
	}
	return lifecycle
}

func values(d *datadriven.TestData, key string) []string {
	for _, argument := range d.CmdArgs {
		if argument.Key == key {
			return slices.DeleteFunc(slices.Clone(argument.Vals), func(value string) bool { return value == "" })
		}
	}
	return nil
}

func render(s *record.DomainSchedule) string {
	var text strings.Builder
	for _, node := range s.Nodes {
		owner := node.Primary
		if node.EveryNode {
			owner = "everywhere"
		}
		fmt.Fprintf(&text, "%s: %s", violation.Owner(node.Key), owner)
		if len(node.Replicas) > 0 {
			fmt.Fprintf(&text, " replicas %s", strings.Join(node.Replicas, " "))
		}
		if len(node.Former) > 0 {
			fmt.Fprintf(&text, " former %s", strings.Join(node.Former, " "))
		}
		text.WriteByte('\n')
	}
	return text.String()
}

const graphText = `
CREATE SCHEMA s (a I64);
CREATE RELAY r1 SCHEMA s UNBRANCHED; CREATE RELAY r2 SCHEMA s UNBRANCHED; CREATE RELAY r3 SCHEMA s UNBRANCHED;
CREATE DEDUPLICATOR d FROM r1 DEDUPLICATE ON a MAX TIME 1m UNBRANCHED TO r2 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
CREATE JUNCTION j FROM r2 UNBRANCHED TO r3 INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;
`

// Whatever lives, every node has one live owner, owners that live stay, and replicas are distinct
// live nodes of stateful nodes only.
func TestPlaceProperties(t *testing.T) {
	graph := registrytest.Graph(t, graphText)
	names := []string{"a", "b", "c", "d"}
	rapid.Check(t, func(t *rapid.T) {
		var previous *record.DomainSchedule
		for range rapid.IntRange(1, 4).Draw(t, "steps") {
			live := rapid.SliceOfNDistinct(rapid.SampledFrom(names), 1, 4, rapid.ID[string]).Draw(t, "live")
			members := scheduler.Members{Live: live, Eligible: live, Replicas: rapid.IntRange(0, 2).Draw(t, "replicas")}
			next, err := scheduler.Place(previous, graph, scheduler.Lifecycle{}, members)
			require.NoError(t, err)
			check(t, previous, next, members)
			again, err := scheduler.Place(previous, graph, scheduler.Lifecycle{}, members)
			require.NoError(t, err)
			require.True(t, next.Equal(again))
			previous = next
		}
	})
}

func check(t require.TestingT, previous, next *record.DomainSchedule, members scheduler.Members) {
	require.Len(t, next.Nodes, 5)
	for i, node := range next.Nodes {
		require.Contains(t, members.Live, node.Primary)
		require.NotContains(t, node.Replicas, node.Primary)
		if previous != nil && slices.Contains(members.Live, previous.Nodes[i].Primary) {
			require.Equal(t, previous.Nodes[i].Primary, node.Primary)
		}
		if node.Key.Name != "d" {
			require.Empty(t, node.Replicas)
			continue
		}
		require.Len(t, node.Replicas, min(members.Replicas, len(members.Live)-1))
		require.Len(t, slices.Compact(slices.Sorted(slices.Values(node.Replicas))), len(node.Replicas))
	}
}

func TestPlaceWithoutEligibleNode(t *testing.T) {
	_, err := scheduler.Place(nil, registrytest.Graph(t, graphText), scheduler.Lifecycle{}, scheduler.Members{Live: []string{"a"}})
	require.ErrorIs(t, err, failure.CodeNoSchedulableNode)
}

func TestPlaceKeepsLifecycleAndModels(t *testing.T) {
	graph := registrytest.Graph(t, graphText)
	next, err := scheduler.Place(nil, graph, scheduler.Lifecycle{Status: record.DomainStatusRunning, StartVersion: 3},
		scheduler.Members{Live: []string{"a"}, Eligible: []string{"a"}})
	require.NoError(t, err)
	require.Equal(t, "shop", next.Domain)
	require.Equal(t, record.DomainStatusRunning, next.Status)
	require.Equal(t, uint64(3), next.StartVersion)
	again, err := registry.NewGraph("shop", next.Models)
	require.NoError(t, err)
	require.Equal(t, graph.Keys(), again.Keys())
}

func TestHandOverGivesUpTheStrandedRowsOfItsDestination(t *testing.T) {
	key := model.Key{Kind: model.KindDeduplicator, Name: "once"}
	before := &record.DomainSchedule{Nodes: []record.ScheduledNode{{Key: key, Primary: "a", Former: []string{"b", "c"}}}}
	require.Equal(t, []string{"c"}, scheduler.HandOver(before, []model.Key{key}, "b").Nodes[0].Former)
	require.Equal(t, []string{"b", "c"}, before.Nodes[0].Former)
}
