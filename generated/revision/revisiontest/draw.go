// Code generated from spec/ by go generate. DO NOT EDIT.

package revisiontest

import (
	"nervix/generated/canonical/canonicaltest"
	"nervix/generated/datatype"
	"nervix/generated/datatype/datatypetest"
	"nervix/generated/revision"
	"pgregory.net/rapid"
)

// Unchanged gives the only value there is.
func Unchanged() *rapid.Generator[*revision.Unchanged] {
	return rapid.Just(&revision.Unchanged{})
}

// DrawUnchanged gives the only value there is.
func DrawUnchanged(*rapid.T, int) *revision.Unchanged {
	return &revision.Unchanged{}
}

// Install gives the only value there is.
func Install() *rapid.Generator[*revision.Install] {
	return rapid.Just(&revision.Install{})
}

// DrawInstall gives the only value there is.
func DrawInstall(*rapid.T, int) *revision.Install {
	return &revision.Install{}
}

// DynamicNode draws values of any shape.
func DynamicNode() *rapid.Generator[*revision.DynamicNode] {
	return rapid.Custom(func(t *rapid.T) *revision.DynamicNode {
		return DrawDynamicNode(t, canonicaltest.Depth)
	})
}

// DrawDynamicNode draws a value that nests freely for depth levels.
func DrawDynamicNode(t *rapid.T, depth int) *revision.DynamicNode {
	return &revision.DynamicNode{
		Node: *DrawIdentity(t, depth-1),
	}
}

// Dynamic draws values of any shape.
func Dynamic() *rapid.Generator[*revision.Dynamic] {
	return rapid.Custom(func(t *rapid.T) *revision.Dynamic {
		return DrawDynamic(t, canonicaltest.Depth)
	})
}

// DrawDynamic draws a value that nests freely for depth levels.
func DrawDynamic(t *rapid.T, depth int) *revision.Dynamic {
	return &revision.Dynamic{
		Nodes: canonicaltest.List(t, "Nodes", 0, max(0, min(3, depth)), func() revision.DynamicNode {
			return *DrawDynamicNode(t, depth-1)
		}),
	}
}

// EntitySwap draws values of any shape.
func EntitySwap() *rapid.Generator[*revision.EntitySwap] {
	return rapid.Custom(func(t *rapid.T) *revision.EntitySwap {
		return DrawEntitySwap(t, canonicaltest.Depth)
	})
}

// DrawEntitySwap draws a value that nests freely for depth levels.
func DrawEntitySwap(t *rapid.T, depth int) *revision.EntitySwap {
	return &revision.EntitySwap{
		Added: canonicaltest.List(t, "Added", 0, max(0, min(3, depth)), func() revision.Identity {
			return *DrawIdentity(t, depth-1)
		}),
		Changed: canonicaltest.List(t, "Changed", 0, max(0, min(3, depth)), func() revision.Identity {
			return *DrawIdentity(t, depth-1)
		}),
		Removed: canonicaltest.List(t, "Removed", 0, max(0, min(3, depth)), func() revision.Identity {
			return *DrawIdentity(t, depth-1)
		}),
		Dynamic: canonicaltest.List(t, "Dynamic", 0, max(0, min(3, depth)), func() revision.Identity {
			return *DrawIdentity(t, depth-1)
		}),
		GateRelays: canonicaltest.List(t, "GateRelays", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "GateRelays")
		}),
		Purges: canonicaltest.List(t, "Purges", 0, max(0, min(3, depth)), func() revision.Identity {
			return *DrawIdentity(t, depth-1)
		}),
	}
}

// Lifecycle draws values of any shape.
func Lifecycle() *rapid.Generator[*revision.Lifecycle] {
	return rapid.Custom(func(t *rapid.T) *revision.Lifecycle {
		return DrawLifecycle(t, canonicaltest.Depth)
	})
}

// DrawLifecycle draws a value that nests freely for depth levels.
func DrawLifecycle(t *rapid.T, _ int) *revision.Lifecycle {
	return &revision.Lifecycle{
		Mode: revision.BuildMode(rapid.Uint8Range(0, 1).Draw(t, "Mode")),
	}
}

// Rebuild draws values of any shape.
func Rebuild() *rapid.Generator[*revision.Rebuild] {
	return rapid.Custom(func(t *rapid.T) *revision.Rebuild {
		return DrawRebuild(t, canonicaltest.Depth)
	})
}

// DrawRebuild draws a value that nests freely for depth levels.
func DrawRebuild(t *rapid.T, _ int) *revision.Rebuild {
	return &revision.Rebuild{
		Recovery: rapid.Bool().Draw(t, "Recovery"),
	}
}

// Teardown gives the only value there is.
func Teardown() *rapid.Generator[*revision.Teardown] {
	return rapid.Just(&revision.Teardown{})
}

// DrawTeardown gives the only value there is.
func DrawTeardown(*rapid.T, int) *revision.Teardown {
	return &revision.Teardown{}
}

// ExecutionDelta draws values of any shape.
func ExecutionDelta() *rapid.Generator[*revision.ExecutionDelta] {
	return rapid.Custom(func(t *rapid.T) *revision.ExecutionDelta {
		return DrawExecutionDelta(t, canonicaltest.Depth)
	})
}

// DrawExecutionDelta draws a value that nests freely for depth levels.
func DrawExecutionDelta(t *rapid.T, depth int) *revision.ExecutionDelta {
	return &revision.ExecutionDelta{
		Domain:            canonicaltest.Text().Draw(t, "Domain"),
		ClusterRevision:   rapid.Uint64().Draw(t, "ClusterRevision"),
		PredecessorDigest: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "PredecessorDigest"),
		DesiredDigest:     rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "DesiredDigest"),
		Change:            DrawChange(t, depth-1),
		HandedOver: canonicaltest.List(t, "HandedOver", 0, max(0, min(3, depth)), func() revision.Identity {
			return *DrawIdentity(t, depth-1)
		}),
	}
}

// Load draws values of any shape.
func Load() *rapid.Generator[*revision.Load] {
	return rapid.Custom(func(t *rapid.T) *revision.Load {
		return DrawLoad(t, canonicaltest.Depth)
	})
}

// DrawLoad draws a value that nests freely for depth levels.
func DrawLoad(t *rapid.T, _ int) *revision.Load {
	return &revision.Load{
		Source: revision.ColumnSource(rapid.Uint8Range(0, 10).Draw(t, "Source")),
		Column: rapid.Uint32().Draw(t, "Column"),
	}
}

// ConstantInteger draws values of any shape.
func ConstantInteger() *rapid.Generator[*revision.ConstantInteger] {
	return rapid.Custom(func(t *rapid.T) *revision.ConstantInteger {
		return DrawConstantInteger(t, canonicaltest.Depth)
	})
}

// DrawConstantInteger draws a value that nests freely for depth levels.
func DrawConstantInteger(t *rapid.T, _ int) *revision.ConstantInteger {
	return &revision.ConstantInteger{
		Bits: rapid.Uint64().Draw(t, "Bits"),
	}
}

// ConstantFloat draws values of any shape.
func ConstantFloat() *rapid.Generator[*revision.ConstantFloat] {
	return rapid.Custom(func(t *rapid.T) *revision.ConstantFloat {
		return DrawConstantFloat(t, canonicaltest.Depth)
	})
}

// DrawConstantFloat draws a value that nests freely for depth levels.
func DrawConstantFloat(t *rapid.T, _ int) *revision.ConstantFloat {
	return &revision.ConstantFloat{
		Value: canonicaltest.Float64().Draw(t, "Value"),
	}
}

// ConstantString draws values of any shape.
func ConstantString() *rapid.Generator[*revision.ConstantString] {
	return rapid.Custom(func(t *rapid.T) *revision.ConstantString {
		return DrawConstantString(t, canonicaltest.Depth)
	})
}

// DrawConstantString draws a value that nests freely for depth levels.
func DrawConstantString(t *rapid.T, _ int) *revision.ConstantString {
	return &revision.ConstantString{
		Value: canonicaltest.Text().Draw(t, "Value"),
	}
}

// ConstantBool draws values of any shape.
func ConstantBool() *rapid.Generator[*revision.ConstantBool] {
	return rapid.Custom(func(t *rapid.T) *revision.ConstantBool {
		return DrawConstantBool(t, canonicaltest.Depth)
	})
}

// DrawConstantBool draws a value that nests freely for depth levels.
func DrawConstantBool(t *rapid.T, _ int) *revision.ConstantBool {
	return &revision.ConstantBool{
		Value: rapid.Bool().Draw(t, "Value"),
	}
}

// ConstantNull gives the only value there is.
func ConstantNull() *rapid.Generator[*revision.ConstantNull] {
	return rapid.Just(&revision.ConstantNull{})
}

// DrawConstantNull gives the only value there is.
func DrawConstantNull(*rapid.T, int) *revision.ConstantNull {
	return &revision.ConstantNull{}
}

// UnaryStep draws values of any shape.
func UnaryStep() *rapid.Generator[*revision.UnaryStep] {
	return rapid.Custom(func(t *rapid.T) *revision.UnaryStep {
		return DrawUnaryStep(t, canonicaltest.Depth)
	})
}

// DrawUnaryStep draws a value that nests freely for depth levels.
func DrawUnaryStep(t *rapid.T, _ int) *revision.UnaryStep {
	return &revision.UnaryStep{
		Operation: revision.UnaryOperation(rapid.Uint8Range(0, 1).Draw(t, "Operation")),
		Operand:   rapid.Uint32().Draw(t, "Operand"),
	}
}

// BinaryStep draws values of any shape.
func BinaryStep() *rapid.Generator[*revision.BinaryStep] {
	return rapid.Custom(func(t *rapid.T) *revision.BinaryStep {
		return DrawBinaryStep(t, canonicaltest.Depth)
	})
}

// DrawBinaryStep draws a value that nests freely for depth levels.
func DrawBinaryStep(t *rapid.T, _ int) *revision.BinaryStep {
	return &revision.BinaryStep{
		Operation: revision.BinaryOperation(rapid.Uint8Range(0, 12).Draw(t, "Operation")),
		Left:      rapid.Uint32().Draw(t, "Left"),
		Right:     rapid.Uint32().Draw(t, "Right"),
	}
}

// CastStep draws values of any shape.
func CastStep() *rapid.Generator[*revision.CastStep] {
	return rapid.Custom(func(t *rapid.T) *revision.CastStep {
		return DrawCastStep(t, canonicaltest.Depth)
	})
}

// DrawCastStep draws a value that nests freely for depth levels.
func DrawCastStep(t *rapid.T, _ int) *revision.CastStep {
	return &revision.CastStep{
		Operand: rapid.Uint32().Draw(t, "Operand"),
		Try:     rapid.Bool().Draw(t, "Try"),
	}
}

// CallStep draws values of any shape.
func CallStep() *rapid.Generator[*revision.CallStep] {
	return rapid.Custom(func(t *rapid.T) *revision.CallStep {
		return DrawCallStep(t, canonicaltest.Depth)
	})
}

// DrawCallStep draws a value that nests freely for depth levels.
func DrawCallStep(t *rapid.T, depth int) *revision.CallStep {
	return &revision.CallStep{
		Function: rapid.Uint32().Draw(t, "Function"),
		Arguments: canonicaltest.List(t, "Arguments", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Arguments")
		}),
	}
}

// LookupStep draws values of any shape.
func LookupStep() *rapid.Generator[*revision.LookupStep] {
	return rapid.Custom(func(t *rapid.T) *revision.LookupStep {
		return DrawLookupStep(t, canonicaltest.Depth)
	})
}

// DrawLookupStep draws a value that nests freely for depth levels.
func DrawLookupStep(t *rapid.T, _ int) *revision.LookupStep {
	return &revision.LookupStep{
		HashMap: rapid.Uint32().Draw(t, "HashMap"),
		Key:     rapid.Uint32().Draw(t, "Key"),
		Field:   rapid.Uint32().Draw(t, "Field"),
	}
}

// DocumentStep draws values of any shape.
func DocumentStep() *rapid.Generator[*revision.DocumentStep] {
	return rapid.Custom(func(t *rapid.T) *revision.DocumentStep {
		return DrawDocumentStep(t, canonicaltest.Depth)
	})
}

// DrawDocumentStep draws a value that nests freely for depth levels.
func DrawDocumentStep(t *rapid.T, depth int) *revision.DocumentStep {
	return &revision.DocumentStep{
		Function: rapid.Uint32().Draw(t, "Function"),
		Arguments: canonicaltest.List(t, "Arguments", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Arguments")
		}),
		Documents: canonicaltest.List(t, "Documents", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Documents")
		}),
		Gives: rapid.Bool().Draw(t, "Gives"),
	}
}

// ArrayStep draws values of any shape.
func ArrayStep() *rapid.Generator[*revision.ArrayStep] {
	return rapid.Custom(func(t *rapid.T) *revision.ArrayStep {
		return DrawArrayStep(t, canonicaltest.Depth)
	})
}

// DrawArrayStep draws a value that nests freely for depth levels.
func DrawArrayStep(t *rapid.T, depth int) *revision.ArrayStep {
	return &revision.ArrayStep{
		Items: canonicaltest.List(t, "Items", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Items")
		}),
	}
}

// ChooseArm draws values of any shape.
func ChooseArm() *rapid.Generator[*revision.ChooseArm] {
	return rapid.Custom(func(t *rapid.T) *revision.ChooseArm {
		return DrawChooseArm(t, canonicaltest.Depth)
	})
}

// DrawChooseArm draws a value that nests freely for depth levels.
func DrawChooseArm(t *rapid.T, depth int) *revision.ChooseArm {
	return &revision.ChooseArm{
		Condition: *DrawBlock(t, depth-1),
		Result:    *DrawBlock(t, depth-1),
	}
}

// ChooseStep draws values of any shape.
func ChooseStep() *rapid.Generator[*revision.ChooseStep] {
	return rapid.Custom(func(t *rapid.T) *revision.ChooseStep {
		return DrawChooseStep(t, canonicaltest.Depth)
	})
}

// DrawChooseStep draws a value that nests freely for depth levels.
func DrawChooseStep(t *rapid.T, depth int) *revision.ChooseStep {
	return &revision.ChooseStep{
		Arms: canonicaltest.List(t, "Arms", 0, max(0, min(3, depth)), func() revision.ChooseArm {
			return *DrawChooseArm(t, depth-1)
		}),
		Otherwise: canonicaltest.Maybe(t, "Otherwise", depth > 0, func() *revision.Block {
			return DrawBlock(t, depth-1)
		}),
	}
}

// ScriptNode draws values of any shape.
func ScriptNode() *rapid.Generator[*revision.ScriptNode] {
	return rapid.Custom(func(t *rapid.T) *revision.ScriptNode {
		return DrawScriptNode(t, canonicaltest.Depth)
	})
}

// DrawScriptNode draws a value that nests freely for depth levels.
func DrawScriptNode(t *rapid.T, depth int) *revision.ScriptNode {
	return &revision.ScriptNode{
		Operation: revision.ScriptOperation(rapid.Uint8Range(0, 18).Draw(t, "Operation")),
		Kind:      datatype.Kind(rapid.Uint8Range(0, 15).Draw(t, "Kind")),
		Line:      rapid.Uint32().Draw(t, "Line"),
		Bits:      rapid.Uint64().Draw(t, "Bits"),
		Text:      canonicaltest.Text().Draw(t, "Text"),
		Operands: canonicaltest.List(t, "Operands", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Operands")
		}),
	}
}

// ScriptFunction draws values of any shape.
func ScriptFunction() *rapid.Generator[*revision.ScriptFunction] {
	return rapid.Custom(func(t *rapid.T) *revision.ScriptFunction {
		return DrawScriptFunction(t, canonicaltest.Depth)
	})
}

