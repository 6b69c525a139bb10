package guest

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/apache/arrow-go/v18/arrow"
	"github.com/apache/arrow-go/v18/arrow/array"
	"github.com/apache/arrow-go/v18/arrow/ipc"
	"github.com/apache/arrow-go/v18/arrow/memory"
	flatbuffers "github.com/google/flatbuffers/go"
	"github.com/stretchr/testify/require"
	"github.com/tetratelabs/wazero"

	"nervix/generated/datatype"
	"nervix/generated/failure"
	"nervix/generated/revision"
	"nervix/runtime/columnar"
	"nervix/runtime/columnar/arrowipc"
	"nervix/runtime/guest/meter"
	"nervix/runtime/guest/wire"
	"nervix/runtime/store/content"
)

type folder string

func (f folder) Directory(string, revision.ResourceVersion) (string, error) { return string(f), nil }

func wayward(t *testing.T) []byte {
	binary, err := os.ReadFile("testdata/wayward.wasm")
	require.NoError(t, err)
	return binary
}

func load(t *testing.T, e *Engine, binary []byte, fuel, memory uint64, fields ...revision.Field) (*Program, error) {
	files := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(files, "g.wasm"), binary, 0o600))
	return e.Load(folder(files), &revision.ExecutionRevision{Schemas: []revision.Schema{{Fields: fields}}, Relays: []revision.Relay{{Name: "r"}}}, &revision.Processor{
		Inputs: []revision.Input{{}}, Routes: []revision.Route{{}},
		Operation: &revision.Guest{Content: revision.ResourceVersion{Resource: "m", Version: 2}, Path: "g.wasm", Fuel: fuel, Memory: memory},
	})
}

func started(t *testing.T, fuel uint64, fields ...revision.Field) (*Instance, *Turn) {
	e := NewEngine(Config{})
	p, err := load(t, e, wayward(t), fuel, 2<<20, fields...)
	require.NoError(t, err)
	turn := &Turn{Now: 100, Halted: func(int64) bool { return false }}
	i, err := p.Start(turn, "")
	require.NoError(t, err)
	require.Equal(t, wire.Later, i.Identifier())
	t.Cleanup(func() {
		i.Close()
		require.Zero(t, e.bytes.Load(), "the instance that refused the first identifier was freed too")
	})
	return i, turn
}

// The handles of wayward.wat.
const (
	spins = 1 + iota
	grows
	traps
	recurs
	emitsForEver
	emitsOutside
	reportsError
	drawsForEver
	fillsForEver
	setsTimersForEver
	asks
	looksOutside
)

func TestWaywardGuestEndsWithAClearFailure(t *testing.T) {
	for handle, want := range map[int64]struct {
		code failure.Code
		text string
	}{
		spins:             {failure.CodeGuestFuelExhausted, "the guest 'g.wasm' of resource 'm' version 2 has used up MAX FUEL 20000000 in nervix_on_timeout"},
		drawsForEver:      {failure.CodeGuestFuelExhausted, "MAX FUEL"},
		fillsForEver:      {failure.CodeGuestFuelExhausted, "MAX FUEL"},
		grows:             {failure.CodeGuestMemoryExceeded, "needs more than MAX MEMORY 2097152B in nervix_on_timeout"},
		traps:             {failure.CodeGuestFailed, "in nervix_on_timeout: wasm error: unreachable; standard error: a [2J secret"},
		recurs:            {failure.CodeGuestFailed, "stack overflow"},
		emitsForEver:      {failure.CodeGuestOutputInvalid, "more than 65,536 messages"},
		emitsOutside:      {failure.CodeGuestOutputInvalid, "outside the memory"},
		reportsError:      {failure.CodeGuestFailed, "in nervix_on_timeout: a [2J secret"},
		setsTimersForEver: {failure.CodeGuestFailed, "more than 4,096 timers"},
		looksOutside:      {failure.CodeGuestFailed, "code -16"}, // twice the number of a bad file
	} {
		i, turn := started(t, 20_000_000)
		_, err := i.Timeout(turn, handle)
		require.ErrorIs(t, err, want.code, handle)
		require.ErrorContains(t, err, want.text)
	}
}

