package guest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

// prefix begins the name of every function of the interface.
const prefix = "nervix_"

// export is a function that the host calls.
type export uint8

const (
	exportAlloc export = iota
	exportBuffer
	exportInit
	exportProcess
	exportTimeout
	exportFlush
	exportEmit
	exportDump
	exportLoad
	// The others may be missing.
	exportReset
	exportErrorLength
	exportErrorAddress
	exportErrorClear
	exports
)

const i32, i64 = api.ValueTypeI32, api.ValueTypeI64

// signature is the types of a function, as text.
type signature string

func signatureOf(parameters, results []api.ValueType) signature {
	names := func(types []api.ValueType) string {
		list := make([]string, len(types))
		for i, t := range types {
			list[i] = api.ValueTypeName(t)
		}
		return "(" + strings.Join(list, ", ") + ")"
	}
	return signature(names(parameters) + " → " + names(results))
}

// exported has the name and the parameters of each. All return an i32.
var exported = [exports]struct {
	name       string
	parameters []api.ValueType
}{
	exportAlloc:        {prefix + "alloc", []api.ValueType{i32}},
	exportBuffer:       {prefix + "buffer_ptr", nil},
	exportInit:         {prefix + "init", []api.ValueType{i32, i32}},
	exportProcess:      {prefix + "process_batch", []api.ValueType{i32, i32}},
	exportTimeout:      {prefix + "on_timeout", []api.ValueType{i64}},
	exportFlush:        {prefix + "flush", nil},
	exportEmit:         {prefix + "read_emit", nil},
	exportDump:         {prefix + "dump_state", nil},
	exportLoad:         {prefix + "load_state", []api.ValueType{i32, i32}},
	exportReset:        {prefix + "reset_state", nil},
	exportErrorLength:  {prefix + "global_error_len", nil},
	exportErrorAddress: {prefix + "global_error_ptr", nil},
	exportErrorClear:   {prefix + "clear_global_error", nil},
}

// Exports that are looked for, and what a trap names when it comes before all of them.
const (
	reusable   = prefix + "reusable"
	initialize = "_initialize"
	starting   = "its start"
)

// Codes that a guest answers with, or is answered with.
const (
	codeBadMessage     = -5
	codeUnreadableSave = -7
	codeRefusedSave    = -8
	codeNoCallback     = -9
)

var codeTexts = map[int32]string{
	-1: "a size is wrong", -2: "a range lies outside its buffer", -3: "it is not initialised", -4: "the Arrow data is bad",
	codeBadMessage: "the message is bad", -6: "it is in an error state", codeUnreadableSave: "the save is unreadable", codeRefusedSave: "the save is refused",
}

func codeText(code int32) string {
	if text, known := codeTexts[code]; known {
		return fmt.Sprintf("%s (code %d)", text, code)
	}
	return fmt.Sprintf("code %d", code)
}

// lacks tells all that keeps a module from being a guest, as a predicate; empty for nothing.
func (r *engineRuntime) lacks(compiled wazero.CompiledModule) string {
	const most = 16
	var faults, missing []string
	for _, function := range compiled.ImportedFunctions() {
		from, name, _ := function.Import()
		switch wanted, offered := r.offered[[2]string{from, name}]; {
		case len(faults) == most:
		case !offered:
			faults = append(faults, fmt.Sprintf("imports %.64q from %.64q, which Nervix does not offer", name, from))
		case wanted != signatureOf(function.ParamTypes(), function.ResultTypes()):
			faults = append(faults, fmt.Sprintf("imports %s with other types than %s", name, wanted))
		}
	}
	functions := compiled.ExportedFunctions()
	if functions["_start"] != nil && functions[initialize] == nil {
		return "is a command, and no library; in Go, build it with GOOS=wasip1 GOARCH=wasm go build -buildmode=c-shared"
	}
	if first := functions[initialize]; first != nil && len(first.ParamTypes())+len(first.ResultTypes()) > 0 {
		faults = append(faults, "exports "+initialize+" with parameters or results")
	}
	has := func(e export) bool { return functions[exported[e].name] != nil }
	reportsErrors := slices.ContainsFunc([]export{exportErrorLength, exportErrorAddress, exportErrorClear}, has)
	for e := range exports {
		name, wanted := exported[e].name, signatureOf(exported[e].parameters, []api.ValueType{i32})
		switch {
		case has(e) && wanted != signatureOf(functions[name].ParamTypes(), functions[name].ResultTypes()):
			faults = append(faults, fmt.Sprintf("exports %s with other types than %s", name, wanted))
		case !has(e) && (e < exportReset || e == exportReset && functions[reusable] != nil || e > exportReset && reportsErrors):
			missing = append(missing, name)
		}
	}
	if compiled.ExportedMemories()["memory"] == nil {
		missing = append(missing, "memory")
	}
	if missing != nil {
		faults = append(faults, "does not export "+strings.Join(missing, ", "))
	}
	return strings.Join(faults, "; it ")
}