// DrawScriptFunction draws a value that nests freely for depth levels.
func DrawScriptFunction(t *rapid.T, _ int) *revision.ScriptFunction {
	return &revision.ScriptFunction{
		Slots: rapid.Uint32().Draw(t, "Slots"),
		Body:  rapid.Uint32().Draw(t, "Body"),
	}
}

// ScriptParameter draws values of any shape.
func ScriptParameter() *rapid.Generator[*revision.ScriptParameter] {
	return rapid.Custom(func(t *rapid.T) *revision.ScriptParameter {
		return DrawScriptParameter(t, canonicaltest.Depth)
	})
}

// DrawScriptParameter draws a value that nests freely for depth levels.
func DrawScriptParameter(t *rapid.T, _ int) *revision.ScriptParameter {
	return &revision.ScriptParameter{
		Optional: rapid.Bool().Draw(t, "Optional"),
	}
}

// Script draws values of any shape.
func Script() *rapid.Generator[*revision.Script] {
	return rapid.Custom(func(t *rapid.T) *revision.Script {
		return DrawScript(t, canonicaltest.Depth)
	})
}

// DrawScript draws a value that nests freely for depth levels.
func DrawScript(t *rapid.T, depth int) *revision.Script {
	return &revision.Script{
		Name: canonicaltest.Text().Draw(t, "Name"),
		Nodes: canonicaltest.List(t, "Nodes", 0, max(0, min(3, depth)), func() revision.ScriptNode {
			return *DrawScriptNode(t, depth-1)
		}),
		Functions: canonicaltest.List(t, "Functions", 0, max(0, min(3, depth)), func() revision.ScriptFunction {
			return *DrawScriptFunction(t, depth-1)
		}),
		Entry: rapid.Uint32().Draw(t, "Entry"),
		ByRow: rapid.Bool().Draw(t, "ByRow"),
		Parameters: canonicaltest.List(t, "Parameters", 0, max(0, min(3, depth)), func() revision.ScriptParameter {
			return *DrawScriptParameter(t, depth-1)
		}),
		ReturnsOptional: rapid.Bool().Draw(t, "ReturnsOptional"),
	}
}

// ScriptStep draws values of any shape.
func ScriptStep() *rapid.Generator[*revision.ScriptStep] {
	return rapid.Custom(func(t *rapid.T) *revision.ScriptStep {
		return DrawScriptStep(t, canonicaltest.Depth)
	})
}

// DrawScriptStep draws a value that nests freely for depth levels.
func DrawScriptStep(t *rapid.T, depth int) *revision.ScriptStep {
	return &revision.ScriptStep{
		Script: *DrawScript(t, depth-1),
		Arguments: canonicaltest.List(t, "Arguments", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Arguments")
		}),
		Sensitive: rapid.Bool().Draw(t, "Sensitive"),
	}
}

// Instruction draws values of any shape.
func Instruction() *rapid.Generator[*revision.Instruction] {
	return rapid.Custom(func(t *rapid.T) *revision.Instruction {
		return DrawInstruction(t, canonicaltest.Depth)
	})
}

// DrawInstruction draws a value that nests freely for depth levels.
func DrawInstruction(t *rapid.T, depth int) *revision.Instruction {
	return &revision.Instruction{
		Register: rapid.Uint32().Draw(t, "Register"),
		Type:     *datatypetest.DrawType(t, depth-1),
		Nullable: rapid.Bool().Draw(t, "Nullable"),
		Step:     DrawStep(t, depth-1),
		Function: canonicaltest.Text().Draw(t, "Function"),
	}
}

// Block draws values of any shape.
func Block() *rapid.Generator[*revision.Block] {
	return rapid.Custom(func(t *rapid.T) *revision.Block {
		return DrawBlock(t, canonicaltest.Depth)
	})
}

// DrawBlock draws a value that nests freely for depth levels.
func DrawBlock(t *rapid.T, depth int) *revision.Block {
	return &revision.Block{
		Instructions: canonicaltest.List(t, "Instructions", 0, max(0, min(3, depth)), func() revision.Instruction {
			return *DrawInstruction(t, depth-1)
		}),
		Result: rapid.Uint32().Draw(t, "Result"),
	}
}

// Predicate draws values of any shape.
func Predicate() *rapid.Generator[*revision.Predicate] {
	return rapid.Custom(func(t *rapid.T) *revision.Predicate {
		return DrawPredicate(t, canonicaltest.Depth)
	})
}

// DrawPredicate draws a value that nests freely for depth levels.
func DrawPredicate(t *rapid.T, depth int) *revision.Predicate {
	return &revision.Predicate{
		Block: *DrawBlock(t, depth-1),
		Fields: canonicaltest.List(t, "Fields", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fields")
		}),
		Text: canonicaltest.Text().Draw(t, "Text"),
	}
}

// InheritColumn draws values of any shape.
func InheritColumn() *rapid.Generator[*revision.InheritColumn] {
	return rapid.Custom(func(t *rapid.T) *revision.InheritColumn {
		return DrawInheritColumn(t, canonicaltest.Depth)
	})
}

// DrawInheritColumn draws a value that nests freely for depth levels.
func DrawInheritColumn(t *rapid.T, _ int) *revision.InheritColumn {
	return &revision.InheritColumn{
		Input:  rapid.Uint32().Draw(t, "Input"),
		Output: rapid.Uint32().Draw(t, "Output"),
	}
}

// AssignColumn draws values of any shape.
func AssignColumn() *rapid.Generator[*revision.AssignColumn] {
	return rapid.Custom(func(t *rapid.T) *revision.AssignColumn {
		return DrawAssignColumn(t, canonicaltest.Depth)
	})
}

// DrawAssignColumn draws a value that nests freely for depth levels.
func DrawAssignColumn(t *rapid.T, depth int) *revision.AssignColumn {
	return &revision.AssignColumn{
		Output: rapid.Uint32().Draw(t, "Output"),
		Value:  *DrawBlock(t, depth-1),
		Fields: canonicaltest.List(t, "Fields", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fields")
		}),
		Text: canonicaltest.Text().Draw(t, "Text"),
	}
}

// Construction draws values of any shape.
func Construction() *rapid.Generator[*revision.Construction] {
	return rapid.Custom(func(t *rapid.T) *revision.Construction {
		return DrawConstruction(t, canonicaltest.Depth)
	})
}

// DrawConstruction draws a value that nests freely for depth levels.
func DrawConstruction(t *rapid.T, depth int) *revision.Construction {
	return &revision.Construction{
		Registers: rapid.Uint32().Draw(t, "Registers"),
		Operations: canonicaltest.List(t, "Operations", 0, max(0, min(3, depth)), func() revision.ConstructionOperation {
			return DrawConstructionOperation(t, depth-1)
		}),
		Where: canonicaltest.Maybe(t, "Where", depth > 0, func() *revision.Predicate {
			return DrawPredicate(t, depth-1)
		}),
		Headers: canonicaltest.List(t, "Headers", 0, max(0, min(3, depth)), func() revision.HeaderWrite {
			return *DrawHeaderWrite(t, depth-1)
		}),
		Attributes: canonicaltest.List(t, "Attributes", 0, max(0, min(3, depth)), func() revision.AttributeWrite {
			return *DrawAttributeWrite(t, depth-1)
		}),
	}
}

// AttributeWrite draws values of any shape.
func AttributeWrite() *rapid.Generator[*revision.AttributeWrite] {
	return rapid.Custom(func(t *rapid.T) *revision.AttributeWrite {
		return DrawAttributeWrite(t, canonicaltest.Depth)
	})
}

// DrawAttributeWrite draws a value that nests freely for depth levels.
func DrawAttributeWrite(t *rapid.T, depth int) *revision.AttributeWrite {
	return &revision.AttributeWrite{
		Attribute: revision.RecordAttribute(rapid.Uint8Range(0, 8).Draw(t, "Attribute")),
		Position:  rapid.Uint32().Draw(t, "Position"),
		Value:     *DrawBlock(t, depth-1),
		Fields: canonicaltest.List(t, "Fields", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fields")
		}),
		Text: canonicaltest.Text().Draw(t, "Text"),
	}
}

// HeaderWrite draws values of any shape.
func HeaderWrite() *rapid.Generator[*revision.HeaderWrite] {
	return rapid.Custom(func(t *rapid.T) *revision.HeaderWrite {
		return DrawHeaderWrite(t, canonicaltest.Depth)
	})
}

// DrawHeaderWrite draws a value that nests freely for depth levels.
func DrawHeaderWrite(t *rapid.T, depth int) *revision.HeaderWrite {
	return &revision.HeaderWrite{
		Name:  *DrawBlock(t, depth-1),
		Value: *DrawBlock(t, depth-1),
		Fields: canonicaltest.List(t, "Fields", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fields")
		}),
		Text: canonicaltest.Text().Draw(t, "Text"),
	}
}

// Filter draws values of any shape.
func Filter() *rapid.Generator[*revision.Filter] {
	return rapid.Custom(func(t *rapid.T) *revision.Filter {
		return DrawFilter(t, canonicaltest.Depth)
	})
}

// DrawFilter draws a value that nests freely for depth levels.
func DrawFilter(t *rapid.T, depth int) *revision.Filter {
	return &revision.Filter{
		Registers: rapid.Uint32().Draw(t, "Registers"),
		Predicate: *DrawPredicate(t, depth-1),
	}
}

// Values draws values of any shape.
func Values() *rapid.Generator[*revision.Values] {
	return rapid.Custom(func(t *rapid.T) *revision.Values {
		return DrawValues(t, canonicaltest.Depth)
	})
}

// DrawValues draws a value that nests freely for depth levels.
func DrawValues(t *rapid.T, depth int) *revision.Values {
	return &revision.Values{
		Registers: rapid.Uint32().Draw(t, "Registers"),
		Blocks: canonicaltest.List(t, "Blocks", 0, max(0, min(3, depth)), func() revision.Block {
			return *DrawBlock(t, depth-1)
		}),
		Fields: canonicaltest.List(t, "Fields", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fields")
		}),
		Texts: canonicaltest.List(t, "Texts", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Texts")
		}),
	}
}

// Field draws values of any shape.
func Field() *rapid.Generator[*revision.Field] {
	return rapid.Custom(func(t *rapid.T) *revision.Field {
		return DrawField(t, canonicaltest.Depth)
	})
}

// DrawField draws a value that nests freely for depth levels.
func DrawField(t *rapid.T, depth int) *revision.Field {
	return &revision.Field{
		Name:      canonicaltest.Text().Draw(t, "Name"),
		Type:      *datatypetest.DrawType(t, depth-1),
		Nullable:  rapid.Bool().Draw(t, "Nullable"),
		Sensitive: rapid.Bool().Draw(t, "Sensitive"),
		Document:  rapid.Bool().Draw(t, "Document"),
	}
}

// Schema draws values of any shape.
func Schema() *rapid.Generator[*revision.Schema] {
	return rapid.Custom(func(t *rapid.T) *revision.Schema {
		return DrawSchema(t, canonicaltest.Depth)
	})
}

// DrawSchema draws a value that nests freely for depth levels.
func DrawSchema(t *rapid.T, depth int) *revision.Schema {
	return &revision.Schema{
		Name: canonicaltest.Text().Draw(t, "Name"),
		Fields: canonicaltest.List(t, "Fields", 0, max(0, min(3, depth)), func() revision.Field {
			return *DrawField(t, depth-1)
		}),
	}
}

// Clock draws values of any shape.
func Clock() *rapid.Generator[*revision.Clock] {
	return rapid.Custom(func(t *rapid.T) *revision.Clock {
		return DrawClock(t, canonicaltest.Depth)
	})
}

// DrawClock draws a value that nests freely for depth levels.
func DrawClock(t *rapid.T, _ int) *revision.Clock {
	return &revision.Clock{
		Period:  rapid.Int64().Draw(t, "Period"),
		Skew:    rapid.Int64().Draw(t, "Skew"),
		Wall:    rapid.Int64().Draw(t, "Wall"),
		Logical: rapid.Int64().Draw(t, "Logical"),
		Rate:    canonicaltest.Float64().Draw(t, "Rate"),
	}
}

// SourceOrigin draws values of any shape.
func SourceOrigin() *rapid.Generator[*revision.SourceOrigin] {
	return rapid.Custom(func(t *rapid.T) *revision.SourceOrigin {
		return DrawSourceOrigin(t, canonicaltest.Depth)
	})
}

// DrawSourceOrigin draws a value that nests freely for depth levels.
func DrawSourceOrigin(t *rapid.T, depth int) *revision.SourceOrigin {
	return &revision.SourceOrigin{
		Version: rapid.Uint64().Draw(t, "Version"),
		At: canonicaltest.Pointer(t, "At", true, func() int64 {
			return rapid.Int64().Draw(t, "At")
		}),
	}
}

// StateMeaning draws values of any shape.
func StateMeaning() *rapid.Generator[*revision.StateMeaning] {
	return rapid.Custom(func(t *rapid.T) *revision.StateMeaning {
		return DrawStateMeaning(t, canonicaltest.Depth)
	})
}

// DrawStateMeaning draws a value that nests freely for depth levels.
func DrawStateMeaning(t *rapid.T, depth int) *revision.StateMeaning {
	return &revision.StateMeaning{
		Text:     canonicaltest.Text().Draw(t, "Text"),
		Released: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Released"),
		Optional: canonicaltest.List(t, "Optional", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Optional")
		}),
	}
}

// Branch draws values of any shape.
func Branch() *rapid.Generator[*revision.Branch] {
	return rapid.Custom(func(t *rapid.T) *revision.Branch {
		return DrawBranch(t, canonicaltest.Depth)
	})
}

// DrawBranch draws a value that nests freely for depth levels.
func DrawBranch(t *rapid.T, depth int) *revision.Branch {
	return &revision.Branch{
		Name:         canonicaltest.Text().Draw(t, "Name"),
		Schema:       rapid.Uint32().Draw(t, "Schema"),
		TTL:          rapid.Int64().Draw(t, "TTL"),
		MaxInstances: rapid.Uint64().Draw(t, "MaxInstances"),
		State: canonicaltest.Maybe(t, "State", depth > 0, func() *revision.StateMeaning {
			return DrawStateMeaning(t, depth-1)
		}),
		Partitions: rapid.Uint32().Draw(t, "Partitions"),
	}
}

// WireField draws values of any shape.
func WireField() *rapid.Generator[*revision.WireField] {
	return rapid.Custom(func(t *rapid.T) *revision.WireField {
		return DrawWireField(t, canonicaltest.Depth)
	})
}

// DrawWireField draws a value that nests freely for depth levels.
func DrawWireField(t *rapid.T, _ int) *revision.WireField {
	return &revision.WireField{
		Name:     canonicaltest.Text().Draw(t, "Name"),
		Type:     revision.WireType(rapid.Uint8Range(0, 6).Draw(t, "Type")),
		Optional: rapid.Bool().Draw(t, "Optional"),
		RFC3339:  rapid.Bool().Draw(t, "RFC3339"),
		Nested:   rapid.Bool().Draw(t, "Nested"),
		Rest:     rapid.Bool().Draw(t, "Rest"),
	}
}

// FieldWire draws values of any shape.
func FieldWire() *rapid.Generator[*revision.FieldWire] {
	return rapid.Custom(func(t *rapid.T) *revision.FieldWire {
		return DrawFieldWire(t, canonicaltest.Depth)
	})
}

