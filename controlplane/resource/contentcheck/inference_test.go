package contentcheck_test

import (
	"encoding/binary"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry/registrytest"
	"nervix/controlplane/registry/violation"
	"nervix/controlplane/resource/contentcheck"
	"nervix/generated/failure"
	"nervix/runtime/guest"
)

const scoring = `
CREATE SCHEMA s (a F32);
CREATE RELAY rows SCHEMA s UNBRANCHED;
CREATE RELAY scores SCHEMA s UNBRANCHED;
`

func inferencer(version int, input, output string) string {
	return fmt.Sprintf(`CREATE INFERENCER n FROM rows USING RESOURCE m VERSION %d FILE 'f' INPUTS { '%s' DENSE TENSOR<F32>[BATCH] = a }
		OUTPUT SCHEMA { %s } UNBRANCHED TO scores SET a = 1 AS F32 FLUSH IMMEDIATE ON MESSAGE ERROR LOG;`, version, input, output)
}

// A statement is refused with all that does not fit its model, each at its place (CP-219).
func TestModelsOfInferencers(t *testing.T) {
	lacking, err := os.ReadFile("../../../runtime/onnx/testdata/scenarios/lacking.onnx")
	require.NoError(t, err)
	checks := &contentcheck.Checks{Library: newShelf(t, map[string]string{"f": string(lacking)}, map[string]string{"f": "model"})}
	base := registrytest.Graph(t, scoring)
	_, err = apply(t, base, checks, false, inferencer(1, "w", `'y' DENSE TENSOR<I64>[BATCH], 'z' DENSE TENSOR<F32>[BATCH, 2]`))
	var found []string
	for _, each := range violation.All(err) {
		found = append(found, each.Failure.Where().Path+" "+string(each.Failure.Code()))
	}
	require.ElementsMatch(t, []string{
		"tensors[0] unknown_tensor", "tensors[0] unbound_tensor", "outputs[0] incompatible_tensor", "outputs[1] incompatible_tensor", "file onnx_unsupported",
	}, found)

	graph, err := apply(t, base, checks, false, inferencer(1, "x", `'y' DENSE TENSOR<F32>[BATCH]`))
	require.NoError(t, err)
	_, err = apply(t, graph, checks, false, `REBIND RESOURCE m TO VERSION 2;`)
	require.ErrorIs(t, err, failure.CodeOnnxInvalid)

	// A release has stored any file, and that keeps nothing else from changing.
	stored := registrytest.Graph(t, scoring+inferencer(2, "x", `'y' DENSE TENSOR<F32>[BATCH]`))
	_, err = apply(t, stored, checks, false, `ALTER RELAY rows SET CAPACITY 7; CREATE RELAY more SCHEMA s UNBRANCHED;`)
	require.NoError(t, err)
	require.Empty(t, planner.Missing(stored))
	require.Len(t, planner.Missing(registrytest.Graph(t, scoring+inferencer(2, "x", `'y' DENSE TENSOR<F32>[BATCH, 2048, 2048]`))), 1)
}

func TestAStoredFileThatIsNoGuestKeepsNothingElseFromChanging(t *testing.T) {
	checks := &contentcheck.Checks{Library: newShelf(t, map[string]string{"f": "text"}), Guests: guest.NewEngine(guest.Config{})}
	stored := registrytest.Graph(t, scoring+`CREATE WASM PROCESSOR g FROM rows USING RESOURCE m VERSION 1 FILE 'f' MAX FUEL 5 MAX MEMORY 1MiB UNBRANCHED
		TO scores ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;`)
	_, err := apply(t, stored, checks, false, `ALTER RELAY rows SET CAPACITY 7;`)
	require.NoError(t, err)
	_, err = apply(t, stored, checks, false, `ALTER SCHEMA s ADD FIELD b I64 OPTIONAL;`)
	require.ErrorIs(t, err, failure.CodeGuestInvalid)
}

func TestOnlyANewModuleIsHeldToTheBoundsOfCompiling(t *testing.T) {
	// One function, which nests its loops behind an unreachable, where they cost the engine nothing.
	body := "\x00\x00" + strings.Repeat("\x03\x40", 1001) + strings.Repeat("\x0b", 1002)
	sized := func(text string) string { return string(binary.AppendUvarint(nil, uint64(len(text)))) + text }
	module := "\x00asm\x01\x00\x00\x00\x01\x04\x01\x60\x00\x00\x03\x02\x01\x00\x0a" + sized("\x01"+sized(body))
	checks := &contentcheck.Checks{Library: newShelf(t, map[string]string{"f": module}), Guests: guest.NewEngine(guest.Config{})}
	processor := func(fuel string) string {
		return `CREATE OR REPLACE WASM PROCESSOR g FROM rows USING RESOURCE m VERSION 1 FILE 'f' MAX FUEL ` + fuel + ` MAX MEMORY 1MiB UNBRANCHED
			TO scores ON MESSAGE ERROR LOG ON GLOBAL ERROR LOG;`
	}
	_, err := apply(t, registrytest.Graph(t, scoring), checks, false, processor("5"))
	require.ErrorContains(t, err, "nests more than 1000 loops")
	_, err = apply(t, registrytest.Graph(t, scoring+processor("5")), checks, false, processor("6"))
	require.ErrorContains(t, err, "does not export nervix_alloc", "it was compiled")
}
