package command

import (
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/runtime/pause"
)

func TestForcedEmitterIsPlannedAndAnswered(t *testing.T) {
	n := running(t)
	for _, text := range split(t, `CREATE WIRE JSON SCHEMA fw MODE LOOSE (a INTEGER); CREATE CODEC fc FROM WIRE JSON SCHEMA fw TO SCHEMA s;
CREATE CLIENT old TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:1'}; CREATE CLIENT moved TYPE NATS CONFIG {'addr' = 'nats://127.0.0.1:2'};
CREATE EMITTER out FROM r TO NATS old SUBJECT x MODE NO_ACK RETRY POLICY BACKOFF 1s MAX 2s ENCODE USING fc INHERIT ALL
  FLUSH IMMEDIATE ON MESSAGE ERROR LOG ON GENERAL ERROR LOG;`) {
		n.must("1", "d", text)
	}
	batch := func(texts ...string) ([]string, error) {
		r, items := n.items("1", "d", texts...)
		results, err := n.service.Batch(t.Context(), r, items)
		return results[len(results)-1].Lines, err
	}
	var forced []string // what each installation finds in the state
	n.runtime.set(func(f *fakeRuntime) {
		f.hook = func(call string) {
			if d, err := n.service.View().Domain("d"); err == nil && call != "activate d" && call != "resume d" {
				for _, name := range n.service.View().Forced(d) {
					forced = append(forced, call+" "+name)
				}
			}
		}
	})
	handed := pause.Handover{Emitter: "out", Rows: 7}.String()

	lines, err := batch(`ALTER EMITTER out SET CLIENT moved FORCE;`)
	require.NoError(t, err)
	require.Equal(t, []string{"altered emitter 'out' in domain 'd'; quiesce level: ENTITY_PAUSE; planned relocations: 0", handed}, lines)

	lines, err = batch(`BEGIN;`, `ALTER EMITTER out SET CLIENT old FORCE;`, `CREATE RESOURCE later;`, `COMMIT;`)
	require.NoError(t, err)
	require.Equal(t, []string{"transaction committed: 2 commands", "quiesce level: ENTITY_PAUSE", handed}, lines)
	require.Equal(t, []string{"prepare d out", "prepare d out"}, forced)

	// The pause of another node interrupts a forced emitter that stays.
	lines, err = batch(`BEGIN;`, `ALTER EMITTER out SET CLIENT old FORCE;`,
		`CREATE RELAY z SCHEMA s UNBRANCHED;`, `CREATE JUNCTION k FROM q UNBRANCHED TO z INHERIT ALL FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`, `COMMIT;`)
	require.NoError(t, err)
	require.Equal(t, []string{"quiesce level: ENTITY_PAUSE", "emitter 'out' handed nothing over; its unconfirmed records may arrive twice"}, lines[1:])

	n.runtime.take()
	_, err = batch(`BEGIN;`, `ALTER EMITTER out SET CLIENT moved FORCE;`, `ALTER WIRE JSON SCHEMA fw MODE STRICT;`, `COMMIT;`)
	require.ErrorIs(t, err, failure.CodeForceWithDomainPause)
	require.Empty(t, n.runtime.take(), "nothing pauses")
	report, err := n.inspect("1", "", 0)
	require.NoError(t, err)
	require.False(t, report.Complete)
	require.Equal(t, []model.Key{{Kind: model.KindEmitter, Name: "out"}}, report.Steps[0].Impact.Forced)
}