// DrawFieldWire draws a value that nests freely for depth levels.
func DrawFieldWire(t *rapid.T, depth int) *revision.FieldWire {
	return &revision.FieldWire{
		Format: revision.FieldFormat(rapid.Uint8Range(0, 1).Draw(t, "Format")),
		Strict: rapid.Bool().Draw(t, "Strict"),
		Fields: canonicaltest.List(t, "Fields", 0, max(0, min(3, depth)), func() revision.WireField {
			return *DrawWireField(t, depth-1)
		}),
	}
}

// AvroField draws values of any shape.
func AvroField() *rapid.Generator[*revision.AvroField] {
	return rapid.Custom(func(t *rapid.T) *revision.AvroField {
		return DrawAvroField(t, canonicaltest.Depth)
	})
}

// DrawAvroField draws a value that nests freely for depth levels.
func DrawAvroField(t *rapid.T, _ int) *revision.AvroField {
	return &revision.AvroField{
		Column:   rapid.Uint32().Draw(t, "Column"),
		Name:     canonicaltest.Text().Draw(t, "Name"),
		Type:     revision.AvroType(rapid.Uint8Range(0, 6).Draw(t, "Type")),
		Optional: rapid.Bool().Draw(t, "Optional"),
		RFC3339:  rapid.Bool().Draw(t, "RFC3339"),
	}
}

// AvroWire draws values of any shape.
func AvroWire() *rapid.Generator[*revision.AvroWire] {
	return rapid.Custom(func(t *rapid.T) *revision.AvroWire {
		return DrawAvroWire(t, canonicaltest.Depth)
	})
}

// DrawAvroWire draws a value that nests freely for depth levels.
func DrawAvroWire(t *rapid.T, depth int) *revision.AvroWire {
	return &revision.AvroWire{
		Record: canonicaltest.Text().Draw(t, "Record"),
		Fields: canonicaltest.List(t, "Fields", 0, max(0, min(3, depth)), func() revision.AvroField {
			return *DrawAvroField(t, depth-1)
		}),
	}
}

// DocumentWire draws values of any shape.
func DocumentWire() *rapid.Generator[*revision.DocumentWire] {
	return rapid.Custom(func(t *rapid.T) *revision.DocumentWire {
		return DrawDocumentWire(t, canonicaltest.Depth)
	})
}

// DrawDocumentWire draws a value that nests freely for depth levels.
func DrawDocumentWire(t *rapid.T, depth int) *revision.DocumentWire {
	return &revision.DocumentWire{
		Format: revision.DocumentFormat(rapid.Uint8Range(0, 4).Draw(t, "Format")),
		Ingestion: canonicaltest.Pointer(t, "Ingestion", true, func() string {
			return canonicaltest.Text().Draw(t, "Ingestion")
		}),
		Emitting: canonicaltest.Pointer(t, "Emitting", true, func() string {
			return canonicaltest.Text().Draw(t, "Emitting")
		}),
		MaxFuel: rapid.Uint64().Draw(t, "MaxFuel"),
	}
}

// ProtobufWire draws values of any shape.
func ProtobufWire() *rapid.Generator[*revision.ProtobufWire] {
	return rapid.Custom(func(t *rapid.T) *revision.ProtobufWire {
		return DrawProtobufWire(t, canonicaltest.Depth)
	})
}

// DrawProtobufWire draws a value that nests freely for depth levels.
func DrawProtobufWire(t *rapid.T, depth int) *revision.ProtobufWire {
	return &revision.ProtobufWire{
		Content: *DrawResourceVersion(t, depth-1),
		Files: canonicaltest.List(t, "Files", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Files")
		}),
		Includes: canonicaltest.List(t, "Includes", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Includes")
		}),
		Message: canonicaltest.Text().Draw(t, "Message"),
		Ingestion: canonicaltest.Pointer(t, "Ingestion", true, func() string {
			return canonicaltest.Text().Draw(t, "Ingestion")
		}),
		Emitting: canonicaltest.Pointer(t, "Emitting", true, func() string {
			return canonicaltest.Text().Draw(t, "Emitting")
		}),
		MaxFuel: rapid.Uint64().Draw(t, "MaxFuel"),
	}
}

// SyslogWire gives the only value there is.
func SyslogWire() *rapid.Generator[*revision.SyslogWire] {
	return rapid.Just(&revision.SyslogWire{})
}

// DrawSyslogWire gives the only value there is.
func DrawSyslogWire(*rapid.T, int) *revision.SyslogWire {
	return &revision.SyslogWire{}
}

// TextWire draws values of any shape.
func TextWire() *rapid.Generator[*revision.TextWire] {
	return rapid.Custom(func(t *rapid.T) *revision.TextWire {
		return DrawTextWire(t, canonicaltest.Depth)
	})
}

// DrawTextWire draws a value that nests freely for depth levels.
func DrawTextWire(t *rapid.T, _ int) *revision.TextWire {
	return &revision.TextWire{
		Format:    revision.TextFormat(rapid.Uint8Range(0, 2).Draw(t, "Format")),
		Separator: rapid.Uint8().Draw(t, "Separator"),
		Header:    rapid.Bool().Draw(t, "Header"),
	}
}

// ParquetWire gives the only value there is.
func ParquetWire() *rapid.Generator[*revision.ParquetWire] {
	return rapid.Just(&revision.ParquetWire{})
}

// DrawParquetWire gives the only value there is.
func DrawParquetWire(*rapid.T, int) *revision.ParquetWire {
	return &revision.ParquetWire{}
}

// Codec draws values of any shape.
func Codec() *rapid.Generator[*revision.Codec] {
	return rapid.Custom(func(t *rapid.T) *revision.Codec {
		return DrawCodec(t, canonicaltest.Depth)
	})
}

// DrawCodec draws a value that nests freely for depth levels.
func DrawCodec(t *rapid.T, depth int) *revision.Codec {
	return &revision.Codec{
		Name:   canonicaltest.Text().Draw(t, "Name"),
		Schema: rapid.Uint32().Draw(t, "Schema"),
		Wire:   DrawCodecWire(t, depth-1),
		Epochs: canonicaltest.List(t, "Epochs", 0, max(0, min(3, depth)), func() revision.EpochColumn {
			return *DrawEpochColumn(t, depth-1)
		}),
		Dates: canonicaltest.List(t, "Dates", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Dates")
		}),
		Decimals: canonicaltest.List(t, "Decimals", 0, max(0, min(3, depth)), func() revision.DecimalColumn {
			return *DrawDecimalColumn(t, depth-1)
		}),
	}
}

// DecimalColumn draws values of any shape.
func DecimalColumn() *rapid.Generator[*revision.DecimalColumn] {
	return rapid.Custom(func(t *rapid.T) *revision.DecimalColumn {
		return DrawDecimalColumn(t, canonicaltest.Depth)
	})
}

// DrawDecimalColumn draws a value that nests freely for depth levels.
func DrawDecimalColumn(t *rapid.T, _ int) *revision.DecimalColumn {
	return &revision.DecimalColumn{
		Column: rapid.Uint32().Draw(t, "Column"),
		Places: rapid.Uint8().Draw(t, "Places"),
	}
}

// EpochColumn draws values of any shape.
func EpochColumn() *rapid.Generator[*revision.EpochColumn] {
	return rapid.Custom(func(t *rapid.T) *revision.EpochColumn {
		return DrawEpochColumn(t, canonicaltest.Depth)
	})
}

// DrawEpochColumn draws a value that nests freely for depth levels.
func DrawEpochColumn(t *rapid.T, _ int) *revision.EpochColumn {
	return &revision.EpochColumn{
		Column:       rapid.Uint32().Draw(t, "Column"),
		Milliseconds: rapid.Bool().Draw(t, "Milliseconds"),
	}
}

// ResourceVersion draws values of any shape.
func ResourceVersion() *rapid.Generator[*revision.ResourceVersion] {
	return rapid.Custom(func(t *rapid.T) *revision.ResourceVersion {
		return DrawResourceVersion(t, canonicaltest.Depth)
	})
}

// DrawResourceVersion draws a value that nests freely for depth levels.
func DrawResourceVersion(t *rapid.T, _ int) *revision.ResourceVersion {
	return &revision.ResourceVersion{
		Resource: canonicaltest.Text().Draw(t, "Resource"),
		Version:  rapid.Uint64().Draw(t, "Version"),
	}
}

// HashMap draws values of any shape.
func HashMap() *rapid.Generator[*revision.HashMap] {
	return rapid.Custom(func(t *rapid.T) *revision.HashMap {
		return DrawHashMap(t, canonicaltest.Depth)
	})
}

// DrawHashMap draws a value that nests freely for depth levels.
func DrawHashMap(t *rapid.T, depth int) *revision.HashMap {
	return &revision.HashMap{
		Name:    canonicaltest.Text().Draw(t, "Name"),
		Codec:   rapid.Uint32().Draw(t, "Codec"),
		Key:     rapid.Uint32().Draw(t, "Key"),
		Content: *DrawResourceVersion(t, depth-1),
		Path:    canonicaltest.Text().Draw(t, "Path"),
	}
}

// Setting draws values of any shape.
func Setting() *rapid.Generator[*revision.Setting] {
	return rapid.Custom(func(t *rapid.T) *revision.Setting {
		return DrawSetting(t, canonicaltest.Depth)
	})
}

// DrawSetting draws a value that nests freely for depth levels.
func DrawSetting(t *rapid.T, _ int) *revision.Setting {
	return &revision.Setting{
		Key:   canonicaltest.Text().Draw(t, "Key"),
		Value: canonicaltest.Text().Draw(t, "Value"),
	}
}

// Client draws values of any shape.
func Client() *rapid.Generator[*revision.Client] {
	return rapid.Custom(func(t *rapid.T) *revision.Client {
		return DrawClient(t, canonicaltest.Depth)
	})
}

// DrawClient draws a value that nests freely for depth levels.
func DrawClient(t *rapid.T, depth int) *revision.Client {
	return &revision.Client{
		Name:   canonicaltest.Text().Draw(t, "Name"),
		System: canonicaltest.Text().Draw(t, "System"),
		Mount: canonicaltest.Maybe(t, "Mount", depth > 0, func() *revision.ResourceVersion {
			return DrawResourceVersion(t, depth-1)
		}),
		Settings: canonicaltest.List(t, "Settings", 0, max(0, min(3, depth)), func() revision.Setting {
			return *DrawSetting(t, depth-1)
		}),
		Signaling: canonicaltest.Maybe(t, "Signaling", depth > 0, func() *revision.Signaling {
			return DrawSignaling(t, depth-1)
		}),
	}
}

// Endpoint draws values of any shape.
func Endpoint() *rapid.Generator[*revision.Endpoint] {
	return rapid.Custom(func(t *rapid.T) *revision.Endpoint {
		return DrawEndpoint(t, canonicaltest.Depth)
	})
}

// DrawEndpoint draws a value that nests freely for depth levels.
func DrawEndpoint(t *rapid.T, depth int) *revision.Endpoint {
	return &revision.Endpoint{
		Name:  canonicaltest.Text().Draw(t, "Name"),
		Vhost: canonicaltest.Text().Draw(t, "Vhost"),
		Hosts: canonicaltest.List(t, "Hosts", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Hosts")
		}),
		Path:   canonicaltest.Text().Draw(t, "Path"),
		Secure: rapid.Bool().Draw(t, "Secure"),
		Senders: canonicaltest.Maybe(t, "Senders", depth > 0, func() *revision.Senders {
			return DrawSenders(t, depth-1)
		}),
		Sockets: rapid.Bool().Draw(t, "Sockets"),
		Signaling: canonicaltest.Maybe(t, "Signaling", depth > 0, func() *revision.Signaling {
			return DrawSignaling(t, depth-1)
		}),
	}
}

// Signaling draws values of any shape.
func Signaling() *rapid.Generator[*revision.Signaling] {
	return rapid.Custom(func(t *rapid.T) *revision.Signaling {
		return DrawSignaling(t, canonicaltest.Depth)
	})
}

// DrawSignaling draws a value that nests freely for depth levels.
func DrawSignaling(t *rapid.T, depth int) *revision.Signaling {
	return &revision.Signaling{
		Name: canonicaltest.Text().Draw(t, "Name"),
		Document: canonicaltest.Pointer(t, "Document", true, func() revision.DocumentFormat {
			return revision.DocumentFormat(rapid.Uint8Range(0, 4).Draw(t, "Document"))
		}),
		Sent: canonicaltest.Maybe(t, "Sent", depth > 0, func() *revision.ProtobufWire {
			return DrawProtobufWire(t, depth-1)
		}),
		Awaited: canonicaltest.Maybe(t, "Awaited", depth > 0, func() *revision.ProtobufWire {
			return DrawProtobufWire(t, depth-1)
		}),
		Fail: canonicaltest.List(t, "Fail", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fail")
		}),
		AcceptData: rapid.Bool().Draw(t, "AcceptData"),
		Steps: canonicaltest.List(t, "Steps", 0, max(0, min(3, depth)), func() revision.SignalingStep {
			return *DrawSignalingStep(t, depth-1)
		}),
		Timeout: rapid.Int64().Draw(t, "Timeout"),
	}
}

// SignalingStep draws values of any shape.
func SignalingStep() *rapid.Generator[*revision.SignalingStep] {
	return rapid.Custom(func(t *rapid.T) *revision.SignalingStep {
		return DrawSignalingStep(t, canonicaltest.Depth)
	})
}

// DrawSignalingStep draws a value that nests freely for depth levels.
func DrawSignalingStep(t *rapid.T, depth int) *revision.SignalingStep {
	return &revision.SignalingStep{
		Send: canonicaltest.List(t, "Send", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Send")
		}),
		Matchers: canonicaltest.List(t, "Matchers", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Matchers")
		}),
		Fail: canonicaltest.List(t, "Fail", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Fail")
		}),
		Capture: canonicaltest.Pointer(t, "Capture", true, func() string {
			return canonicaltest.Text().Draw(t, "Capture")
		}),
		AcceptData: rapid.Bool().Draw(t, "AcceptData"),
	}
}

// Senders draws values of any shape.
func Senders() *rapid.Generator[*revision.Senders] {
	return rapid.Custom(func(t *rapid.T) *revision.Senders {
		return DrawSenders(t, canonicaltest.Depth)
	})
}

// DrawSenders draws a value that nests freely for depth levels.
func DrawSenders(t *rapid.T, depth int) *revision.Senders {
	return &revision.Senders{
		Certificate: rapid.Bool().Draw(t, "Certificate"),
		Users: canonicaltest.List(t, "Users", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Users")
		}),
		Signature: canonicaltest.Maybe(t, "Signature", depth > 0, func() *revision.Signature {
			return DrawSignature(t, depth-1)
		}),
	}
}

// Signature draws values of any shape.
func Signature() *rapid.Generator[*revision.Signature] {
	return rapid.Custom(func(t *rapid.T) *revision.Signature {
		return DrawSignature(t, canonicaltest.Depth)
	})
}

// DrawSignature draws a value that nests freely for depth levels.
func DrawSignature(t *rapid.T, _ int) *revision.Signature {
	return &revision.Signature{
		Header: canonicaltest.Text().Draw(t, "Header"),
		Secret: canonicaltest.Text().Draw(t, "Secret"),
	}
}

// Certificate draws values of any shape.
func Certificate() *rapid.Generator[*revision.Certificate] {
	return rapid.Custom(func(t *rapid.T) *revision.Certificate {
		return DrawCertificate(t, canonicaltest.Depth)
	})
}

// DrawCertificate draws a value that nests freely for depth levels.
func DrawCertificate(t *rapid.T, depth int) *revision.Certificate {
	return &revision.Certificate{
		Vhost: canonicaltest.Text().Draw(t, "Vhost"),
		Hosts: canonicaltest.List(t, "Hosts", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Hosts")
		}),
		Content: *DrawResourceVersion(t, depth-1),
	}
}