func TestWordsOfAGuestThatReadsSensitiveFieldsAreMasked(t *testing.T) {
	for _, handle := range []int64{traps, reportsError} {
		for _, sensitive := range []bool{false, true} {
			i, turn := started(t, 10_000, revision.Field{Name: "card", Sensitive: sensitive})
			_, err := i.Timeout(turn, handle)
			require.Equal(t, !sensitive, strings.Contains(err.Error(), "secret"), err)
			require.Equal(t, sensitive && handle == traps, strings.Contains(err.Error(), "unreachable in .broken()"), err)
		}
	}
}

// A collection needs every goroutine to stand still, as Raft's would not if it waited for a guest.
func TestSpinningGuestHoldsUpNoCollectionAndCanBeHalted(t *testing.T) {
	for _, handle := range []int64{spins, drawsForEver, fillsForEver} {
		i, turn := started(t, 1<<62)
		var halted atomic.Bool
		spinning, ended := make(chan struct{}, 1), make(chan error)
		turn.Halted = func(int64) bool {
			select {
			case spinning <- struct{}{}:
			default:
			}
			return halted.Load()
		}
		go func() {
			_, err := i.Timeout(turn, handle)
			ended <- err
		}()
		<-spinning
		runtime.GC()
		halted.Store(true)
		require.ErrorIs(t, <-ended, failure.CodeExecutionStopped)
	}
}

// STOP counts fuel, so an instruction that takes long must take much.
func TestLeavingCompiledCodeTakesFuel(t *testing.T) {
	for handle, calls := range map[int64]int64{asks: 4, grows: 1} {
		i, turn := started(t, 10_000)
		before := turn.Fuel
		_, _ = i.Timeout(turn, handle)
		require.InDelta(t, calls*meter.HostCall, turn.Fuel-before, 50, handle)
	}
}

func TestTimersResetsAndSaves(t *testing.T) {
	i, turn := started(t, 10_000)
	save, err := i.Save(turn)
	require.NoError(t, err)
	require.Equal(t, []any{[]byte{0xf7, 0xff, 0xff, 0xff}, false}, []any{save, turn.Reset}, "outside a callback a reset is answered with -9")
	turn.LastHandle = 3
	_, err = i.Timeout(turn, asks)
	require.NoError(t, err)
	require.Equal(t, []any{[]Timer{{4, 105}}, true}, []any{turn.Timers, turn.Reset})
	require.NoError(t, i.Load(turn, []byte{0}))
	for code, want := range map[int8]failure.Code{-7: failure.CodeGuestStateRejected, -8: failure.CodeGuestStateRejected, -6: failure.CodeGuestFailed} {
		require.ErrorIs(t, i.Load(turn, []byte{byte(code)}), want)
	}
}

func TestModuleIsRefusedWithAllThatItLacks(t *testing.T) {
	e := NewEngine(Config{})
	renamed := []byte(strings.NewReplacer("nervix_flush", "nervix_flash", "path_open", "path_shut", "nervix_global_error_ptr", "nervix_global_error_pit").Replace(string(wayward(t))))
	_, err := load(t, e, renamed, 1000, 2<<20)
	require.EqualError(t, err, `the module 'g.wasm' of resource 'm' version 2 imports "path_shut" from "wasi_snapshot_preview1", which Nervix does not offer; `+
		"it does not export nervix_flush, nervix_global_error_ptr")
	_, err = load(t, e, bytes.Replace(wayward(t), []byte("\x06memory"), []byte("\x06_start"), 1), 1000, 2<<20)
	require.ErrorContains(t, err, "does not export memory")
	_, err = load(t, e, wayward(t), 1000, 1000)
	require.ErrorContains(t, err, "begins with 1048576 bytes of memory, which is more than MAX MEMORY")
	p, err := load(t, e, wayward(t), 1, 2<<20)
	require.NoError(t, err)
	require.ErrorContains(t, p.Try(t.Context()), "does not start: the guest 'g.wasm' of resource 'm' version 2 has used up MAX FUEL 1 in nervix_init")
}

