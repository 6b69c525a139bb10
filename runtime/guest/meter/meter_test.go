package meter

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

var errEmpty = errors.New("no fuel is left")

// tank hands out fuel seven at a time.
type tank struct{ left, handed int64 }

func (k *tank) start(t testing.TB, config wazero.RuntimeConfig, binary []byte) (api.Module, error) {
	r := wazero.NewRuntimeWithConfig(t.Context(), config.WithMemoryLimitPages(16))
	t.Cleanup(func() { require.NoError(t, r.Close(context.Background())) })
	_, err := r.NewHostModuleBuilder("env").NewFunctionBuilder().WithFunc(func() int32 { return 7 }).Export("seven").Instantiate(t.Context())
	require.NoError(t, err)
	_, err = r.NewHostModuleBuilder(Host).NewFunctionBuilder().WithFunc(func(fuel int64) int64 {
		if k.handed += 7 - fuel; k.handed > k.left {
			panic(errEmpty)
		}
		return 7
	}).Export(Refuel).Instantiate(t.Context())
	require.NoError(t, err)
	return r.InstantiateWithConfig(t.Context(), binary, wazero.NewModuleConfig().WithStartFunctions())
}

func sample(t testing.TB) (plain, metered []byte) {
	plain, err := os.ReadFile("testdata/all.wasm")
	require.NoError(t, err)
	metered, err = Rewrite(plain)
	require.NoError(t, err)
	return plain, metered
}

func TestMeteredModuleGivesTheSameResults(t *testing.T) {
	var modules []api.Module
	plain, metered := sample(t)
	for _, binary := range [][]byte{plain, metered} {
		m, err := (&tank{left: 1 << 40}).start(t, wazero.NewRuntimeConfig(), binary)
		require.NoError(t, err)
		modules = append(modules, m)
	}
	for name := range modules[0].ExportedFunctionDefinitions() {
		for n := range uint64(13) {
			if name == "count" {
				n++
			}
			want, err := modules[0].ExportedFunction(name).Call(t.Context(), n)
			require.NoError(t, err)
			got, err := modules[1].ExportedFunction(name).Call(t.Context(), n)
			require.NoError(t, err)
			require.Equal(t, uint32(want[0]), uint32(got[0]), "%s(%d)", name, n)
		}
	}
}

func TestFuelCountsInstructionsAndBytes(t *testing.T) {
	_, metered := sample(t)
	k := &tank{left: 1 << 20}
	m, err := k.start(t, wazero.NewRuntimeConfig(), metered)
	require.NoError(t, err)
	used := func(name string, n uint64) int64 {
		before := k.handed - int64(m.ExportedGlobal(Fuel).Get())
		_, err := m.ExportedFunction(name).Call(t.Context(), n)
		require.NoError(t, err)
		return k.handed - int64(m.ExportedGlobal(Fuel).Get()) - before
	}
	require.EqualValues(t, 5*1000+1, used("count", 1000))
	require.EqualValues(t, 5+6400/64, used("fill", 6400))

	grown, err := m.ExportedFunction("grow").Call(t.Context(), maximumEntries)
	require.NoError(t, err)
	require.EqualValues(t, -1, int32(grown[0]))
	for _, endless := range []string{"count", "fibonacci"} {
		k.handed = 0
		_, err = m.ExportedFunction(endless).Call(t.Context(), map[string]uint64{"fibonacci": 60}[endless])
		require.ErrorIs(t, err, errEmpty)
	}
	require.ErrorContains(t, err, "fibonacci", "the names of functions have moved with them")
}

// withBody returns a module with one function, and no global.
func withBody(body ...byte) []byte {
	section := &copier{out: []byte{1}}
	section.writeBytes(body)
	whole := &copier{out: slices.Concat(header, []byte{types, 4, 1, 0x60, 0, 0, functions, 2, 1, 0, code})}
	whole.writeBytes(section.out)
	return whole.out
}