// Identity draws values of any shape.
func Identity() *rapid.Generator[*revision.Identity] {
	return rapid.Custom(func(t *rapid.T) *revision.Identity {
		return DrawIdentity(t, canonicaltest.Depth)
	})
}

// DrawIdentity draws a value that nests freely for depth levels.
func DrawIdentity(t *rapid.T, _ int) *revision.Identity {
	return &revision.Identity{
		Kind: revision.NodeKind(rapid.Uint8Range(0, 13).Draw(t, "Kind")),
		Name: canonicaltest.Text().Draw(t, "Name"),
	}
}

// Placement draws values of any shape.
func Placement() *rapid.Generator[*revision.Placement] {
	return rapid.Custom(func(t *rapid.T) *revision.Placement {
		return DrawPlacement(t, canonicaltest.Depth)
	})
}

// DrawPlacement draws a value that nests freely for depth levels.
func DrawPlacement(t *rapid.T, depth int) *revision.Placement {
	return &revision.Placement{
		Primary: canonicaltest.Text().Draw(t, "Primary"),
		Replicas: canonicaltest.List(t, "Replicas", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Replicas")
		}),
		EveryNode: rapid.Bool().Draw(t, "EveryNode"),
		Listeners: canonicaltest.List(t, "Listeners", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Listeners")
		}),
		Former: canonicaltest.List(t, "Former", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Former")
		}),
		Failovers:  rapid.Uint64().Draw(t, "Failovers"),
		Recoveries: rapid.Uint64().Draw(t, "Recoveries"),
	}
}

// BranchContract draws values of any shape.
func BranchContract() *rapid.Generator[*revision.BranchContract] {
	return rapid.Custom(func(t *rapid.T) *revision.BranchContract {
		return DrawBranchContract(t, canonicaltest.Depth)
	})
}

// DrawBranchContract draws a value that nests freely for depth levels.
func DrawBranchContract(t *rapid.T, _ int) *revision.BranchContract {
	return &revision.BranchContract{
		Branched: rapid.Bool().Draw(t, "Branched"),
		Branch:   rapid.Uint32().Draw(t, "Branch"),
	}
}

// Flush draws values of any shape.
func Flush() *rapid.Generator[*revision.Flush] {
	return rapid.Custom(func(t *rapid.T) *revision.Flush {
		return DrawFlush(t, canonicaltest.Depth)
	})
}

// DrawFlush draws a value that nests freely for depth levels.
func DrawFlush(t *rapid.T, _ int) *revision.Flush {
	return &revision.Flush{
		Interval: rapid.Int64().Draw(t, "Interval"),
		MaxBytes: rapid.Uint64().Draw(t, "MaxBytes"),
	}
}

// ErrorPolicy draws values of any shape.
func ErrorPolicy() *rapid.Generator[*revision.ErrorPolicy] {
	return rapid.Custom(func(t *rapid.T) *revision.ErrorPolicy {
		return DrawErrorPolicy(t, canonicaltest.Depth)
	})
}

// DrawErrorPolicy draws a value that nests freely for depth levels.
func DrawErrorPolicy(t *rapid.T, depth int) *revision.ErrorPolicy {
	return &revision.ErrorPolicy{
		Action: revision.ErrorAction(rapid.Uint8Range(0, 2).Draw(t, "Action")),
		Relay:  rapid.Uint32().Draw(t, "Relay"),
		Construction: canonicaltest.Maybe(t, "Construction", depth > 0, func() *revision.Construction {
			return DrawConstruction(t, depth-1)
		}),
	}
}

// Relay draws values of any shape.
func Relay() *rapid.Generator[*revision.Relay] {
	return rapid.Custom(func(t *rapid.T) *revision.Relay {
		return DrawRelay(t, canonicaltest.Depth)
	})
}

// DrawRelay draws a value that nests freely for depth levels.
func DrawRelay(t *rapid.T, depth int) *revision.Relay {
	return &revision.Relay{
		Name:         canonicaltest.Text().Draw(t, "Name"),
		Schema:       rapid.Uint32().Draw(t, "Schema"),
		Branch:       *DrawBranchContract(t, depth-1),
		Capacity:     rapid.Uint64().Draw(t, "Capacity"),
		Materialized: rapid.Bool().Draw(t, "Materialized"),
		State: canonicaltest.Maybe(t, "State", depth > 0, func() *revision.StateMeaning {
			return DrawStateMeaning(t, depth-1)
		}),
		Partitions: canonicaltest.List(t, "Partitions", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Partitions")
		}),
	}
}

// Collect draws values of any shape.
func Collect() *rapid.Generator[*revision.Collect] {
	return rapid.Custom(func(t *rapid.T) *revision.Collect {
		return DrawCollect(t, canonicaltest.Depth)
	})
}

// DrawCollect draws a value that nests freely for depth levels.
func DrawCollect(t *rapid.T, _ int) *revision.Collect {
	return &revision.Collect{
		For:      rapid.Int64().Draw(t, "For"),
		MaxBytes: rapid.Uint64().Draw(t, "MaxBytes"),
	}
}

// Input draws values of any shape.
func Input() *rapid.Generator[*revision.Input] {
	return rapid.Custom(func(t *rapid.T) *revision.Input {
		return DrawInput(t, canonicaltest.Depth)
	})
}

// DrawInput draws a value that nests freely for depth levels.
func DrawInput(t *rapid.T, depth int) *revision.Input {
	return &revision.Input{
		Relay: rapid.Uint32().Draw(t, "Relay"),
		Where: canonicaltest.Maybe(t, "Where", depth > 0, func() *revision.Filter {
			return DrawFilter(t, depth-1)
		}),
		Collect: canonicaltest.Maybe(t, "Collect", depth > 0, func() *revision.Collect {
			return DrawCollect(t, depth-1)
		}),
	}
}

// StateDependency draws values of any shape.
func StateDependency() *rapid.Generator[*revision.StateDependency] {
	return rapid.Custom(func(t *rapid.T) *revision.StateDependency {
		return DrawStateDependency(t, canonicaltest.Depth)
	})
}

// DrawStateDependency draws a value that nests freely for depth levels.
func DrawStateDependency(t *rapid.T, depth int) *revision.StateDependency {
	return &revision.StateDependency{
		Relay:  rapid.Uint32().Draw(t, "Relay"),
		Absent: revision.StateAbsence(rapid.Uint8Range(0, 2).Draw(t, "Absent")),
		Default: canonicaltest.Maybe(t, "Default", depth > 0, func() *revision.Construction {
			return DrawConstruction(t, depth-1)
		}),
	}
}

// Route draws values of any shape.
func Route() *rapid.Generator[*revision.Route] {
	return rapid.Custom(func(t *rapid.T) *revision.Route {
		return DrawRoute(t, canonicaltest.Depth)
	})
}

// DrawRoute draws a value that nests freely for depth levels.
func DrawRoute(t *rapid.T, depth int) *revision.Route {
	return &revision.Route{
		Relay:        rapid.Uint32().Draw(t, "Relay"),
		Construction: *DrawConstruction(t, depth-1),
		Keys: canonicaltest.Maybe(t, "Keys", depth > 0, func() *revision.Construction {
			return DrawConstruction(t, depth-1)
		}),
		Flush: canonicaltest.Maybe(t, "Flush", depth > 0, func() *revision.Flush {
			return DrawFlush(t, depth-1)
		}),
		OnError: *DrawErrorPolicy(t, depth-1),
		Ranking: canonicaltest.Maybe(t, "Ranking", depth > 0, func() *revision.Ranking {
			return DrawRanking(t, depth-1)
		}),
	}
}

// Ranking draws values of any shape.
func Ranking() *rapid.Generator[*revision.Ranking] {
	return rapid.Custom(func(t *rapid.T) *revision.Ranking {
		return DrawRanking(t, canonicaltest.Depth)
	})
}

// DrawRanking draws a value that nests freely for depth levels.
func DrawRanking(t *rapid.T, depth int) *revision.Ranking {
	return &revision.Ranking{
		Keys: *DrawValues(t, depth-1),
		Descending: canonicaltest.List(t, "Descending", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Descending")
		}),
		Limit: rapid.Uint64().Draw(t, "Limit"),
		Column: canonicaltest.Pointer(t, "Column", true, func() uint32 {
			return rapid.Uint32().Draw(t, "Column")
		}),
	}
}

// Retry draws values of any shape.
func Retry() *rapid.Generator[*revision.Retry] {
	return rapid.Custom(func(t *rapid.T) *revision.Retry {
		return DrawRetry(t, canonicaltest.Depth)
	})
}

// DrawRetry draws a value that nests freely for depth levels.
func DrawRetry(t *rapid.T, _ int) *revision.Retry {
	return &revision.Retry{
		Backoff: rapid.Int64().Draw(t, "Backoff"),
		Max:     rapid.Int64().Draw(t, "Max"),
	}
}

// Delivery draws values of any shape.
func Delivery() *rapid.Generator[*revision.Delivery] {
	return rapid.Custom(func(t *rapid.T) *revision.Delivery {
		return DrawDelivery(t, canonicaltest.Depth)
	})
}

// DrawDelivery draws a value that nests freely for depth levels.
func DrawDelivery(t *rapid.T, depth int) *revision.Delivery {
	return &revision.Delivery{
		Mode:         revision.AckMode(rapid.Uint8Range(0, 2).Draw(t, "Mode")),
		Window:       rapid.Uint64().Draw(t, "Window"),
		BatchTimeout: rapid.Int64().Draw(t, "BatchTimeout"),
		AckTimeout:   rapid.Int64().Draw(t, "AckTimeout"),
		Retry:        *DrawRetry(t, depth-1),
	}
}

// HTTPSource draws values of any shape.
func HTTPSource() *rapid.Generator[*revision.HTTPSource] {
	return rapid.Custom(func(t *rapid.T) *revision.HTTPSource {
		return DrawHTTPSource(t, canonicaltest.Depth)
	})
}

// DrawHTTPSource draws a value that nests freely for depth levels.
func DrawHTTPSource(t *rapid.T, depth int) *revision.HTTPSource {
	return &revision.HTTPSource{
		Client: rapid.Uint32().Draw(t, "Client"),
		Every:  rapid.Int64().Draw(t, "Every"),
		Page: canonicaltest.Maybe(t, "Page", depth > 0, func() *revision.PollValue {
			return DrawPollValue(t, depth-1)
		}),
		Cursor: canonicaltest.Maybe(t, "Cursor", depth > 0, func() *revision.PollValue {
			return DrawPollValue(t, depth-1)
		}),
	}
}

// PollValue draws values of any shape.
func PollValue() *rapid.Generator[*revision.PollValue] {
	return rapid.Custom(func(t *rapid.T) *revision.PollValue {
		return DrawPollValue(t, canonicaltest.Depth)
	})
}

// DrawPollValue draws a value that nests freely for depth levels.
func DrawPollValue(t *rapid.T, _ int) *revision.PollValue {
	return &revision.PollValue{
		Program:   canonicaltest.Text().Draw(t, "Program"),
		Parameter: canonicaltest.Text().Draw(t, "Parameter"),
	}
}

// JetStreamSource draws values of any shape.
func JetStreamSource() *rapid.Generator[*revision.JetStreamSource] {
	return rapid.Custom(func(t *rapid.T) *revision.JetStreamSource {
		return DrawJetStreamSource(t, canonicaltest.Depth)
	})
}

// DrawJetStreamSource draws a value that nests freely for depth levels.
func DrawJetStreamSource(t *rapid.T, _ int) *revision.JetStreamSource {
	return &revision.JetStreamSource{
		Client:    rapid.Uint32().Draw(t, "Client"),
		Stream:    canonicaltest.Text().Draw(t, "Stream"),
		Consumer:  canonicaltest.Text().Draw(t, "Consumer"),
		Subject:   canonicaltest.Text().Draw(t, "Subject"),
		Instances: rapid.Uint64().Draw(t, "Instances"),
	}
}

// RedisStreamSource draws values of any shape.
func RedisStreamSource() *rapid.Generator[*revision.RedisStreamSource] {
	return rapid.Custom(func(t *rapid.T) *revision.RedisStreamSource {
		return DrawRedisStreamSource(t, canonicaltest.Depth)
	})
}

// DrawRedisStreamSource draws a value that nests freely for depth levels.
func DrawRedisStreamSource(t *rapid.T, _ int) *revision.RedisStreamSource {
	return &revision.RedisStreamSource{
		Client:    rapid.Uint32().Draw(t, "Client"),
		Stream:    canonicaltest.Text().Draw(t, "Stream"),
		Group:     canonicaltest.Text().Draw(t, "Group"),
		Field:     canonicaltest.Text().Draw(t, "Field"),
		Instances: rapid.Uint64().Draw(t, "Instances"),
	}
}

// RedisStreamSink draws values of any shape.
func RedisStreamSink() *rapid.Generator[*revision.RedisStreamSink] {
	return rapid.Custom(func(t *rapid.T) *revision.RedisStreamSink {
		return DrawRedisStreamSink(t, canonicaltest.Depth)
	})
}

// DrawRedisStreamSink draws a value that nests freely for depth levels.
func DrawRedisStreamSink(t *rapid.T, _ int) *revision.RedisStreamSink {
	return &revision.RedisStreamSink{
		Client: rapid.Uint32().Draw(t, "Client"),
		Stream: canonicaltest.Text().Draw(t, "Stream"),
		Field:  canonicaltest.Text().Draw(t, "Field"),
		Keep:   rapid.Uint64().Draw(t, "Keep"),
	}
}

// ZeroMQSource draws values of any shape.
func ZeroMQSource() *rapid.Generator[*revision.ZeroMQSource] {
	return rapid.Custom(func(t *rapid.T) *revision.ZeroMQSource {
		return DrawZeroMQSource(t, canonicaltest.Depth)
	})
}

// DrawZeroMQSource draws a value that nests freely for depth levels.
func DrawZeroMQSource(t *rapid.T, _ int) *revision.ZeroMQSource {
	return &revision.ZeroMQSource{
		Client: rapid.Uint32().Draw(t, "Client"),
	}
}

// ZeroMQSink draws values of any shape.
func ZeroMQSink() *rapid.Generator[*revision.ZeroMQSink] {
	return rapid.Custom(func(t *rapid.T) *revision.ZeroMQSink {
		return DrawZeroMQSink(t, canonicaltest.Depth)
	})
}

// DrawZeroMQSink draws a value that nests freely for depth levels.
func DrawZeroMQSink(t *rapid.T, _ int) *revision.ZeroMQSink {
	return &revision.ZeroMQSink{
		Client: rapid.Uint32().Draw(t, "Client"),
	}
}

// WebsocketsSource draws values of any shape.
func WebsocketsSource() *rapid.Generator[*revision.WebsocketsSource] {
	return rapid.Custom(func(t *rapid.T) *revision.WebsocketsSource {
		return DrawWebsocketsSource(t, canonicaltest.Depth)
	})
}

// DrawWebsocketsSource draws a value that nests freely for depth levels.
func DrawWebsocketsSource(t *rapid.T, _ int) *revision.WebsocketsSource {
	return &revision.WebsocketsSource{
		Client: rapid.Uint32().Draw(t, "Client"),
	}
}

// HTTPSink draws values of any shape.
func HTTPSink() *rapid.Generator[*revision.HTTPSink] {
	return rapid.Custom(func(t *rapid.T) *revision.HTTPSink {
		return DrawHTTPSink(t, canonicaltest.Depth)
	})
}