func TestNobodyWaitsForACompilationBeyondItsDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, files, ended := NewEngine(Config{}), t.TempDir(), make(chan struct{})
		var begun atomic.Int32
		e.compile = func(r *engineRuntime, file []byte) (wazero.CompiledModule, string) {
			begun.Add(1)
			<-ended
			return r.compile(file)
		}
		source := func(name byte) Source {
			require.NoError(t, os.WriteFile(filepath.Join(files, string(name)), append(wayward(t), 0, 2, 1, name), 0o600))
			return Source{Files: content.Files{Library: folder(files)}, Path: string(name)}
		}
		began := time.Now()
		short, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.ErrorIs(t, e.Admit(short, source('a')), context.DeadlineExceeded)
		require.ErrorIs(t, e.Compile(t.Context(), source('a')), failure.CodeGuestCompilationTimeout)
		require.Equal(t, compileTime, time.Since(began))
		for _, name := range []byte("bc") {
			require.ErrorIs(t, e.Admit(t.Context(), source(name)), failure.CodeGuestCompilationTimeout)
		}
		require.EqualValues(t, admissions, begun.Load())

		close(ended)
		synctest.Wait()
		require.NoError(t, e.Admit(t.Context(), source('a')))
		require.EqualValues(t, admissions, begun.Load(), "the late result was kept")
		require.NoError(t, e.Admit(t.Context(), source('c')))
	})
}

// The Arrow library reads what a guest is given, whichever rows of larger arrays those are.
func TestInputIsAnArrowStream(t *testing.T) {
	var schema revision.Schema
	var columns []arrow.Array
	add := func(of datatype.Type, values string) {
		column, _, err := array.FromJSON(memory.DefaultAllocator, columnar.ArrowType(of), strings.NewReader(values))
		require.NoError(t, err)
		schema.Fields, columns = append(schema.Fields, revision.Field{Name: of.Kind.String(), Type: of, Nullable: true}), append(columns, column)
	}
	for kind := range datatype.KindBool {
		add(datatype.Type{Kind: kind}, "[1, null, 3, 4]")
	}
	text := &datatype.Type{Kind: datatype.KindString}
	add(datatype.Type{Kind: datatype.KindBool}, "[true, false, null, true]")
	add(*text, `["of another branch", "", "é", null]`)
	add(datatype.Type{Kind: datatype.KindDatetime}, "[1, 2, 3, 4]")
	add(datatype.Type{Kind: datatype.KindArray, Length: 2, Element: &datatype.Type{Kind: datatype.KindF32}}, "[[1, 2], null, [3, 4], [5, 6]]")
	add(datatype.Type{Kind: datatype.KindVec, Element: &datatype.Type{Kind: datatype.KindVec, Element: text}}, `[[["of another branch"]], [], [["a", "b"], []], null]`)
	p, err := load(t, NewEngine(Config{}), wayward(t), 1000, 2<<20, schema.Fields...)
	require.NoError(t, err)
	for _, span := range [][2]int{{0, 4}, {1, 4}, {1, 2}, {2, 3}} {
		rows := array.NewRecordBatch(columnar.ArrowSchema(&schema), columns, 4).NewSlice(int64(span[0]), int64(span[1]))
		message := p.encode(wire.Earlier, rows.Columns(), span[1]-span[0], 1)
		require.Equal(t, span[0] == 0, bytes.Contains(message, []byte("of another branch")))
		root, input := flatbuffers.Table{Bytes: message, Pos: 4 + flatbuffers.GetUOffsetT(message[4:])}, flatbuffers.Table{}
		root.Union(&input, flatbuffers.UOffsetT(root.Offset(6)))
		stream := input.ByteVector(input.Pos + flatbuffers.UOffsetT(input.Offset(4)))
		reader, err := ipc.NewReader(bytes.NewReader(stream))
		require.NoError(t, err)
		require.True(t, reader.Next(), reader.Err())
		require.True(t, rows.Schema().Equal(reader.Schema()) && array.RecordEqual(rows, reader.RecordBatch()), "%v\n%v", rows, reader.RecordBatch())
		checked, err := arrowipc.Decode(stream)
		require.NoError(t, err)
		require.True(t, array.RecordEqual(rows, checked))
	}
}
