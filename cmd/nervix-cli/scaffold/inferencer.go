package scaffold

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"nervix/controlplane/planner"
	"nervix/controlplane/registry/contract"
	"nervix/generated/failure"
	"nervix/generated/model"
	"nervix/generated/revision"
	"nervix/grammar"
	"nervix/grammar/format"
	"nervix/runtime/onnx"
)

// Inferencer returns the statements of an inferencer for a model file, and why it has left out some outputs. It fails
// as CREATE would.
func Inferencer(file string) (script string, notes []string, err error) {
	f, err := onnx.Read(folderSource(filepath.Dir(file)), filepath.Base(file), "'"+file+"'")
	if err != nil {
		return "", nil, err
	}
	m := &model.Inferencer{File: filepath.Base(file)}
	batched := !slices.ContainsFunc(f.Inputs, func(p onnx.Port) bool { return len(p.Shape) == 0 || p.Shape[0] != onnx.Free }) &&
		!slices.ContainsFunc(f.Outputs, func(p onnx.Port) bool { return p.Shape != nil && (len(p.Shape) == 0 || p.Shape[0] > 1) })
	plan := &revision.Inference{}
	var refusals []error
	for _, port := range f.Inputs {
		declared, err := declare(port, batched)
		if err != nil {
			refusals = append(refusals, err)
		}
		m.Tensors, plan.Inputs = append(m.Tensors, model.TensorInput{Tensor: declared}), append(plan.Inputs, planner.Tensor(&declared))
	}
	if len(f.Inputs) == 0 || len(f.Outputs) == 0 || len(f.Outputs) > mostOutputs {
		refusals = append(refusals, &failure.OnnxInvalid{File: "'" + file + "'", Reason: "it has no input, or not 1 to 64 outputs"})
	}
	if len(refusals) > 0 {
		return "", nil, errors.Join(refusals...)
	}
	for _, port := range f.Outputs {
		declared, err := try(f, plan.Inputs, port, batched)
		if err != nil {
			if port.Shape = measure(f, port.Name); port.Shape != nil {
				declared, err = try(f, plan.Inputs, port, batched)
			}
		}
		if err != nil {
			refusals, notes = append(refusals, err), append(notes, fmt.Sprintf("The output '%s' is left out: %v.", port.Name, err))
			continue
		}
		m.Outputs = append(m.Outputs, declared)
	}
	if len(m.Outputs) == 0 {
		return "", nil, errors.Join(refusals...)
	}
	script, err = format.Text(statements(m, plan))
	return script, notes, err
}

// mostOutputs bounds the trials, each of which loads the model.
const mostOutputs = 64

// try declares an output, and fails as CREATE would for that alone.
func try(f *onnx.File, inputs []revision.Tensor, output onnx.Port, batched bool) (model.Tensor, error) {
	declared, err := declare(output, batched)
	if err != nil {
		return declared, err
	}
	bound, err := f.Bind(&revision.Inference{Inputs: inputs, Outputs: []revision.Tensor{planner.Tensor(&declared)}})
	if err != nil {
		return declared, err
	}
	return declared, bound.Try()
}

// measure returns the shape that an output has, whatever its file declares; nil if it does not run.
func measure(f *onnx.File, output string) []int {
	if compiled, err := f.Compile([]string{output}); err == nil {
		if shapes := compiled.Shapes(f.Inputs); shapes != nil {
			return shapes[0]
		}
	}
	return nil
}

func folderSource(folder string) onnx.Source {
	return func(path string, limit int64) (data []byte, err error) {
		path = filepath.Join(folder, filepath.FromSlash(path))
		info, err := os.Stat(path)
		switch {
		case err != nil:
		case !info.Mode().IsRegular() || info.Size() > limit:
			return nil, &failure.OnnxInvalid{File: "'" + path + "'", Reason: "it is no file, or is larger than 256 MiB with its weights"}
		default:
			data, err = os.ReadFile(path)
		}
		if err != nil {
			return nil, &failure.UsageError{Reason: "cannot read the model: " + err.Error()}
		}
		return data, nil
	}
}

// declare returns a tensor as NSPL has it, or why it cannot be written.
func declare(port onnx.Port, batched bool) (model.Tensor, error) {
	element, known := model.ParseTensorElement(port.Element.String())
	declared, reason := model.Tensor{Name: port.Name, Element: element}, ""
	for i, length := range port.Shape {
		axis := model.TensorDimension{Kind: model.DimensionKindDynamic}
		if batched && i == max(slices.Index(port.Shape, onnx.Free), 0) {
			axis.Kind = model.DimensionKindBatch
		} else if length > 0 {
			axis = model.TensorDimension{Kind: model.DimensionKindFixed, Length: uint32(length)}
		}
		declared.Dimensions = append(declared.Dimensions, axis)
	}
	field, _, _ := grammar.ParseExpr(contract.TensorField(port.Name))
	switch _, named := field.(*model.FieldReference); {
	case !known:
		reason = "has elements of type " + port.Element.String() + ", and not F32, F64, I64, BOOL or STRING"
	case port.Shape == nil:
		reason = "has no declared shape"
	case !named:
		reason = "has a name that no field can have"
	default:
		return declared, nil
	}
	return declared, &failure.InvalidTensor{Name: port.Name, Requirement: reason}
}

// statements writes a relay whose fields are the input tensors, and the inferencer that reads it.
func statements(m *model.Inferencer, plan *revision.Inference) string {
	var features, inputs, outputs []string
	for i := range m.Tensors {
		name := contract.TensorField(m.Tensors[i].Tensor.Name)
		features = append(features, name+" "+grammar.RenderType(onnx.RowType(&plan.Inputs[i])))
		inputs = append(inputs, grammar.RenderTensor(m.Tensors[i].Tensor)+" = "+name)
	}
	for _, output := range m.Outputs {
		outputs = append(outputs, grammar.RenderTensor(output))
	}
	list := func(items []string) string { return strings.Join(items, ", ") }
	return fmt.Sprintf(`CREATE RELAY features (%s);
CREATE INFERENCER predict FROM features USING RESOURCE model FILE %s INPUTS { %s } OUTPUT SCHEMA { %s }
INTO predictions FLUSH EACH 10ms MAX BATCH SIZE 1MiB;`,
		list(features), grammar.RenderExpr(&model.StringLiteral{Value: m.File}), list(inputs), list(outputs))
}