// DrawHTTPSink draws a value that nests freely for depth levels.
func DrawHTTPSink(t *rapid.T, _ int) *revision.HTTPSink {
	return &revision.HTTPSink{
		Client:      rapid.Uint32().Draw(t, "Client"),
		MediaType:   canonicaltest.Text().Draw(t, "MediaType"),
		MaxMessages: rapid.Uint64().Draw(t, "MaxMessages"),
		MaxBytes:    rapid.Uint64().Draw(t, "MaxBytes"),
		Fixed:       rapid.Bool().Draw(t, "Fixed"),
	}
}

// EndpointSource draws values of any shape.
func EndpointSource() *rapid.Generator[*revision.EndpointSource] {
	return rapid.Custom(func(t *rapid.T) *revision.EndpointSource {
		return DrawEndpointSource(t, canonicaltest.Depth)
	})
}

// DrawEndpointSource draws a value that nests freely for depth levels.
func DrawEndpointSource(t *rapid.T, _ int) *revision.EndpointSource {
	return &revision.EndpointSource{
		Endpoint: rapid.Uint32().Draw(t, "Endpoint"),
	}
}

// NatsSource draws values of any shape.
func NatsSource() *rapid.Generator[*revision.NatsSource] {
	return rapid.Custom(func(t *rapid.T) *revision.NatsSource {
		return DrawNatsSource(t, canonicaltest.Depth)
	})
}

// DrawNatsSource draws a value that nests freely for depth levels.
func DrawNatsSource(t *rapid.T, _ int) *revision.NatsSource {
	return &revision.NatsSource{
		Client:     rapid.Uint32().Draw(t, "Client"),
		Subject:    canonicaltest.Text().Draw(t, "Subject"),
		QueueGroup: canonicaltest.Text().Draw(t, "QueueGroup"),
		Instances:  rapid.Uint64().Draw(t, "Instances"),
	}
}

// RedisSource draws values of any shape.
func RedisSource() *rapid.Generator[*revision.RedisSource] {
	return rapid.Custom(func(t *rapid.T) *revision.RedisSource {
		return DrawRedisSource(t, canonicaltest.Depth)
	})
}

// DrawRedisSource draws a value that nests freely for depth levels.
func DrawRedisSource(t *rapid.T, _ int) *revision.RedisSource {
	return &revision.RedisSource{
		Client:  rapid.Uint32().Draw(t, "Client"),
		Channel: canonicaltest.Text().Draw(t, "Channel"),
	}
}

// MQTTSource draws values of any shape.
func MQTTSource() *rapid.Generator[*revision.MQTTSource] {
	return rapid.Custom(func(t *rapid.T) *revision.MQTTSource {
		return DrawMQTTSource(t, canonicaltest.Depth)
	})
}

// DrawMQTTSource draws a value that nests freely for depth levels.
func DrawMQTTSource(t *rapid.T, _ int) *revision.MQTTSource {
	return &revision.MQTTSource{
		Client:     rapid.Uint32().Draw(t, "Client"),
		Topic:      canonicaltest.Text().Draw(t, "Topic"),
		Instances:  rapid.Uint64().Draw(t, "Instances"),
		Persistent: rapid.Bool().Draw(t, "Persistent"),
		QoS:        rapid.Uint8().Draw(t, "QoS"),
	}
}

// KafkaSource draws values of any shape.
func KafkaSource() *rapid.Generator[*revision.KafkaSource] {
	return rapid.Custom(func(t *rapid.T) *revision.KafkaSource {
		return DrawKafkaSource(t, canonicaltest.Depth)
	})
}

// DrawKafkaSource draws a value that nests freely for depth levels.
func DrawKafkaSource(t *rapid.T, depth int) *revision.KafkaSource {
	return &revision.KafkaSource{
		Client: rapid.Uint32().Draw(t, "Client"),
		Topic:  canonicaltest.Text().Draw(t, "Topic"),
		ConsumerGroup: canonicaltest.Pointer(t, "ConsumerGroup", true, func() string {
			return canonicaltest.Text().Draw(t, "ConsumerGroup")
		}),
		Instances:  rapid.Uint64().Draw(t, "Instances"),
		Tombstones: revision.Tombstones(rapid.Uint8Range(0, 2).Draw(t, "Tombstones")),
		Others: canonicaltest.List(t, "Others", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Others")
		}),
	}
}

// PostgresSource draws values of any shape.
func PostgresSource() *rapid.Generator[*revision.PostgresSource] {
	return rapid.Custom(func(t *rapid.T) *revision.PostgresSource {
		return DrawPostgresSource(t, canonicaltest.Depth)
	})
}

// DrawPostgresSource draws a value that nests freely for depth levels.
func DrawPostgresSource(t *rapid.T, _ int) *revision.PostgresSource {
	return &revision.PostgresSource{
		Client:          rapid.Uint32().Draw(t, "Client"),
		Publication:     canonicaltest.Text().Draw(t, "Publication"),
		Slot:            canonicaltest.Text().Draw(t, "Slot"),
		WithoutSnapshot: rapid.Bool().Draw(t, "WithoutSnapshot"),
	}
}

// FileSource draws values of any shape.
func FileSource() *rapid.Generator[*revision.FileSource] {
	return rapid.Custom(func(t *rapid.T) *revision.FileSource {
		return DrawFileSource(t, canonicaltest.Depth)
	})
}

// DrawFileSource draws a value that nests freely for depth levels.
func DrawFileSource(t *rapid.T, _ int) *revision.FileSource {
	return &revision.FileSource{
		Client:       rapid.Uint32().Draw(t, "Client"),
		Location:     canonicaltest.Text().Draw(t, "Location"),
		Match:        canonicaltest.Text().Draw(t, "Match"),
		Every:        rapid.Int64().Draw(t, "Every"),
		InTimeOrder:  rapid.Bool().Draw(t, "InTimeOrder"),
		SkipsChanged: rapid.Bool().Draw(t, "SkipsChanged"),
	}
}

// PrometheusSource draws values of any shape.
func PrometheusSource() *rapid.Generator[*revision.PrometheusSource] {
	return rapid.Custom(func(t *rapid.T) *revision.PrometheusSource {
		return DrawPrometheusSource(t, canonicaltest.Depth)
	})
}

// DrawPrometheusSource draws a value that nests freely for depth levels.
func DrawPrometheusSource(t *rapid.T, _ int) *revision.PrometheusSource {
	return &revision.PrometheusSource{
		Client: rapid.Uint32().Draw(t, "Client"),
		Query:  canonicaltest.Text().Draw(t, "Query"),
		Every:  rapid.Int64().Draw(t, "Every"),
	}
}

// RabbitMQSource draws values of any shape.
func RabbitMQSource() *rapid.Generator[*revision.RabbitMQSource] {
	return rapid.Custom(func(t *rapid.T) *revision.RabbitMQSource {
		return DrawRabbitMQSource(t, canonicaltest.Depth)
	})
}

// DrawRabbitMQSource draws a value that nests freely for depth levels.
func DrawRabbitMQSource(t *rapid.T, _ int) *revision.RabbitMQSource {
	return &revision.RabbitMQSource{
		Client:    rapid.Uint32().Draw(t, "Client"),
		Queue:     canonicaltest.Text().Draw(t, "Queue"),
		Instances: rapid.Uint64().Draw(t, "Instances"),
	}
}

// SyslogSource draws values of any shape.
func SyslogSource() *rapid.Generator[*revision.SyslogSource] {
	return rapid.Custom(func(t *rapid.T) *revision.SyslogSource {
		return DrawSyslogSource(t, canonicaltest.Depth)
	})
}

// DrawSyslogSource draws a value that nests freely for depth levels.
func DrawSyslogSource(t *rapid.T, _ int) *revision.SyslogSource {
	return &revision.SyslogSource{
		Client: rapid.Uint32().Draw(t, "Client"),
	}
}

// Exchange draws values of any shape.
func Exchange() *rapid.Generator[*revision.Exchange] {
	return rapid.Custom(func(t *rapid.T) *revision.Exchange {
		return DrawExchange(t, canonicaltest.Depth)
	})
}

// DrawExchange draws a value that nests freely for depth levels.
func DrawExchange(t *rapid.T, depth int) *revision.Exchange {
	return &revision.Exchange{
		Schema: rapid.Uint32().Draw(t, "Schema"),
		Types: canonicaltest.List(t, "Types", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Types")
		}),
		Contract: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Contract"),
	}
}

// ClientSource draws values of any shape.
func ClientSource() *rapid.Generator[*revision.ClientSource] {
	return rapid.Custom(func(t *rapid.T) *revision.ClientSource {
		return DrawClientSource(t, canonicaltest.Depth)
	})
}

// DrawClientSource draws a value that nests freely for depth levels.
func DrawClientSource(t *rapid.T, depth int) *revision.ClientSource {
	return &revision.ClientSource{
		Exchange: *DrawExchange(t, depth-1),
	}
}

// ClientSink draws values of any shape.
func ClientSink() *rapid.Generator[*revision.ClientSink] {
	return rapid.Custom(func(t *rapid.T) *revision.ClientSink {
		return DrawClientSink(t, canonicaltest.Depth)
	})
}

// DrawClientSink draws a value that nests freely for depth levels.
func DrawClientSink(t *rapid.T, depth int) *revision.ClientSink {
	return &revision.ClientSink{
		Exchange:    *DrawExchange(t, depth-1),
		MaxMessages: rapid.Uint64().Draw(t, "MaxMessages"),
		MaxBytes:    rapid.Uint64().Draw(t, "MaxBytes"),
	}
}

// Quiesce draws values of any shape.
func Quiesce() *rapid.Generator[*revision.Quiesce] {
	return rapid.Custom(func(t *rapid.T) *revision.Quiesce {
		return DrawQuiesce(t, canonicaltest.Depth)
	})
}

// DrawQuiesce draws a value that nests freely for depth levels.
func DrawQuiesce(t *rapid.T, _ int) *revision.Quiesce {
	return &revision.Quiesce{
		Mode:       revision.QuiesceMode(rapid.Uint8Range(0, 3).Draw(t, "Mode")),
		MaxBytes:   rapid.Uint64().Draw(t, "MaxBytes"),
		Overflow:   revision.Overflow(rapid.Uint8Range(0, 2).Draw(t, "Overflow")),
		RetryAfter: rapid.Int64().Draw(t, "RetryAfter"),
	}
}

// Ingestor draws values of any shape.
func Ingestor() *rapid.Generator[*revision.Ingestor] {
	return rapid.Custom(func(t *rapid.T) *revision.Ingestor {
		return DrawIngestor(t, canonicaltest.Depth)
	})
}

// DrawIngestor draws a value that nests freely for depth levels.
func DrawIngestor(t *rapid.T, depth int) *revision.Ingestor {
	return &revision.Ingestor{
		Source:   DrawSource(t, depth-1),
		Delivery: *DrawDelivery(t, depth-1),
		Quiesce:  *DrawQuiesce(t, depth-1),
		Codec:    rapid.Uint32().Draw(t, "Codec"),
		Metadata: canonicaltest.List(t, "Metadata", 0, max(0, min(3, depth)), func() revision.Field {
			return *DrawField(t, depth-1)
		}),
		TimestampColumn: canonicaltest.Pointer(t, "TimestampColumn", true, func() uint32 {
			return rapid.Uint32().Draw(t, "TimestampColumn")
		}),
		Filter: canonicaltest.Maybe(t, "Filter", depth > 0, func() *revision.Filter {
			return DrawFilter(t, depth-1)
		}),
		Routes: canonicaltest.List(t, "Routes", 0, max(0, min(3, depth)), func() revision.Route {
			return *DrawRoute(t, depth-1)
		}),
		GeneralError: revision.ErrorAction(rapid.Uint8Range(0, 2).Draw(t, "GeneralError")),
		GeneralRoute: canonicaltest.Maybe(t, "GeneralRoute", depth > 0, func() *revision.ErrorPolicy {
			return DrawErrorPolicy(t, depth-1)
		}),
		TimestampMetadata: rapid.Bool().Draw(t, "TimestampMetadata"),
		Rewind: canonicaltest.Maybe(t, "Rewind", depth > 0, func() *revision.Rewind {
			return DrawRewind(t, depth-1)
		}),
	}
}

// Rewind draws values of any shape.
func Rewind() *rapid.Generator[*revision.Rewind] {
	return rapid.Custom(func(t *rapid.T) *revision.Rewind {
		return DrawRewind(t, canonicaltest.Depth)
	})
}

// DrawRewind draws a value that nests freely for depth levels.
func DrawRewind(t *rapid.T, depth int) *revision.Rewind {
	return &revision.Rewind{
		Number: rapid.Uint64().Draw(t, "Number"),
		At: canonicaltest.Pointer(t, "At", true, func() int64 {
			return rapid.Int64().Draw(t, "At")
		}),
		StartVersion: rapid.Uint64().Draw(t, "StartVersion"),
	}
}

// Junction draws values of any shape.
func Junction() *rapid.Generator[*revision.Junction] {
	return rapid.Custom(func(t *rapid.T) *revision.Junction {
		return DrawJunction(t, canonicaltest.Depth)
	})
}

// DrawJunction draws a value that nests freely for depth levels.
func DrawJunction(t *rapid.T, depth int) *revision.Junction {
	return &revision.Junction{
		Unnest: canonicaltest.List(t, "Unnest", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Unnest")
		}),
		Selection: canonicaltest.Maybe(t, "Selection", depth > 0, func() *revision.Ranking {
			return DrawRanking(t, depth-1)
		}),
	}
}

// Deduplicator draws values of any shape.
func Deduplicator() *rapid.Generator[*revision.Deduplicator] {
	return rapid.Custom(func(t *rapid.T) *revision.Deduplicator {
		return DrawDeduplicator(t, canonicaltest.Depth)
	})
}

// DrawDeduplicator draws a value that nests freely for depth levels.
func DrawDeduplicator(t *rapid.T, depth int) *revision.Deduplicator {
	return &revision.Deduplicator{
		Keys: *DrawValues(t, depth-1),
		KeyTypes: canonicaltest.List(t, "KeyTypes", 0, max(0, min(3, depth)), func() datatype.Type {
			return *datatypetest.DrawType(t, depth-1)
		}),
		MaxTime: rapid.Int64().Draw(t, "MaxTime"),
	}
}

// Reorderer draws values of any shape.
func Reorderer() *rapid.Generator[*revision.Reorderer] {
	return rapid.Custom(func(t *rapid.T) *revision.Reorderer {
		return DrawReorderer(t, canonicaltest.Depth)
	})
}

// DrawReorderer draws a value that nests freely for depth levels.
func DrawReorderer(t *rapid.T, depth int) *revision.Reorderer {
	return &revision.Reorderer{
		By: *DrawValues(t, depth-1),
		ByTypes: canonicaltest.List(t, "ByTypes", 0, max(0, min(3, depth)), func() datatype.Type {
			return *datatypetest.DrawType(t, depth-1)
		}),
		MaxTime: rapid.Int64().Draw(t, "MaxTime"),
	}
}

// Guest draws values of any shape.
func Guest() *rapid.Generator[*revision.Guest] {
	return rapid.Custom(func(t *rapid.T) *revision.Guest {
		return DrawGuest(t, canonicaltest.Depth)
	})
}

// DrawGuest draws a value that nests freely for depth levels.
func DrawGuest(t *rapid.T, depth int) *revision.Guest {
	return &revision.Guest{
		Content:       *DrawResourceVersion(t, depth-1),
		Path:          canonicaltest.Text().Draw(t, "Path"),
		Fuel:          rapid.Uint64().Draw(t, "Fuel"),
		Memory:        rapid.Uint64().Draw(t, "Memory"),
		ResetRejected: rapid.Bool().Draw(t, "ResetRejected"),
		GlobalError:   revision.ErrorAction(rapid.Uint8Range(0, 2).Draw(t, "GlobalError")),
		Resets: canonicaltest.List(t, "Resets", 0, max(0, min(3, depth)), func() revision.Reset {
			return *DrawReset(t, depth-1)
		}),
	}
}