func TestNewModuleIsHeldToBoundsOfEffort(t *testing.T) {
	times := func(n int, instructions ...byte) []byte { return bytes.Repeat(instructions, n) }
	function := func(parts ...[]byte) []byte {
		return withBody(slices.Concat([]byte{0}, slices.Concat(parts...), []byte{opEnd})...)
	}
	reads := &copier{out: []byte{1, 0x90, 0x4e, i32, opLoop, emptyBlock}}
	for local := range uint32(10_000) {
		reads.write(opLocalGet)
		reads.writeNumber(local)
		reads.write(opDrop)
	}
	for reason, binary := range map[string][]byte{
		"split its largest functions":   withBody(slices.Concat(reads.out, times(5000, opBlock, emptyBlock, opEnd), []byte{opBranch, 0, opEnd, opEnd})...),
		"nests more than 1000 loops":    function(times(200_000, opLoop, emptyBlock), times(200_000, opEnd)),
		"nests more than 131072 blocks": function(times(200_000, opBlock, emptyBlock), times(200_000, opEnd)),
		"has a function of more than":   function(times(maximumFunction, opNop)),
		"would take too long":           function(times(200_000, opLoop, emptyBlock, opEnd)),
	} {
		require.ErrorContains(t, Admit(binary), reason)
		_, err := Rewrite(binary)
		require.NoError(t, err, "a stored module is not")
	}

	// The largest function of Go: a table leads to each of its places, which calls, and leaves if the stack unwinds.
	const places = 1 << 16
	resumed := &copier{out: slices.Concat([]byte{opBlock, emptyBlock, opLoop, emptyBlock}, times(places, opBlock, emptyBlock), []byte{opI32Const, 0, opBranchTable})}
	resumed.writeNumber(places - 1)
	for place := range uint32(places) {
		resumed.writeNumber(place)
	}
	for place := range uint32(places) {
		resumed.write(opEnd, opCall, 0, opI32Const, 0, opBranchIf)
		resumed.writeNumber(places - place)
	}
	require.NoError(t, Admit(function(resumed.out, times(2, opEnd))))
}

func TestRefusalsNameTheirCause(t *testing.T) {
	plain, metered := sample(t)
	for reason, binaries := range map[string][][]byte{
		"is no WebAssembly module":        {nil, []byte("guest")},
		"convert it with wat2wasm":        {[]byte(";; mine\n(module)")},
		"is a component":                  {[]byte("\x00asm\x0d\x00\x01\x00")},
		"larger than 32 MiB":              {make([]byte, MaximumSize+1)},
		"damaged":                         {plain[:len(plain)/2], append(slices.Clone(header), data, 5, 0xff, 0xff, 0xff, 0xff, 0x0f), withBody(0, opEnd, opNop)},
		"imports from":                    {metered},
		"a global that it does not have":  {withBody(0, opI64Const, 1, opGlobalSet, 0, opEnd)},
		"a type that it does not have":    {withBody(0, opBlock, 1, opEnd, opEnd), withBody(0, opI32Const, 0, opCallIndirect, 1, 0, opEnd)},
		"tail calls":                      {withBody(0, 0x12, 0, opEnd)},
		"exceptions":                      {withBody(0, 0x06, emptyBlock, opEnd, opEnd)},
		"threads":                         {withBody(0, 0xfe, 3, 0, opEnd)},
		"relaxed":                         {withBody(0, opVector, 0x80, 2, opEnd)},
		"too many locals":                 {withBody(1, 0xff, 0xff, 0xff, 0xff, 0x0f, i32, opEnd)},
		"tables of more than 1048576":     {append(slices.Clone(header), tables, 7, 1, 0x70, 0, 0x80, 0x80, 0x80, 1)},
		"has a shared memory":             {append(slices.Clone(header), memories, 4, 1, 3, 1, 1)},
		`"b" from "a", which is no funct`: {append(slices.Clone(header), imports, 8, 1, 1, 'a', 1, 'b', 2, 0, 1)},
	} {
		for _, binary := range binaries {
			_, err := Rewrite(binary)
			require.ErrorContains(t, err, reason)
		}
	}
}

// An engine that read one byte of this number would find a loop in the constant behind it.
func TestLongNumbersAreWrittenShort(t *testing.T) {
	constant := slices.Concat([]byte{opLoop, emptyBlock, opBranch, 0, opEnd}, make([]byte, 11))
	metered, err := Rewrite(withBody(slices.Concat([]byte{0, opVector, 0x8c, 0}, constant, []byte{opDrop, opEnd})...))
	require.NoError(t, err)
	require.True(t, bytes.Contains(metered, append([]byte{opVector, 12}, constant...)))
}

// Whatever is taken comes to an end within its fuel.
func FuzzRewrite(f *testing.F) {
	plain, _ := sample(f)
	f.Add(plain)
	f.Add(withBody(0, opLoop, emptyBlock, opBranch, 0, opEnd, opEnd))
	f.Fuzz(func(t *testing.T, binary []byte) {
		metered, err := Rewrite(binary)
		if refusal := Admit(binary); err != nil {
			require.Error(t, refusal)
			require.IsType(t, Refusal(""), err)
			return
		}
		k := &tank{left: 10_000}
		m, err := k.start(t, wazero.NewRuntimeConfigInterpreter(), metered)
		if err != nil {
			return
		}
		for name, function := range m.ExportedFunctionDefinitions() {
			k.handed = 0
			_, _ = m.ExportedFunction(name).Call(t.Context(), make([]uint64, len(function.ParamTypes()))...)
		}
	})
}
