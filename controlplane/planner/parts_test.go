package planner_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/generated/model"
	"nervix/generated/record"
	"nervix/generated/revision"
)

// everything has each kind of step, and each thing that reads a resource.
const everything = `
CREATE SCHEMA row (id I64, card STRING OPTIONAL SENSITIVE);
CREATE SCHEMA key (id I64);
CREATE BRANCH by_id SCHEMA key TTL 1h;
CREATE CODEC pb FROM PROTOBUF USING RESOURCE m VERSION 1 CONFIG {'file' = 'a.proto'} MESSAGE 'shop.Row' TO SCHEMA row WITH JAQ TRANSFORMATIONS ON INGESTION '.';
CREATE CODEC json FROM JSON TO SCHEMA key WITH JAQ TRANSFORMATIONS ON INGESTION '.' ON EMITTING '.';
CREATE HASH MAP known KEY id FROM RESOURCE m VERSION 2 PATH 'known' DECODE USING json;
CREATE CLIENT log TYPE KAFKA MOUNT m CONFIG {};
CREATE CLIENT web TYPE HTTP CONFIG {'endpoint' = 'http://localhost'};
CREATE VHOST site a.test WITH TLS m VERSION 2;
CREATE ENDPOINT door ON site PATH '/' TYPE HTTP;
CREATE RELAY a SCHEMA key UNBRANCHED;
CREATE RELAY b SCHEMA key UNBRANCHED;
CREATE RELAY c SCHEMA key UNBRANCHED;
CREATE RELAY cards SCHEMA row BRANCHED BY by_id CAPACITY 5 WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE RELAY keys SCHEMA key BRANCHED BY by_id;
CREATE RELAY latest SCHEMA key UNBRANCHED WITH MATERIALIZED STATE LAST BY TIMESTAMP;
CREATE INGESTOR door FROM ENDPOINT door MODE NO_ACK SEQUENTIAL ON QUIESCE REJECT RETRY AFTER 1s DECODE USING json TO a INHERIT ALL UNBRANCHED $END ON GENERAL ERROR LOG;
CREATE INGESTOR orders FROM KAFKA log TOPIC t OFFSET BY DOMAIN MODE ACK SEQUENTIAL ACK TIMEOUT 5s RETRY POLICY BACKOFF 1s MAX 2s ON QUIESCE SUSPEND DECODE USING pb
  TO cards INHERIT ALL BRANCHED BY by_id SET id = output.id $END TO a INHERIT id UNBRANCHED $END ON GENERAL ERROR LOG;
CREATE REINGESTOR split FROM a TO keys INHERIT ALL BRANCHED BY by_id SET id = input.id $END;
CREATE GENERATOR beat USING MATERIALIZED STATE latest EACH 1s UNBRANCHED TO c SET id = relay_state.latest.id $END;
CREATE JUNCTION keep FROM cards BRANCHED BY by_id TO keys INHERIT id $END;
CREATE JUNCTION join FROM b, a UNBRANCHED USING MATERIALIZED STATE latest REQUIRED SKIP TO c SET id = 1 / input.id FLUSH EACH 2s MAX BATCH SIZE 1KiB
  ON MESSAGE ERROR SEND TO latest SET id = input.id, id = coalesce(partial_output.id, relay_state.latest.id);
CREATE REORDERER order FROM a BY input.id MAX TIME 2s UNBRANCHED TO c INHERIT ALL $END;
CREATE DEDUPLICATOR once FROM keys DEDUPLICATE ON input.id MAX TIME 1m BRANCHED BY by_id TO cards INHERIT ALL $END;
CREATE WINDOW PROCESSOR most FROM a WIDTH 10 MESSAGES STEP 10 MESSAGES UNBRANCHED TO c SET id = max(input.id) ON MESSAGE ERROR LOG;
CREATE CORRELATOR pairs LEFT FROM a RIGHT FROM b CORRELATE WHERE left.id = right.id MATCH EARLIEST MAX TIME 5s ON CORRELATION TIMEOUT DROP, DROP UNBRANCHED TO c SET id = left.id $END;
CREATE INFERENCER score FROM a USING RESOURCE m VERSION 1 FILE 'n.onnx' INPUTS { 'x' DENSE TENSOR<F32>[BATCH] = input.id AS F32 } OUTPUT SCHEMA { 'y' DENSE TENSOR<F32>[BATCH] }
  UNBRANCHED TO c SET id = y AS I64 $END;
CREATE WASM PROCESSOR guest FROM a USING RESOURCE m VERSION 2 FILE 'g.wasm' MAX FUEL 1000000 MAX MEMORY 16MiB UNBRANCHED TO c ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;
CREATE EMITTER out FROM c, b TO HTTP web METHOD 'POST' PATH '/' MODE ACK RETRY POLICY BACKOFF 1s MAX 2s ENCODE USING json SET id = input.id + 1 WHERE output.id > 0
  BATCH MAX MESSAGES 7 MAX SIZE 1KiB FLUSH EACH 3s MAX BATCH SIZE 2KiB ON MESSAGE ERROR SEND TO latest SET id = input.id ON GENERAL ERROR IGNORE;
`