// Reset draws values of any shape.
func Reset() *rapid.Generator[*revision.Reset] {
	return rapid.Custom(func(t *rapid.T) *revision.Reset {
		return DrawReset(t, canonicaltest.Depth)
	})
}

// DrawReset draws a value that nests freely for depth levels.
func DrawReset(t *rapid.T, _ int) *revision.Reset {
	return &revision.Reset{
		Number: rapid.Uint64().Draw(t, "Number"),
		Branch: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "Branch"),
	}
}

// Inference draws values of any shape.
func Inference() *rapid.Generator[*revision.Inference] {
	return rapid.Custom(func(t *rapid.T) *revision.Inference {
		return DrawInference(t, canonicaltest.Depth)
	})
}

// DrawInference draws a value that nests freely for depth levels.
func DrawInference(t *rapid.T, depth int) *revision.Inference {
	return &revision.Inference{
		Content: *DrawResourceVersion(t, depth-1),
		Path:    canonicaltest.Text().Draw(t, "Path"),
		Values:  *DrawValues(t, depth-1),
		Inputs: canonicaltest.List(t, "Inputs", 0, max(0, min(3, depth)), func() revision.Tensor {
			return *DrawTensor(t, depth-1)
		}),
		Outputs: canonicaltest.List(t, "Outputs", 0, max(0, min(3, depth)), func() revision.Tensor {
			return *DrawTensor(t, depth-1)
		}),
	}
}

// Tensor draws values of any shape.
func Tensor() *rapid.Generator[*revision.Tensor] {
	return rapid.Custom(func(t *rapid.T) *revision.Tensor {
		return DrawTensor(t, canonicaltest.Depth)
	})
}

// DrawTensor draws a value that nests freely for depth levels.
func DrawTensor(t *rapid.T, depth int) *revision.Tensor {
	return &revision.Tensor{
		Name:    canonicaltest.Text().Draw(t, "Name"),
		Element: datatype.Kind(rapid.Uint8Range(0, 15).Draw(t, "Element")),
		Lengths: canonicaltest.List(t, "Lengths", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Lengths")
		}),
		Batch: canonicaltest.Pointer(t, "Batch", true, func() uint32 {
			return rapid.Uint32().Draw(t, "Batch")
		}),
	}
}

// Reingest gives the only value there is.
func Reingest() *rapid.Generator[*revision.Reingest] {
	return rapid.Just(&revision.Reingest{})
}

// DrawReingest gives the only value there is.
func DrawReingest(*rapid.T, int) *revision.Reingest {
	return &revision.Reingest{}
}

// Correlator draws values of any shape.
func Correlator() *rapid.Generator[*revision.Correlator] {
	return rapid.Custom(func(t *rapid.T) *revision.Correlator {
		return DrawCorrelator(t, canonicaltest.Depth)
	})
}

// DrawCorrelator draws a value that nests freely for depth levels.
func DrawCorrelator(t *rapid.T, depth int) *revision.Correlator {
	return &revision.Correlator{
		Right:       rapid.Uint32().Draw(t, "Right"),
		RightSchema: rapid.Uint32().Draw(t, "RightSchema"),
		Where:       *DrawFilter(t, depth-1),
		Match:       revision.MatchOrder(rapid.Uint8Range(0, 1).Draw(t, "Match")),
		MaxTime:     rapid.Int64().Draw(t, "MaxTime"),
		LeftTimeout: canonicaltest.Pointer(t, "LeftTimeout", true, func() uint32 {
			return rapid.Uint32().Draw(t, "LeftTimeout")
		}),
		RightTimeout: canonicaltest.Pointer(t, "RightTimeout", true, func() uint32 {
			return rapid.Uint32().Draw(t, "RightTimeout")
		}),
	}
}

// Join draws values of any shape.
func Join() *rapid.Generator[*revision.Join] {
	return rapid.Custom(func(t *rapid.T) *revision.Join {
		return DrawJoin(t, canonicaltest.Depth)
	})
}

// DrawJoin draws a value that nests freely for depth levels.
func DrawJoin(t *rapid.T, depth int) *revision.Join {
	return &revision.Join{
		Right:       rapid.Uint32().Draw(t, "Right"),
		RightSchema: rapid.Uint32().Draw(t, "RightSchema"),
		Match:       revision.JoinMatch(rapid.Uint8Range(0, 2).Draw(t, "Match")),
		LeftKey:     *DrawValues(t, depth-1),
		RightKey:    *DrawValues(t, depth-1),
		Where: canonicaltest.Maybe(t, "Where", depth > 0, func() *revision.Filter {
			return DrawFilter(t, depth-1)
		}),
		Before:   rapid.Int64().Draw(t, "Before"),
		After:    rapid.Int64().Draw(t, "After"),
		Lateness: rapid.Int64().Draw(t, "Lateness"),
		Idle:     rapid.Int64().Draw(t, "Idle"),
		MaxLag:   rapid.Int64().Draw(t, "MaxLag"),
		Delete: canonicaltest.Maybe(t, "Delete", depth > 0, func() *revision.Filter {
			return DrawFilter(t, depth-1)
		}),
		TTL:          rapid.Int64().Draw(t, "TTL"),
		KeepsMissing: rapid.Bool().Draw(t, "KeepsMissing"),
		MissingRelay: canonicaltest.Pointer(t, "MissingRelay", true, func() uint32 {
			return rapid.Uint32().Draw(t, "MissingRelay")
		}),
	}
}

// Lookup draws values of any shape.
func Lookup() *rapid.Generator[*revision.Lookup] {
	return rapid.Custom(func(t *rapid.T) *revision.Lookup {
		return DrawLookup(t, canonicaltest.Depth)
	})
}

// DrawLookup draws a value that nests freely for depth levels.
func DrawLookup(t *rapid.T, depth int) *revision.Lookup {
	return &revision.Lookup{
		Target: DrawLookupTarget(t, depth-1),
		Key:    *DrawValues(t, depth-1),
		KeyTypes: canonicaltest.List(t, "KeyTypes", 0, max(0, min(3, depth)), func() datatype.Type {
			return *datatypetest.DrawType(t, depth-1)
		}),
		Codec:        rapid.Uint32().Draw(t, "Codec"),
		Cache:        rapid.Int64().Draw(t, "Cache"),
		KeepsMissing: rapid.Bool().Draw(t, "KeepsMissing"),
		MissingRelay: canonicaltest.Pointer(t, "MissingRelay", true, func() uint32 {
			return rapid.Uint32().Draw(t, "MissingRelay")
		}),
	}
}

// PostgresLookup draws values of any shape.
func PostgresLookup() *rapid.Generator[*revision.PostgresLookup] {
	return rapid.Custom(func(t *rapid.T) *revision.PostgresLookup {
		return DrawPostgresLookup(t, canonicaltest.Depth)
	})
}

// DrawPostgresLookup draws a value that nests freely for depth levels.
func DrawPostgresLookup(t *rapid.T, depth int) *revision.PostgresLookup {
	return &revision.PostgresLookup{
		Client: rapid.Uint32().Draw(t, "Client"),
		Table:  canonicaltest.Text().Draw(t, "Table"),
		Columns: canonicaltest.List(t, "Columns", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Columns")
		}),
	}
}

// RedisLookup draws values of any shape.
func RedisLookup() *rapid.Generator[*revision.RedisLookup] {
	return rapid.Custom(func(t *rapid.T) *revision.RedisLookup {
		return DrawRedisLookup(t, canonicaltest.Depth)
	})
}

// DrawRedisLookup draws a value that nests freely for depth levels.
func DrawRedisLookup(t *rapid.T, _ int) *revision.RedisLookup {
	return &revision.RedisLookup{
		Client: rapid.Uint32().Draw(t, "Client"),
		Hash:   rapid.Bool().Draw(t, "Hash"),
	}
}

// HTTPLookup draws values of any shape.
func HTTPLookup() *rapid.Generator[*revision.HTTPLookup] {
	return rapid.Custom(func(t *rapid.T) *revision.HTTPLookup {
		return DrawHTTPLookup(t, canonicaltest.Depth)
	})
}

// DrawHTTPLookup draws a value that nests freely for depth levels.
func DrawHTTPLookup(t *rapid.T, _ int) *revision.HTTPLookup {
	return &revision.HTTPLookup{
		Client:    rapid.Uint32().Draw(t, "Client"),
		MediaType: canonicaltest.Text().Draw(t, "MediaType"),
		Parallel:  rapid.Uint64().Draw(t, "Parallel"),
		Fixed:     rapid.Bool().Draw(t, "Fixed"),
	}
}

// Generator draws values of any shape.
func Generator() *rapid.Generator[*revision.Generator] {
	return rapid.Custom(func(t *rapid.T) *revision.Generator {
		return DrawGenerator(t, canonicaltest.Depth)
	})
}

// DrawGenerator draws a value that nests freely for depth levels.
func DrawGenerator(t *rapid.T, _ int) *revision.Generator {
	return &revision.Generator{
		Interval: rapid.Int64().Draw(t, "Interval"),
	}
}

// WindowBound draws values of any shape.
func WindowBound() *rapid.Generator[*revision.WindowBound] {
	return rapid.Custom(func(t *rapid.T) *revision.WindowBound {
		return DrawWindowBound(t, canonicaltest.Depth)
	})
}

// DrawWindowBound draws a value that nests freely for depth levels.
func DrawWindowBound(t *rapid.T, _ int) *revision.WindowBound {
	return &revision.WindowBound{
		Messages: rapid.Uint64().Draw(t, "Messages"),
		Duration: rapid.Int64().Draw(t, "Duration"),
	}
}

// Histogram draws values of any shape.
func Histogram() *rapid.Generator[*revision.Histogram] {
	return rapid.Custom(func(t *rapid.T) *revision.Histogram {
		return DrawHistogram(t, canonicaltest.Depth)
	})
}

// DrawHistogram draws a value that nests freely for depth levels.
func DrawHistogram(t *rapid.T, _ int) *revision.Histogram {
	return &revision.Histogram{
		Percent: canonicaltest.Float64().Draw(t, "Percent"),
		Buckets: rapid.Uint64().Draw(t, "Buckets"),
		Minimum: canonicaltest.Float64().Draw(t, "Minimum"),
		Maximum: canonicaltest.Float64().Draw(t, "Maximum"),
		Delay:   rapid.Int64().Draw(t, "Delay"),
	}
}

// Accumulator draws values of any shape.
func Accumulator() *rapid.Generator[*revision.Accumulator] {
	return rapid.Custom(func(t *rapid.T) *revision.Accumulator {
		return DrawAccumulator(t, canonicaltest.Depth)
	})
}

// DrawAccumulator draws a value that nests freely for depth levels.
func DrawAccumulator(t *rapid.T, depth int) *revision.Accumulator {
	return &revision.Accumulator{
		Histogram: canonicaltest.Maybe(t, "Histogram", depth > 0, func() *revision.Histogram {
			return DrawHistogram(t, depth-1)
		}),
		Aggregate: revision.Aggregate(rapid.Uint8Range(0, 28).Draw(t, "Aggregate")),
		Argument:  rapid.Uint32().Draw(t, "Argument"),
		Type:      *datatypetest.DrawType(t, depth-1),
		By:        rapid.Uint32().Draw(t, "By"),
		Percent:   canonicaltest.Float64().Draw(t, "Percent"),
		Text:      canonicaltest.Text().Draw(t, "Text"),
	}
}

// WindowProcessor draws values of any shape.
func WindowProcessor() *rapid.Generator[*revision.WindowProcessor] {
	return rapid.Custom(func(t *rapid.T) *revision.WindowProcessor {
		return DrawWindowProcessor(t, canonicaltest.Depth)
	})
}

// DrawWindowProcessor draws a value that nests freely for depth levels.
func DrawWindowProcessor(t *rapid.T, depth int) *revision.WindowProcessor {
	return &revision.WindowProcessor{
		Width:     *DrawWindowBound(t, depth-1),
		Step:      *DrawWindowBound(t, depth-1),
		Arguments: *DrawValues(t, depth-1),
		ArgumentTypes: canonicaltest.List(t, "ArgumentTypes", 0, max(0, min(3, depth)), func() datatype.Type {
			return *datatypetest.DrawType(t, depth-1)
		}),
		Accumulators: canonicaltest.List(t, "Accumulators", 0, max(0, min(3, depth)), func() revision.Accumulator {
			return *DrawAccumulator(t, depth-1)
		}),
		StateFingerprint: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "StateFingerprint"),
		Alignment: canonicaltest.Maybe(t, "Alignment", depth > 0, func() *revision.Alignment {
			return DrawAlignment(t, depth-1)
		}),
		Groups: canonicaltest.List(t, "Groups", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Groups")
		}),
		Gap:      rapid.Int64().Draw(t, "Gap"),
		UntilEnd: rapid.Bool().Draw(t, "UntilEnd"),
		Emit: canonicaltest.Maybe(t, "Emit", depth > 0, func() *revision.Emit {
			return DrawEmit(t, depth-1)
		}),
		Calendar: canonicaltest.Maybe(t, "Calendar", depth > 0, func() *revision.Calendar {
			return DrawCalendar(t, depth-1)
		}),
		Latest: canonicaltest.Maybe(t, "Latest", depth > 0, func() *revision.LatestBy {
			return DrawLatestBy(t, depth-1)
		}),
		TimestampAtEnd: rapid.Bool().Draw(t, "TimestampAtEnd"),
	}
}

// LatestBy draws values of any shape.
func LatestBy() *rapid.Generator[*revision.LatestBy] {
	return rapid.Custom(func(t *rapid.T) *revision.LatestBy {
		return DrawLatestBy(t, canonicaltest.Depth)
	})
}

// DrawLatestBy draws a value that nests freely for depth levels.
func DrawLatestBy(t *rapid.T, depth int) *revision.LatestBy {
	return &revision.LatestBy{
		Key: canonicaltest.List(t, "Key", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Key")
		}),
		Delete: canonicaltest.Maybe(t, "Delete", depth > 0, func() *revision.Filter {
			return DrawFilter(t, depth-1)
		}),
	}
}

// Emit draws values of any shape.
func Emit() *rapid.Generator[*revision.Emit] {
	return rapid.Custom(func(t *rapid.T) *revision.Emit {
		return DrawEmit(t, canonicaltest.Depth)
	})
}

// DrawEmit draws a value that nests freely for depth levels.
func DrawEmit(t *rapid.T, depth int) *revision.Emit {
	return &revision.Emit{
		Interval: rapid.Int64().Draw(t, "Interval"),
		TTL:      rapid.Int64().Draw(t, "TTL"),
		Required: canonicaltest.List(t, "Required", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "Required")
		}),
	}
}

// Calendar draws values of any shape.
func Calendar() *rapid.Generator[*revision.Calendar] {
	return rapid.Custom(func(t *rapid.T) *revision.Calendar {
		return DrawCalendar(t, canonicaltest.Depth)
	})
}

// DrawCalendar draws a value that nests freely for depth levels.
func DrawCalendar(t *rapid.T, _ int) *revision.Calendar {
	return &revision.Calendar{
		Unit: revision.CalendarUnit(rapid.Uint8Range(0, 3).Draw(t, "Unit")),
		Zone: canonicaltest.Text().Draw(t, "Zone"),
	}
}

// Alignment draws values of any shape.
func Alignment() *rapid.Generator[*revision.Alignment] {
	return rapid.Custom(func(t *rapid.T) *revision.Alignment {
		return DrawAlignment(t, canonicaltest.Depth)
	})
}

