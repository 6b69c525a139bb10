package transaction

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/scheduler"
	"nervix/controlplane/state"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/record"
)

const guestGraph = `CREATE RESOURCE code; CREATE SCHEMA s (tenant I64); CREATE BRANCH b SCHEMA s TTL 1h;
CREATE RELAY r SCHEMA s BRANCHED BY b; CREATE RELAY q SCHEMA s BRANCHED BY b;
CREATE WASM PROCESSOR g FROM r USING RESOURCE code FILE 'g.wasm' MAX FUEL 1 MAX MEMORY 1MiB BRANCHED BY b TO q ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;`

func resetOf(tenant int) string {
	return fmt.Sprintf("RESET WASM PROCESSOR g STATE FOR BRANCH VALUES {tenant = %d};", tenant)
}

func TestResetsAreEffectsOnTheSchedule(t *testing.T) {
	stored := view(t, guestGraph)
	plan := func(v *state.View, text string) (*Plan, error) {
		return Compute(inputs(v, false), "d", registrytest.Statements(t, text))
	}
	resets := func(step Step) []record.Reset {
		nodes := step.Effect.(*record.Relocation).Nodes
		return scheduler.Find(&record.DomainSchedule{Nodes: nodes}, model.Key{Kind: model.KindWasmProcessor, Name: "g"}).Resets
	}
	p, err := plan(stored, "START;"+resetOf(1)+resetOf(2)+resetOf(1)+"RESET WASM PROCESSOR g STATE FOR ALL BRANCHES; STOP; CREATE RESOURCE more;")
	require.NoError(t, err)
	var levels []string
	for _, step := range p.Steps {
		levels = append(levels, fmt.Sprint(step.Level))
	}
	require.Equal(t, "DYNAMIC ENTITY_PAUSE ENTITY_PAUSE ENTITY_PAUSE ENTITY_PAUSE DOMAIN_PAUSE DYNAMIC", strings.Join(levels, " "))
	require.Equal(t, record.StepKindReset, p.Steps[1].Kind)
	first, again, all := resets(p.Steps[1]), resets(p.Steps[3]), resets(p.Steps[4])
	require.Len(t, again, 2, "a reset replaces the earlier one of its branch")
	require.Equal(t, first[0].Branch, again[1].Branch)
	require.Less(t, again[0].Number, again[1].Number)
	require.Len(t, all, 1)
	require.Empty(t, all[0].Branch)

	var many strings.Builder
	for tenant := range keptResets + 1 {
		many.WriteString(resetOf(tenant))
	}
	_, err = plan(stored, many.String())
	require.ErrorIs(t, err, failure.CodeTooManyResets, "a stopped domain has carried out none")
	p, err = plan(stored, "START;"+many.String())
	require.NoError(t, err)
	require.Len(t, resets(p.Steps[len(p.Steps)-1]), keptResets)
}