func TestARevisionCarriesEveryPart(t *testing.T) {
	graph := registrytest.Graph(t, strings.ReplaceAll(everything, "$END", "FLUSH IMMEDIATE ON MESSAGE ERROR LOG"))
	scheduled, err := scheduler.Place(nil, graph, scheduler.Lifecycle{Status: record.DomainStatusRunning, StartVersion: 4},
		scheduler.Members{Live: []string{"n1", "n2"}, Eligible: []string{"n1"}})
	require.NoError(t, err)
	scheduler.Find(scheduled, model.Key{Kind: model.KindDeduplicator, Name: "once"}).Replicas = []string{"n2"}
	r, err := planner.Plan(scheduled, 7, nil)
	require.NoError(t, err)

	nodes := map[string]*revision.Node{}
	for i := range r.Nodes {
		nodes[r.Nodes[i].Identity.Name] = &r.Nodes[i]
	}
	processor := func(name string) *revision.Processor { return nodes[name].Plan.(*revision.Processor) }
	relays := func(indexes ...uint32) (names []string) {
		for _, index := range indexes {
			names = append(names, r.Relays[index].Name)
		}
		return names
	}
	inputs := func(list []revision.Input) (names []string) {
		for _, input := range list {
			names = append(names, r.Relays[input.Relay].Name)
		}
		return names
	}
	version := func(n uint64) revision.ResourceVersion { return revision.ResourceVersion{Resource: "m", Version: n} }
	orders, out := nodes["orders"].Plan.(*revision.Ingestor), nodes["out"].Plan.(*revision.Emitter)

	t.Run("activation", func(t *testing.T) {
		require.Equal(t, []any{revision.BuildModeRunning, uint64(4), "site"}, []any{r.Mode, r.StartVersion, r.Certificates[0].Vhost})
		require.Equal(t, revision.Placement{EveryNode: true, Listeners: []string{"n1", "n2"}}, nodes["door"].Placement)
	})
	t.Run("resources", func(t *testing.T) {
		require.Equal(t, []revision.ResourceVersion{version(1), version(2), version(3), version(2), version(1), version(2)}, []revision.ResourceVersion{
			r.Codecs[orders.Codec].Wire.(*revision.ProtobufWire).Content, r.HashMaps[0].Content, *r.Clients[0].Mount, r.Certificates[0].Content,
			processor("score").Operation.(*revision.Inference).Content, processor("guest").Operation.(*revision.Guest).Content,
		})
	})
	t.Run("nodes", func(t *testing.T) {
		require.Len(t, nodes, len(scheduled.Nodes))
		once := nodes["once"]
		require.Equal(t, revision.Identity{Kind: revision.NodeKindDeduplicator, Name: "once"}, once.Identity)
		require.Equal(t, revision.Placement{Primary: "n1", Replicas: []string{"n2"}}, once.Placement)
		require.Equal(t, []any{[]string{"keys"}, true, "by_id"}, []any{relays(once.GateRelays...), once.Branch.Branched, r.Branches[once.Branch.Branch].Name})
		require.NotNil(t, once.State)
	})
	t.Run("relays", func(t *testing.T) {
		cards, plain := r.Relays[orders.Routes[0].Relay], r.Relays[orders.Routes[1].Relay]
		require.Equal(t, []any{"id I64, card STRING?!", uint64(5), true, true}, []any{fields(r.Schemas[cards.Schema].Fields), cards.Capacity, cards.Branch.Branched, cards.Materialized})
		require.Equal(t, []bool{false, false}, []bool{plain.Branch.Branched, plain.Materialized})
	})
	t.Run("ingestor", func(t *testing.T) {
		require.Equal(t, []string{"log", "pb"}, []string{r.Clients[orders.Source.(*revision.KafkaSource).Client].Name, r.Codecs[orders.Codec].Name})
		require.Equal(t, revision.Delivery{Mode: revision.AckModeSequential, Window: 1, AckTimeout: 5e9, Retry: revision.Retry{Backoff: 1e9, Max: 2e9}}, orders.Delivery)
		require.Equal(t, []any{"SUSPEND", []string{"cards", "a"}}, []any{orders.Quiesce.Mode.String(), relays(orders.Routes[0].Relay, orders.Routes[1].Relay)})
	})
	t.Run("keys of routes", func(t *testing.T) {
		for want, route := range map[[2]bool]revision.Route{{false, false}: orders.Routes[1], {true, false}: processor("keep").Routes[0], {true, true}: orders.Routes[0]} {
			require.Equal(t, want, [2]bool{r.Relays[route.Relay].Branch.Branched, route.Keys != nil}, "branched, and with a new key")
		}
	})
	t.Run("processors", func(t *testing.T) {
		for name, want := range map[string]struct {
			operation      revision.ProcessorOperation
			inputs, output string
			keeps          bool
		}{
			"split": {&revision.Reingest{}, "a", "keys", false}, "beat": {&revision.Generator{}, "", "c", false},
			"join": {&revision.Junction{}, "b a", "c", false}, "order": {&revision.Reorderer{}, "a", "c", true},
			"once": {&revision.Deduplicator{}, "keys", "cards", true}, "most": {&revision.WindowProcessor{}, "a", "c", true},
			"pairs": {&revision.Correlator{}, "a b", "c", true}, "score": {&revision.Inference{}, "a", "c", false},
			"guest": {&revision.Guest{}, "a", "c", true},
		} {
			p := processor(name)
			assert.IsType(t, want.operation, p.Operation, name)
			assert.Equal(t, []any{want.inputs, want.output, want.keeps}, []any{strings.Join(inputs(p.Inputs), " "), relays(p.Routes[0].Relay)[0], nodes[name].State != nil}, name)
			assert.True(t, name == "guest" || len(p.Routes[0].Construction.Operations) > 0, name)
		}
	})
	t.Run("emitter", func(t *testing.T) {
		sink := out.Sink.(*revision.HTTPSink)
		require.Equal(t, []any{[]string{"c", "b"}, "web", "json"}, []any{inputs(out.Inputs), r.Clients[sink.Client].Name, r.Codecs[out.Codec].Name})
		require.Equal(t, []bool{true, true}, []bool{len(out.Construction.Operations) == 1, out.Construction.Where != nil})
		require.Equal(t, []any{revision.Flush{Interval: 3e9, MaxBytes: 2048}, uint64(7), uint64(1024)}, []any{out.Flush, sink.MaxMessages, sink.MaxBytes})
		require.Equal(t, []any{revision.AckModeSequential, revision.Retry{Backoff: 1e9, Max: 2e9}}, []any{out.Delivery.Mode, out.Delivery.Retry})
		require.Equal(t, []any{revision.ErrorActionSend, []string{"latest"}, revision.ErrorActionIgnore}, []any{out.OnError.Action, relays(out.OnError.Relay), out.GeneralError})
	})
	t.Run("error route", func(t *testing.T) {
		route := processor("join").Routes[0]
		require.Equal(t, []any{[]string{"latest"}, &revision.Flush{Interval: 2e9, MaxBytes: 1024}}, []any{relays(route.OnError.Relay), route.Flush})
		var read [][]string
		for _, operation := range route.OnError.Construction.Operations {
			read = append(read, operation.(*revision.AssignColumn).Fields)
		}
		require.Equal(t, [][]string{{"output.id", "input.id"}, {"output.id", "partial_output.id", "relay_state.latest.id"}}, read)
	})
	t.Run("passive", func(t *testing.T) {
		scheduled.Status = record.DomainStatusStopped
		stopped, err := planner.Plan(scheduled, 7, nil)
		require.NoError(t, err)
		require.Equal(t, strings.Replace(dump(r), "RUNNING", "PASSIVE", 1), dump(stopped))
	})
}