// DrawAlignment draws a value that nests freely for depth levels.
func DrawAlignment(t *rapid.T, _ int) *revision.Alignment {
	return &revision.Alignment{
		Offset:   rapid.Int64().Draw(t, "Offset"),
		Lateness: rapid.Int64().Draw(t, "Lateness"),
	}
}

// Processor draws values of any shape.
func Processor() *rapid.Generator[*revision.Processor] {
	return rapid.Custom(func(t *rapid.T) *revision.Processor {
		return DrawProcessor(t, canonicaltest.Depth)
	})
}

// DrawProcessor draws a value that nests freely for depth levels.
func DrawProcessor(t *rapid.T, depth int) *revision.Processor {
	return &revision.Processor{
		Detached: rapid.Bool().Draw(t, "Detached"),
		Inputs: canonicaltest.List(t, "Inputs", 0, max(0, min(3, depth)), func() revision.Input {
			return *DrawInput(t, depth-1)
		}),
		Schema: rapid.Uint32().Draw(t, "Schema"),
		States: canonicaltest.List(t, "States", 0, max(0, min(3, depth)), func() revision.StateDependency {
			return *DrawStateDependency(t, depth-1)
		}),
		Filter: canonicaltest.Maybe(t, "Filter", depth > 0, func() *revision.Filter {
			return DrawFilter(t, depth-1)
		}),
		Operation: DrawProcessorOperation(t, depth-1),
		Routes: canonicaltest.List(t, "Routes", 0, max(0, min(3, depth)), func() revision.Route {
			return *DrawRoute(t, depth-1)
		}),
	}
}

// Conflict draws values of any shape.
func Conflict() *rapid.Generator[*revision.Conflict] {
	return rapid.Custom(func(t *rapid.T) *revision.Conflict {
		return DrawConflict(t, canonicaltest.Depth)
	})
}

// DrawConflict draws a value that nests freely for depth levels.
func DrawConflict(t *rapid.T, depth int) *revision.Conflict {
	return &revision.Conflict{
		Columns: canonicaltest.List(t, "Columns", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Columns")
		}),
		Update:  rapid.Bool().Draw(t, "Update"),
		Newer:   canonicaltest.Text().Draw(t, "Newer"),
		Deletes: rapid.Bool().Draw(t, "Deletes"),
	}
}

// PostgresSink draws values of any shape.
func PostgresSink() *rapid.Generator[*revision.PostgresSink] {
	return rapid.Custom(func(t *rapid.T) *revision.PostgresSink {
		return DrawPostgresSink(t, canonicaltest.Depth)
	})
}

// DrawPostgresSink draws a value that nests freely for depth levels.
func DrawPostgresSink(t *rapid.T, depth int) *revision.PostgresSink {
	return &revision.PostgresSink{
		Client: rapid.Uint32().Draw(t, "Client"),
		Table:  canonicaltest.Text().Draw(t, "Table"),
		Conflict: canonicaltest.Maybe(t, "Conflict", depth > 0, func() *revision.Conflict {
			return DrawConflict(t, depth-1)
		}),
		MaxBatch: rapid.Uint64().Draw(t, "MaxBatch"),
	}
}

// MySQLSink draws values of any shape.
func MySQLSink() *rapid.Generator[*revision.MySQLSink] {
	return rapid.Custom(func(t *rapid.T) *revision.MySQLSink {
		return DrawMySQLSink(t, canonicaltest.Depth)
	})
}

// DrawMySQLSink draws a value that nests freely for depth levels.
func DrawMySQLSink(t *rapid.T, depth int) *revision.MySQLSink {
	return &revision.MySQLSink{
		Client: rapid.Uint32().Draw(t, "Client"),
		Table:  canonicaltest.Text().Draw(t, "Table"),
		Conflict: canonicaltest.Maybe(t, "Conflict", depth > 0, func() *revision.Conflict {
			return DrawConflict(t, depth-1)
		}),
		MaxBatch: rapid.Uint64().Draw(t, "MaxBatch"),
	}
}

// SQSSource draws values of any shape.
func SQSSource() *rapid.Generator[*revision.SQSSource] {
	return rapid.Custom(func(t *rapid.T) *revision.SQSSource {
		return DrawSQSSource(t, canonicaltest.Depth)
	})
}

// DrawSQSSource draws a value that nests freely for depth levels.
func DrawSQSSource(t *rapid.T, _ int) *revision.SQSSource {
	return &revision.SQSSource{
		Client:    rapid.Uint32().Draw(t, "Client"),
		Queue:     canonicaltest.Text().Draw(t, "Queue"),
		Instances: rapid.Uint64().Draw(t, "Instances"),
	}
}

// SQSSink draws values of any shape.
func SQSSink() *rapid.Generator[*revision.SQSSink] {
	return rapid.Custom(func(t *rapid.T) *revision.SQSSink {
		return DrawSQSSink(t, canonicaltest.Depth)
	})
}

// DrawSQSSink draws a value that nests freely for depth levels.
func DrawSQSSink(t *rapid.T, _ int) *revision.SQSSink {
	return &revision.SQSSink{
		Client:   rapid.Uint32().Draw(t, "Client"),
		Queue:    canonicaltest.Text().Draw(t, "Queue"),
		Batch:    rapid.Bool().Draw(t, "Batch"),
		ByBranch: rapid.Bool().Draw(t, "ByBranch"),
	}
}

// PulsarSource draws values of any shape.
func PulsarSource() *rapid.Generator[*revision.PulsarSource] {
	return rapid.Custom(func(t *rapid.T) *revision.PulsarSource {
		return DrawPulsarSource(t, canonicaltest.Depth)
	})
}

// DrawPulsarSource draws a value that nests freely for depth levels.
func DrawPulsarSource(t *rapid.T, _ int) *revision.PulsarSource {
	return &revision.PulsarSource{
		Client:       rapid.Uint32().Draw(t, "Client"),
		Topic:        canonicaltest.Text().Draw(t, "Topic"),
		Subscription: canonicaltest.Text().Draw(t, "Subscription"),
		Instances:    rapid.Uint64().Draw(t, "Instances"),
	}
}

// PulsarSink draws values of any shape.
func PulsarSink() *rapid.Generator[*revision.PulsarSink] {
	return rapid.Custom(func(t *rapid.T) *revision.PulsarSink {
		return DrawPulsarSink(t, canonicaltest.Depth)
	})
}

// DrawPulsarSink draws a value that nests freely for depth levels.
func DrawPulsarSink(t *rapid.T, _ int) *revision.PulsarSink {
	return &revision.PulsarSink{
		Client: rapid.Uint32().Draw(t, "Client"),
		Topic:  canonicaltest.Text().Draw(t, "Topic"),
	}
}

// ClickhouseSink draws values of any shape.
func ClickhouseSink() *rapid.Generator[*revision.ClickhouseSink] {
	return rapid.Custom(func(t *rapid.T) *revision.ClickhouseSink {
		return DrawClickhouseSink(t, canonicaltest.Depth)
	})
}

// DrawClickhouseSink draws a value that nests freely for depth levels.
func DrawClickhouseSink(t *rapid.T, _ int) *revision.ClickhouseSink {
	return &revision.ClickhouseSink{
		Client:   rapid.Uint32().Draw(t, "Client"),
		Table:    canonicaltest.Text().Draw(t, "Table"),
		MaxBatch: rapid.Uint64().Draw(t, "MaxBatch"),
	}
}

// MongoDBSink draws values of any shape.
func MongoDBSink() *rapid.Generator[*revision.MongoDBSink] {
	return rapid.Custom(func(t *rapid.T) *revision.MongoDBSink {
		return DrawMongoDBSink(t, canonicaltest.Depth)
	})
}

// DrawMongoDBSink draws a value that nests freely for depth levels.
func DrawMongoDBSink(t *rapid.T, depth int) *revision.MongoDBSink {
	return &revision.MongoDBSink{
		Client:     rapid.Uint32().Draw(t, "Client"),
		Collection: canonicaltest.Text().Draw(t, "Collection"),
		Conflict: canonicaltest.Maybe(t, "Conflict", depth > 0, func() *revision.Conflict {
			return DrawConflict(t, depth-1)
		}),
		MaxBatch: rapid.Uint64().Draw(t, "MaxBatch"),
	}
}

// KafkaSink draws values of any shape.
func KafkaSink() *rapid.Generator[*revision.KafkaSink] {
	return rapid.Custom(func(t *rapid.T) *revision.KafkaSink {
		return DrawKafkaSink(t, canonicaltest.Depth)
	})
}

// DrawKafkaSink draws a value that nests freely for depth levels.
func DrawKafkaSink(t *rapid.T, _ int) *revision.KafkaSink {
	return &revision.KafkaSink{
		Client:    rapid.Uint32().Draw(t, "Client"),
		Topic:     canonicaltest.Text().Draw(t, "Topic"),
		Positions: canonicaltest.Text().Draw(t, "Positions"),
	}
}

// RedisSink draws values of any shape.
func RedisSink() *rapid.Generator[*revision.RedisSink] {
	return rapid.Custom(func(t *rapid.T) *revision.RedisSink {
		return DrawRedisSink(t, canonicaltest.Depth)
	})
}

// DrawRedisSink draws a value that nests freely for depth levels.
func DrawRedisSink(t *rapid.T, _ int) *revision.RedisSink {
	return &revision.RedisSink{
		Client:  rapid.Uint32().Draw(t, "Client"),
		Channel: canonicaltest.Text().Draw(t, "Channel"),
	}
}

// MQTTSink draws values of any shape.
func MQTTSink() *rapid.Generator[*revision.MQTTSink] {
	return rapid.Custom(func(t *rapid.T) *revision.MQTTSink {
		return DrawMQTTSink(t, canonicaltest.Depth)
	})
}

// DrawMQTTSink draws a value that nests freely for depth levels.
func DrawMQTTSink(t *rapid.T, _ int) *revision.MQTTSink {
	return &revision.MQTTSink{
		Client: rapid.Uint32().Draw(t, "Client"),
		Topic:  canonicaltest.Text().Draw(t, "Topic"),
		QoS:    rapid.Uint8().Draw(t, "QoS"),
	}
}

// NatsSink draws values of any shape.
func NatsSink() *rapid.Generator[*revision.NatsSink] {
	return rapid.Custom(func(t *rapid.T) *revision.NatsSink {
		return DrawNatsSink(t, canonicaltest.Depth)
	})
}

// DrawNatsSink draws a value that nests freely for depth levels.
func DrawNatsSink(t *rapid.T, _ int) *revision.NatsSink {
	return &revision.NatsSink{
		Client:  rapid.Uint32().Draw(t, "Client"),
		Subject: canonicaltest.Text().Draw(t, "Subject"),
	}
}

// RabbitMQSink draws values of any shape.
func RabbitMQSink() *rapid.Generator[*revision.RabbitMQSink] {
	return rapid.Custom(func(t *rapid.T) *revision.RabbitMQSink {
		return DrawRabbitMQSink(t, canonicaltest.Depth)
	})
}

// DrawRabbitMQSink draws a value that nests freely for depth levels.
func DrawRabbitMQSink(t *rapid.T, _ int) *revision.RabbitMQSink {
	return &revision.RabbitMQSink{
		Client:   rapid.Uint32().Draw(t, "Client"),
		Queue:    canonicaltest.Text().Draw(t, "Queue"),
		Exchange: canonicaltest.Text().Draw(t, "Exchange"),
		Computed: rapid.Bool().Draw(t, "Computed"),
	}
}

// SentrySink draws values of any shape.
func SentrySink() *rapid.Generator[*revision.SentrySink] {
	return rapid.Custom(func(t *rapid.T) *revision.SentrySink {
		return DrawSentrySink(t, canonicaltest.Depth)
	})
}

// DrawSentrySink draws a value that nests freely for depth levels.
func DrawSentrySink(t *rapid.T, _ int) *revision.SentrySink {
	return &revision.SentrySink{
		Client: rapid.Uint32().Draw(t, "Client"),
	}
}

// SyslogSink draws values of any shape.
func SyslogSink() *rapid.Generator[*revision.SyslogSink] {
	return rapid.Custom(func(t *rapid.T) *revision.SyslogSink {
		return DrawSyslogSink(t, canonicaltest.Depth)
	})
}

// DrawSyslogSink draws a value that nests freely for depth levels.
func DrawSyslogSink(t *rapid.T, _ int) *revision.SyslogSink {
	return &revision.SyslogSink{
		Client: rapid.Uint32().Draw(t, "Client"),
	}
}

// Commit draws values of any shape.
func Commit() *rapid.Generator[*revision.Commit] {
	return rapid.Custom(func(t *rapid.T) *revision.Commit {
		return DrawCommit(t, canonicaltest.Depth)
	})
}

// DrawCommit draws a value that nests freely for depth levels.
func DrawCommit(t *rapid.T, _ int) *revision.Commit {
	return &revision.Commit{
		Interval: rapid.Int64().Draw(t, "Interval"),
		MaxBytes: rapid.Uint64().Draw(t, "MaxBytes"),
	}
}

// IcebergSink draws values of any shape.
func IcebergSink() *rapid.Generator[*revision.IcebergSink] {
	return rapid.Custom(func(t *rapid.T) *revision.IcebergSink {
		return DrawIcebergSink(t, canonicaltest.Depth)
	})
}

// DrawIcebergSink draws a value that nests freely for depth levels.
func DrawIcebergSink(t *rapid.T, depth int) *revision.IcebergSink {
	return &revision.IcebergSink{
		Client:   rapid.Uint32().Draw(t, "Client"),
		Catalog:  rapid.Uint32().Draw(t, "Catalog"),
		Table:    canonicaltest.Text().Draw(t, "Table"),
		Location: canonicaltest.Text().Draw(t, "Location"),
		Commit:   *DrawCommit(t, depth-1),
	}
}

// Objects draws values of any shape.
func Objects() *rapid.Generator[*revision.Objects] {
	return rapid.Custom(func(t *rapid.T) *revision.Objects {
		return DrawObjects(t, canonicaltest.Depth)
	})
}

// DrawObjects draws a value that nests freely for depth levels.
func DrawObjects(t *rapid.T, depth int) *revision.Objects {
	return &revision.Objects{
		Location: canonicaltest.Text().Draw(t, "Location"),
		Partitions: canonicaltest.List(t, "Partitions", 0, 3, func() string {
			return canonicaltest.Text().Draw(t, "Partitions")
		}),
		Compression: revision.Compression(rapid.Uint8Range(0, 3).Draw(t, "Compression")),
		Commit:      *DrawCommit(t, depth-1),
	}
}

// ParquetSink draws values of any shape.
func ParquetSink() *rapid.Generator[*revision.ParquetSink] {
	return rapid.Custom(func(t *rapid.T) *revision.ParquetSink {
		return DrawParquetSink(t, canonicaltest.Depth)
	})
}

// DrawParquetSink draws a value that nests freely for depth levels.
func DrawParquetSink(t *rapid.T, depth int) *revision.ParquetSink {
	return &revision.ParquetSink{
		Client:  rapid.Uint32().Draw(t, "Client"),
		Objects: *DrawObjects(t, depth-1),
	}
}

// LinesSink draws values of any shape.
func LinesSink() *rapid.Generator[*revision.LinesSink] {
	return rapid.Custom(func(t *rapid.T) *revision.LinesSink {
		return DrawLinesSink(t, canonicaltest.Depth)
	})
}

// DrawLinesSink draws a value that nests freely for depth levels.
func DrawLinesSink(t *rapid.T, depth int) *revision.LinesSink {
	return &revision.LinesSink{
		Client:    rapid.Uint32().Draw(t, "Client"),
		Objects:   *DrawObjects(t, depth-1),
		Extension: canonicaltest.Text().Draw(t, "Extension"),
	}
}

// Emitter draws values of any shape.
func Emitter() *rapid.Generator[*revision.Emitter] {
	return rapid.Custom(func(t *rapid.T) *revision.Emitter {
		return DrawEmitter(t, canonicaltest.Depth)
	})
}

// DrawEmitter draws a value that nests freely for depth levels.
func DrawEmitter(t *rapid.T, depth int) *revision.Emitter {
	return &revision.Emitter{
		Detached: rapid.Bool().Draw(t, "Detached"),
		Inputs: canonicaltest.List(t, "Inputs", 0, max(0, min(3, depth)), func() revision.Input {
			return *DrawInput(t, depth-1)
		}),
		Schema: rapid.Uint32().Draw(t, "Schema"),
		States: canonicaltest.List(t, "States", 0, max(0, min(3, depth)), func() revision.StateDependency {
			return *DrawStateDependency(t, depth-1)
		}),
		Sink:         DrawSink(t, depth-1),
		Delivery:     *DrawDelivery(t, depth-1),
		Codec:        rapid.Uint32().Draw(t, "Codec"),
		Construction: *DrawConstruction(t, depth-1),
		Flush:        *DrawFlush(t, depth-1),
		OnError:      *DrawErrorPolicy(t, depth-1),
		GeneralError: revision.ErrorAction(rapid.Uint8Range(0, 2).Draw(t, "GeneralError")),
		Identifies:   rapid.Bool().Draw(t, "Identifies"),
	}
}

// RelayNode draws values of any shape.
func RelayNode() *rapid.Generator[*revision.RelayNode] {
	return rapid.Custom(func(t *rapid.T) *revision.RelayNode {
		return DrawRelayNode(t, canonicaltest.Depth)
	})
}

// DrawRelayNode draws a value that nests freely for depth levels.
func DrawRelayNode(t *rapid.T, _ int) *revision.RelayNode {
	return &revision.RelayNode{
		Relay: rapid.Uint32().Draw(t, "Relay"),
	}
}

// Node draws values of any shape.
func Node() *rapid.Generator[*revision.Node] {
	return rapid.Custom(func(t *rapid.T) *revision.Node {
		return DrawNode(t, canonicaltest.Depth)
	})
}

// DrawNode draws a value that nests freely for depth levels.
func DrawNode(t *rapid.T, depth int) *revision.Node {
	return &revision.Node{
		Identity:          *DrawIdentity(t, depth-1),
		SchemaFingerprint: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "SchemaFingerprint"),
		Branch:            *DrawBranchContract(t, depth-1),
		Placement:         *DrawPlacement(t, depth-1),
		GateRelays: canonicaltest.List(t, "GateRelays", 0, 3, func() uint32 {
			return rapid.Uint32().Draw(t, "GateRelays")
		}),
		PlanIdentity: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "PlanIdentity"),
		Plan:         DrawPlan(t, depth-1),
		State: canonicaltest.Maybe(t, "State", depth > 0, func() *revision.StateMeaning {
			return DrawStateMeaning(t, depth-1)
		}),
	}
}

// ExecutionRevision draws values of any shape.
func ExecutionRevision() *rapid.Generator[*revision.ExecutionRevision] {
	return rapid.Custom(func(t *rapid.T) *revision.ExecutionRevision {
		return DrawExecutionRevision(t, canonicaltest.Depth)
	})
}

// DrawExecutionRevision draws a value that nests freely for depth levels.
func DrawExecutionRevision(t *rapid.T, depth int) *revision.ExecutionRevision {
	return &revision.ExecutionRevision{
		Domain:             canonicaltest.Text().Draw(t, "Domain"),
		SourceDigest:       rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "SourceDigest"),
		PredecessorDigest:  rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "PredecessorDigest"),
		HandoffFingerprint: rapid.SliceOfN(rapid.Byte(), 0, 8).Draw(t, "HandoffFingerprint"),
		ClusterRevision:    rapid.Uint64().Draw(t, "ClusterRevision"),
		Mode:               revision.BuildMode(rapid.Uint8Range(0, 1).Draw(t, "Mode")),
		StartVersion:       rapid.Uint64().Draw(t, "StartVersion"),
		Origin: canonicaltest.Maybe(t, "Origin", depth > 0, func() *revision.SourceOrigin {
			return DrawSourceOrigin(t, depth-1)
		}),
		Clock: canonicaltest.Maybe(t, "Clock", depth > 0, func() *revision.Clock {
			return DrawClock(t, depth-1)
		}),
		Schemas: canonicaltest.List(t, "Schemas", 0, max(0, min(3, depth)), func() revision.Schema {
			return *DrawSchema(t, depth-1)
		}),
		Branches: canonicaltest.List(t, "Branches", 0, max(0, min(3, depth)), func() revision.Branch {
			return *DrawBranch(t, depth-1)
		}),
		Relays: canonicaltest.List(t, "Relays", 0, max(0, min(3, depth)), func() revision.Relay {
			return *DrawRelay(t, depth-1)
		}),
		Codecs: canonicaltest.List(t, "Codecs", 0, max(0, min(3, depth)), func() revision.Codec {
			return *DrawCodec(t, depth-1)
		}),
		HashMaps: canonicaltest.List(t, "HashMaps", 0, max(0, min(3, depth)), func() revision.HashMap {
			return *DrawHashMap(t, depth-1)
		}),
		Clients: canonicaltest.List(t, "Clients", 0, max(0, min(3, depth)), func() revision.Client {
			return *DrawClient(t, depth-1)
		}),
		Endpoints: canonicaltest.List(t, "Endpoints", 0, max(0, min(3, depth)), func() revision.Endpoint {
			return *DrawEndpoint(t, depth-1)
		}),
		Certificates: canonicaltest.List(t, "Certificates", 0, max(0, min(3, depth)), func() revision.Certificate {
			return *DrawCertificate(t, depth-1)
		}),
		Nodes: canonicaltest.List(t, "Nodes", 0, max(0, min(3, depth)), func() revision.Node {
			return *DrawNode(t, depth-1)
		}),
		Resumes: rapid.Uint64().Draw(t, "Resumes"),
	}
}

// Change draws values of any shape.
func Change() *rapid.Generator[revision.Change] {
	return rapid.Custom(func(t *rapid.T) revision.Change {
		return DrawChange(t, canonicaltest.Depth)
	})
}

// DrawChange draws a value that nests freely for depth levels.
func DrawChange(t *rapid.T, depth int) revision.Change {
	variants := 7
	switch rapid.IntRange(0, variants-1).Draw(t, "Change") {
	case 0:
		return DrawUnchanged(t, depth-1)
	case 1:
		return DrawInstall(t, depth-1)
	case 2:
		return DrawDynamic(t, depth-1)
	case 3:
		return DrawEntitySwap(t, depth-1)
	case 4:
		return DrawLifecycle(t, depth-1)
	case 5:
		return DrawRebuild(t, depth-1)
	default:
		return DrawTeardown(t, depth-1)
	}
}

// Step draws values of any shape.
func Step() *rapid.Generator[revision.Step] {
	return rapid.Custom(func(t *rapid.T) revision.Step {
		return DrawStep(t, canonicaltest.Depth)
	})
}

// DrawStep draws a value that nests freely for depth levels.
func DrawStep(t *rapid.T, depth int) revision.Step {
	variants := 15
	if depth <= 0 {
		variants = 14
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "Step") {
	case 0:
		return DrawLoad(t, depth-1)
	case 1:
		return DrawConstantInteger(t, depth-1)
	case 2:
		return DrawConstantFloat(t, depth-1)
	case 3:
		return DrawConstantString(t, depth-1)
	case 4:
		return DrawConstantBool(t, depth-1)
	case 5:
		return DrawConstantNull(t, depth-1)
	case 6:
		return DrawUnaryStep(t, depth-1)
	case 7:
		return DrawBinaryStep(t, depth-1)
	case 8:
		return DrawCastStep(t, depth-1)
	case 9:
		return DrawCallStep(t, depth-1)
	case 10:
		return DrawLookupStep(t, depth-1)
	case 11:
		return DrawArrayStep(t, depth-1)
	case 12:
		return DrawChooseStep(t, depth-1)
	case 13:
		return DrawDocumentStep(t, depth-1)
	default:
		return DrawScriptStep(t, depth-1)
	}
}

// ConstructionOperation draws values of any shape.
func ConstructionOperation() *rapid.Generator[revision.ConstructionOperation] {
	return rapid.Custom(func(t *rapid.T) revision.ConstructionOperation {
		return DrawConstructionOperation(t, canonicaltest.Depth)
	})
}

// DrawConstructionOperation draws a value that nests freely for depth levels.
func DrawConstructionOperation(t *rapid.T, depth int) revision.ConstructionOperation {
	variants := 2
	if depth <= 0 {
		variants = 1
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "ConstructionOperation") {
	case 0:
		return DrawInheritColumn(t, depth-1)
	default:
		return DrawAssignColumn(t, depth-1)
	}
}

// CodecWire draws values of any shape.
func CodecWire() *rapid.Generator[revision.CodecWire] {
	return rapid.Custom(func(t *rapid.T) revision.CodecWire {
		return DrawCodecWire(t, canonicaltest.Depth)
	})
}

// DrawCodecWire draws a value that nests freely for depth levels.
func DrawCodecWire(t *rapid.T, depth int) revision.CodecWire {
	variants := 7
	if depth <= 0 {
		variants = 6
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "CodecWire") {
	case 0:
		return DrawFieldWire(t, depth-1)
	case 1:
		return DrawAvroWire(t, depth-1)
	case 2:
		return DrawDocumentWire(t, depth-1)
	case 3:
		return DrawSyslogWire(t, depth-1)
	case 4:
		return DrawTextWire(t, depth-1)
	case 5:
		return DrawParquetWire(t, depth-1)
	default:
		return DrawProtobufWire(t, depth-1)
	}
}

// Source draws values of any shape.
func Source() *rapid.Generator[revision.Source] {
	return rapid.Custom(func(t *rapid.T) revision.Source {
		return DrawSource(t, canonicaltest.Depth)
	})
}

// DrawSource draws a value that nests freely for depth levels.
func DrawSource(t *rapid.T, depth int) revision.Source {
	variants := 18
	if depth <= 0 {
		variants = 17
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "Source") {
	case 0:
		return DrawEndpointSource(t, depth-1)
	case 1:
		return DrawNatsSource(t, depth-1)
	case 2:
		return DrawKafkaSource(t, depth-1)
	case 3:
		return DrawMQTTSource(t, depth-1)
	case 4:
		return DrawRedisSource(t, depth-1)
	case 5:
		return DrawHTTPSource(t, depth-1)
	case 6:
		return DrawWebsocketsSource(t, depth-1)
	case 7:
		return DrawPrometheusSource(t, depth-1)
	case 8:
		return DrawRabbitMQSource(t, depth-1)
	case 9:
		return DrawSyslogSource(t, depth-1)
	case 10:
		return DrawZeroMQSource(t, depth-1)
	case 11:
		return DrawJetStreamSource(t, depth-1)
	case 12:
		return DrawRedisStreamSource(t, depth-1)
	case 13:
		return DrawSQSSource(t, depth-1)
	case 14:
		return DrawPulsarSource(t, depth-1)
	case 15:
		return DrawPostgresSource(t, depth-1)
	case 16:
		return DrawFileSource(t, depth-1)
	default:
		return DrawClientSource(t, depth-1)
	}
}

// ProcessorOperation draws values of any shape.
func ProcessorOperation() *rapid.Generator[revision.ProcessorOperation] {
	return rapid.Custom(func(t *rapid.T) revision.ProcessorOperation {
		return DrawProcessorOperation(t, canonicaltest.Depth)
	})
}

// DrawProcessorOperation draws a value that nests freely for depth levels.
func DrawProcessorOperation(t *rapid.T, depth int) revision.ProcessorOperation {
	variants := 11
	if depth <= 0 {
		variants = 3
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "ProcessorOperation") {
	case 0:
		return DrawJunction(t, depth-1)
	case 1:
		return DrawReingest(t, depth-1)
	case 2:
		return DrawGenerator(t, depth-1)
	case 3:
		return DrawDeduplicator(t, depth-1)
	case 4:
		return DrawWindowProcessor(t, depth-1)
	case 5:
		return DrawReorderer(t, depth-1)
	case 6:
		return DrawGuest(t, depth-1)
	case 7:
		return DrawInference(t, depth-1)
	case 8:
		return DrawJoin(t, depth-1)
	case 9:
		return DrawLookup(t, depth-1)
	default:
		return DrawCorrelator(t, depth-1)
	}
}

// LookupTarget draws values of any shape.
func LookupTarget() *rapid.Generator[revision.LookupTarget] {
	return rapid.Custom(func(t *rapid.T) revision.LookupTarget {
		return DrawLookupTarget(t, canonicaltest.Depth)
	})
}

// DrawLookupTarget draws a value that nests freely for depth levels.
func DrawLookupTarget(t *rapid.T, depth int) revision.LookupTarget {
	variants := 3
	switch rapid.IntRange(0, variants-1).Draw(t, "LookupTarget") {
	case 0:
		return DrawPostgresLookup(t, depth-1)
	case 1:
		return DrawRedisLookup(t, depth-1)
	default:
		return DrawHTTPLookup(t, depth-1)
	}
}

// Sink draws values of any shape.
func Sink() *rapid.Generator[revision.Sink] {
	return rapid.Custom(func(t *rapid.T) revision.Sink {
		return DrawSink(t, canonicaltest.Depth)
	})
}

// DrawSink draws a value that nests freely for depth levels.
func DrawSink(t *rapid.T, depth int) revision.Sink {
	variants := 20
	if depth <= 0 {
		variants = 16
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "Sink") {
	case 0:
		return DrawKafkaSink(t, depth-1)
	case 1:
		return DrawNatsSink(t, depth-1)
	case 2:
		return DrawPostgresSink(t, depth-1)
	case 3:
		return DrawMySQLSink(t, depth-1)
	case 4:
		return DrawMQTTSink(t, depth-1)
	case 5:
		return DrawRedisSink(t, depth-1)
	case 6:
		return DrawHTTPSink(t, depth-1)
	case 7:
		return DrawRabbitMQSink(t, depth-1)
	case 8:
		return DrawSentrySink(t, depth-1)
	case 9:
		return DrawSyslogSink(t, depth-1)
	case 10:
		return DrawMongoDBSink(t, depth-1)
	case 11:
		return DrawClickhouseSink(t, depth-1)
	case 12:
		return DrawZeroMQSink(t, depth-1)
	case 13:
		return DrawRedisStreamSink(t, depth-1)
	case 14:
		return DrawSQSSink(t, depth-1)
	case 15:
		return DrawPulsarSink(t, depth-1)
	case 16:
		return DrawClientSink(t, depth-1)
	case 17:
		return DrawIcebergSink(t, depth-1)
	case 18:
		return DrawParquetSink(t, depth-1)
	default:
		return DrawLinesSink(t, depth-1)
	}
}

// Plan draws values of any shape.
func Plan() *rapid.Generator[revision.Plan] {
	return rapid.Custom(func(t *rapid.T) revision.Plan {
		return DrawPlan(t, canonicaltest.Depth)
	})
}

// DrawPlan draws a value that nests freely for depth levels.
func DrawPlan(t *rapid.T, depth int) revision.Plan {
	variants := 4
	if depth <= 0 {
		variants = 1
	}
	switch rapid.IntRange(0, variants-1).Draw(t, "Plan") {
	case 0:
		return DrawRelayNode(t, depth-1)
	case 1:
		return DrawProcessor(t, depth-1)
	case 2:
		return DrawIngestor(t, depth-1)
	default:
		return DrawEmitter(t, depth-1)
	}
}
