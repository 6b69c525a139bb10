// Code generated from spec/ by go generate. DO NOT EDIT.

package revision

import (
	"nervix/generated/canonical"
	"nervix/generated/datatype"
)

// UnchangedToWire fills the wire form of the record.
func UnchangedToWire(e *canonical.Encoder, v *Unchanged) {}

// UnchangedFromWire reads the wire form of the record.
func UnchangedFromWire(d *canonical.Decoder, v *Unchanged) {}

// InstallToWire fills the wire form of the record.
func InstallToWire(e *canonical.Encoder, v *Install) {}

// InstallFromWire reads the wire form of the record.
func InstallFromWire(d *canonical.Decoder, v *Install) {}

// DynamicNodeToWire fills the wire form of the record.
func DynamicNodeToWire(e *canonical.Encoder, v *DynamicNode) {
	if e.Enter("node", 0, canonical.SizeOf(1, 1)) {
		IdentityToWire(e, &v.Node)
		e.Leave()
	}
}

// DynamicNodeFromWire reads the wire form of the record.
func DynamicNodeFromWire(d *canonical.Decoder, v *DynamicNode) {
	if d.Enter("node", 0) {
		IdentityFromWire(d, &v.Node)
		d.Leave()
	}
}

// DynamicToWire fills the wire form of the record.
func DynamicToWire(e *canonical.Encoder, v *Dynamic) {
	if e.List("nodes", 0, len(v.Nodes), canonical.SizeOf(0, 1)) {
		for i := 0; e.Element(i); i++ {
			DynamicNodeToWire(e, &v.Nodes[i])
		}
	}
}

// DynamicFromWire reads the wire form of the record.
func DynamicFromWire(d *canonical.Decoder, v *Dynamic) {
	if n := d.List("nodes", 0); n > 0 {
		v.Nodes = make([]DynamicNode, n)
		for i := 0; d.Element(i); i++ {
			DynamicNodeFromWire(d, &v.Nodes[i])
		}
	}
}

// EntitySwapToWire fills the wire form of the record.
func EntitySwapToWire(e *canonical.Encoder, v *EntitySwap) {
	if e.List("added", 0, len(v.Added), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			IdentityToWire(e, &v.Added[i])
		}
	}
	if e.List("changed", 1, len(v.Changed), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			IdentityToWire(e, &v.Changed[i])
		}
	}
	if e.List("removed", 2, len(v.Removed), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			IdentityToWire(e, &v.Removed[i])
		}
	}
	if e.List("dynamic", 3, len(v.Dynamic), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			IdentityToWire(e, &v.Dynamic[i])
		}
	}
	e.TextList("gate_relays", 4, v.GateRelays)
	if e.List("purges", 5, len(v.Purges), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			IdentityToWire(e, &v.Purges[i])
		}
	}
}

// EntitySwapFromWire reads the wire form of the record.
func EntitySwapFromWire(d *canonical.Decoder, v *EntitySwap) {
	if n := d.List("added", 0); n > 0 {
		v.Added = make([]Identity, n)
		for i := 0; d.Element(i); i++ {
			IdentityFromWire(d, &v.Added[i])
		}
	}
	if n := d.List("changed", 1); n > 0 {
		v.Changed = make([]Identity, n)
		for i := 0; d.Element(i); i++ {
			IdentityFromWire(d, &v.Changed[i])
		}
	}
	if n := d.List("removed", 2); n > 0 {
		v.Removed = make([]Identity, n)
		for i := 0; d.Element(i); i++ {
			IdentityFromWire(d, &v.Removed[i])
		}
	}
	if n := d.List("dynamic", 3); n > 0 {
		v.Dynamic = make([]Identity, n)
		for i := 0; d.Element(i); i++ {
			IdentityFromWire(d, &v.Dynamic[i])
		}
	}
	v.GateRelays = d.TextList("gate_relays", 4)
	if n := d.List("purges", 5); n > 0 {
		v.Purges = make([]Identity, n)
		for i := 0; d.Element(i); i++ {
			IdentityFromWire(d, &v.Purges[i])
		}
	}
}

// LifecycleToWire fills the wire form of the record.
func LifecycleToWire(e *canonical.Encoder, v *Lifecycle) {
	e.Enum("mode", 0, uint8(v.Mode), 2)
}

// LifecycleFromWire reads the wire form of the record.
func LifecycleFromWire(d *canonical.Decoder, v *Lifecycle) {
	v.Mode = BuildMode(d.Enum("mode", 0, 2))
}

// RebuildToWire fills the wire form of the record.
func RebuildToWire(e *canonical.Encoder, v *Rebuild) {
	e.Bool(0, v.Recovery)
}

// RebuildFromWire reads the wire form of the record.
func RebuildFromWire(d *canonical.Decoder, v *Rebuild) {
	v.Recovery = d.Bool(0)
}

// TeardownToWire fills the wire form of the record.
func TeardownToWire(e *canonical.Encoder, v *Teardown) {}

// TeardownFromWire reads the wire form of the record.
func TeardownFromWire(d *canonical.Decoder, v *Teardown) {}

// ExecutionDeltaToWire fills the wire form of the record.
func ExecutionDeltaToWire(e *canonical.Encoder, v *ExecutionDelta) {
	e.Text("domain", 0, v.Domain)
	e.Uint64(0, v.ClusterRevision)
	e.Bytes("predecessor_digest", 1, v.PredecessorDigest)
	e.Bytes("desired_digest", 2, v.DesiredDigest)
	if e.Enter("change", 3, canonical.UnionSize()) {
		ChangeToWire(e, v.Change)
		e.Leave()
	}
	if e.List("handed_over", 4, len(v.HandedOver), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			IdentityToWire(e, &v.HandedOver[i])
		}
	}
}

// ExecutionDeltaFromWire reads the wire form of the record.
func ExecutionDeltaFromWire(d *canonical.Decoder, v *ExecutionDelta) {
	v.Domain = d.Text("domain", 0)
	v.ClusterRevision = d.Uint64(0)
	v.PredecessorDigest = d.Bytes("predecessor_digest", 1)
	v.DesiredDigest = d.Bytes("desired_digest", 2)
	if d.Enter("change", 3) {
		v.Change = ChangeFromWire(d)
		d.Leave()
	}
	if n := d.List("handed_over", 4); n > 0 {
		v.HandedOver = make([]Identity, n)
		for i := 0; d.Element(i); i++ {
			IdentityFromWire(d, &v.HandedOver[i])
		}
	}
}

// LoadToWire fills the wire form of the record.
func LoadToWire(e *canonical.Encoder, v *Load) {
	e.Enum("source", 0, uint8(v.Source), 11)
	e.Uint32(4, v.Column)
}

// LoadFromWire reads the wire form of the record.
func LoadFromWire(d *canonical.Decoder, v *Load) {
	v.Source = ColumnSource(d.Enum("source", 0, 11))
	v.Column = d.Uint32(4)
}

// ConstantIntegerToWire fills the wire form of the record.
func ConstantIntegerToWire(e *canonical.Encoder, v *ConstantInteger) {
	e.Uint64(0, v.Bits)
}

// ConstantIntegerFromWire reads the wire form of the record.
func ConstantIntegerFromWire(d *canonical.Decoder, v *ConstantInteger) {
	v.Bits = d.Uint64(0)
}

// ConstantFloatToWire fills the wire form of the record.
func ConstantFloatToWire(e *canonical.Encoder, v *ConstantFloat) {
	e.Float64(0, v.Value)
}

// ConstantFloatFromWire reads the wire form of the record.
func ConstantFloatFromWire(d *canonical.Decoder, v *ConstantFloat) {
	v.Value = d.Float64(0)
}

// ConstantStringToWire fills the wire form of the record.
func ConstantStringToWire(e *canonical.Encoder, v *ConstantString) {
	e.Text("value", 0, v.Value)
}

// ConstantStringFromWire reads the wire form of the record.
func ConstantStringFromWire(d *canonical.Decoder, v *ConstantString) {
	v.Value = d.Text("value", 0)
}

// ConstantBoolToWire fills the wire form of the record.
func ConstantBoolToWire(e *canonical.Encoder, v *ConstantBool) {
	e.Bool(0, v.Value)
}

// ConstantBoolFromWire reads the wire form of the record.
func ConstantBoolFromWire(d *canonical.Decoder, v *ConstantBool) {
	v.Value = d.Bool(0)
}

// ConstantNullToWire fills the wire form of the record.
func ConstantNullToWire(e *canonical.Encoder, v *ConstantNull) {}

// ConstantNullFromWire reads the wire form of the record.
func ConstantNullFromWire(d *canonical.Decoder, v *ConstantNull) {}

// UnaryStepToWire fills the wire form of the record.
func UnaryStepToWire(e *canonical.Encoder, v *UnaryStep) {
	e.Enum("operation", 0, uint8(v.Operation), 2)
	e.Uint32(4, v.Operand)
}

// UnaryStepFromWire reads the wire form of the record.
func UnaryStepFromWire(d *canonical.Decoder, v *UnaryStep) {
	v.Operation = UnaryOperation(d.Enum("operation", 0, 2))
	v.Operand = d.Uint32(4)
}

// BinaryStepToWire fills the wire form of the record.
func BinaryStepToWire(e *canonical.Encoder, v *BinaryStep) {
	e.Enum("operation", 0, uint8(v.Operation), 13)
	e.Uint32(4, v.Left)
	e.Uint32(8, v.Right)
}

// BinaryStepFromWire reads the wire form of the record.
func BinaryStepFromWire(d *canonical.Decoder, v *BinaryStep) {
	v.Operation = BinaryOperation(d.Enum("operation", 0, 13))
	v.Left = d.Uint32(4)
	v.Right = d.Uint32(8)
}

// CastStepToWire fills the wire form of the record.
func CastStepToWire(e *canonical.Encoder, v *CastStep) {
	e.Uint32(0, v.Operand)
	e.Bool(32, v.Try)
}

// CastStepFromWire reads the wire form of the record.
func CastStepFromWire(d *canonical.Decoder, v *CastStep) {
	v.Operand = d.Uint32(0)
	v.Try = d.Bool(32)
}

// CallStepToWire fills the wire form of the record.
func CallStepToWire(e *canonical.Encoder, v *CallStep) {
	e.Uint32(0, v.Function)
	e.Uint32List("arguments", 0, v.Arguments)
}

// CallStepFromWire reads the wire form of the record.
func CallStepFromWire(d *canonical.Decoder, v *CallStep) {
	v.Function = d.Uint32(0)
	v.Arguments = d.Uint32List("arguments", 0)
}

// LookupStepToWire fills the wire form of the record.
func LookupStepToWire(e *canonical.Encoder, v *LookupStep) {
	e.Uint32(0, v.HashMap)
	e.Uint32(4, v.Key)
	e.Uint32(8, v.Field)
}

// LookupStepFromWire reads the wire form of the record.
func LookupStepFromWire(d *canonical.Decoder, v *LookupStep) {
	v.HashMap = d.Uint32(0)
	v.Key = d.Uint32(4)
	v.Field = d.Uint32(8)
}

// DocumentStepToWire fills the wire form of the record.
func DocumentStepToWire(e *canonical.Encoder, v *DocumentStep) {
	e.Uint32(0, v.Function)
	e.Uint32List("arguments", 0, v.Arguments)
	e.Uint32List("documents", 1, v.Documents)
	e.Bool(32, v.Gives)
}

// DocumentStepFromWire reads the wire form of the record.
func DocumentStepFromWire(d *canonical.Decoder, v *DocumentStep) {
	v.Function = d.Uint32(0)
	v.Arguments = d.Uint32List("arguments", 0)
	v.Documents = d.Uint32List("documents", 1)
	v.Gives = d.Bool(32)
}

// ArrayStepToWire fills the wire form of the record.
func ArrayStepToWire(e *canonical.Encoder, v *ArrayStep) {
	e.Uint32List("items", 0, v.Items)
}

// ArrayStepFromWire reads the wire form of the record.
func ArrayStepFromWire(d *canonical.Decoder, v *ArrayStep) {
	v.Items = d.Uint32List("items", 0)
}

// ChooseArmToWire fills the wire form of the record.
func ChooseArmToWire(e *canonical.Encoder, v *ChooseArm) {
	if e.Enter("condition", 0, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Condition)
		e.Leave()
	}
	if e.Enter("result", 1, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Result)
		e.Leave()
	}
}

// ChooseArmFromWire reads the wire form of the record.
func ChooseArmFromWire(d *canonical.Decoder, v *ChooseArm) {
	if d.Enter("condition", 0) {
		BlockFromWire(d, &v.Condition)
		d.Leave()
	}
	if d.Enter("result", 1) {
		BlockFromWire(d, &v.Result)
		d.Leave()
	}
}

// ChooseStepToWire fills the wire form of the record.
func ChooseStepToWire(e *canonical.Encoder, v *ChooseStep) {
	if e.List("arms", 0, len(v.Arms), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			ChooseArmToWire(e, &v.Arms[i])
		}
	}
	if v.Otherwise != nil && e.Enter("otherwise", 1, canonical.SizeOf(1, 1)) {
		BlockToWire(e, v.Otherwise)
		e.Leave()
	}
}

// ChooseStepFromWire reads the wire form of the record.
func ChooseStepFromWire(d *canonical.Decoder, v *ChooseStep) {
	if n := d.List("arms", 0); n > 0 {
		v.Arms = make([]ChooseArm, n)
		for i := 0; d.Element(i); i++ {
			ChooseArmFromWire(d, &v.Arms[i])
		}
	}
	if d.Has(1) && d.Enter("otherwise", 1) {
		v.Otherwise = new(Block)
		BlockFromWire(d, v.Otherwise)
		d.Leave()
	}
}

// ScriptNodeToWire fills the wire form of the record.
func ScriptNodeToWire(e *canonical.Encoder, v *ScriptNode) {
	e.Enum("operation", 0, uint8(v.Operation), 19)
	e.Enum("kind", 2, uint8(v.Kind), 16)
	e.Uint32(4, v.Line)
	e.Uint64(8, v.Bits)
	e.Text("text", 0, v.Text)
	e.Uint32List("operands", 1, v.Operands)
}

// ScriptNodeFromWire reads the wire form of the record.
func ScriptNodeFromWire(d *canonical.Decoder, v *ScriptNode) {
	v.Operation = ScriptOperation(d.Enum("operation", 0, 19))
	v.Kind = datatype.Kind(d.Enum("kind", 2, 16))
	v.Line = d.Uint32(4)
	v.Bits = d.Uint64(8)
	v.Text = d.Text("text", 0)
	v.Operands = d.Uint32List("operands", 1)
}

// ScriptFunctionToWire fills the wire form of the record.
func ScriptFunctionToWire(e *canonical.Encoder, v *ScriptFunction) {
	e.Uint32(0, v.Slots)
	e.Uint32(4, v.Body)
}

// ScriptFunctionFromWire reads the wire form of the record.
func ScriptFunctionFromWire(d *canonical.Decoder, v *ScriptFunction) {
	v.Slots = d.Uint32(0)
	v.Body = d.Uint32(4)
}

// ScriptParameterToWire fills the wire form of the record.
func ScriptParameterToWire(e *canonical.Encoder, v *ScriptParameter) {
	e.Bool(0, v.Optional)
}

// ScriptParameterFromWire reads the wire form of the record.
func ScriptParameterFromWire(d *canonical.Decoder, v *ScriptParameter) {
	v.Optional = d.Bool(0)
}

// ScriptToWire fills the wire form of the record.
func ScriptToWire(e *canonical.Encoder, v *Script) {
	e.Text("name", 0, v.Name)
	if e.List("nodes", 1, len(v.Nodes), canonical.SizeOf(2, 2)) {
		for i := 0; e.Element(i); i++ {
			ScriptNodeToWire(e, &v.Nodes[i])
		}
	}
	if e.List("functions", 2, len(v.Functions), canonical.SizeOf(1, 0)) {
		for i := 0; e.Element(i); i++ {
			ScriptFunctionToWire(e, &v.Functions[i])
		}
	}
	e.Uint32(0, v.Entry)
	e.Bool(32, v.ByRow)
	if e.List("parameters", 3, len(v.Parameters), canonical.SizeOf(1, 0)) {
		for i := 0; e.Element(i); i++ {
			ScriptParameterToWire(e, &v.Parameters[i])
		}
	}
	e.Bool(33, v.ReturnsOptional)
}

// ScriptFromWire reads the wire form of the record.
func ScriptFromWire(d *canonical.Decoder, v *Script) {
	v.Name = d.Text("name", 0)
	if n := d.List("nodes", 1); n > 0 {
		v.Nodes = make([]ScriptNode, n)
		for i := 0; d.Element(i); i++ {
			ScriptNodeFromWire(d, &v.Nodes[i])
		}
	}
	if n := d.List("functions", 2); n > 0 {
		v.Functions = make([]ScriptFunction, n)
		for i := 0; d.Element(i); i++ {
			ScriptFunctionFromWire(d, &v.Functions[i])
		}
	}
	v.Entry = d.Uint32(0)
	v.ByRow = d.Bool(32)
	if n := d.List("parameters", 3); n > 0 {
		v.Parameters = make([]ScriptParameter, n)
		for i := 0; d.Element(i); i++ {
			ScriptParameterFromWire(d, &v.Parameters[i])
		}
	}
	v.ReturnsOptional = d.Bool(33)
}

// ScriptStepToWire fills the wire form of the record.
func ScriptStepToWire(e *canonical.Encoder, v *ScriptStep) {
	if e.Enter("script", 0, canonical.SizeOf(1, 4)) {
		ScriptToWire(e, &v.Script)
		e.Leave()
	}
	e.Uint32List("arguments", 1, v.Arguments)
	e.Bool(0, v.Sensitive)
}

// ScriptStepFromWire reads the wire form of the record.
func ScriptStepFromWire(d *canonical.Decoder, v *ScriptStep) {
	if d.Enter("script", 0) {
		ScriptFromWire(d, &v.Script)
		d.Leave()
	}
	v.Arguments = d.Uint32List("arguments", 1)
	v.Sensitive = d.Bool(0)
}

// InstructionToWire fills the wire form of the record.
func InstructionToWire(e *canonical.Encoder, v *Instruction) {
	e.Uint32(0, v.Register)
	if e.Enter("type", 0, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Bool(32, v.Nullable)
	if e.Enter("step", 1, canonical.UnionSize()) {
		StepToWire(e, v.Step)
		e.Leave()
	}
	e.Text("function", 2, v.Function)
}

// InstructionFromWire reads the wire form of the record.
func InstructionFromWire(d *canonical.Decoder, v *Instruction) {
	v.Register = d.Uint32(0)
	if d.Enter("type", 0) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.Nullable = d.Bool(32)
	if d.Enter("step", 1) {
		v.Step = StepFromWire(d)
		d.Leave()
	}
	v.Function = d.Text("function", 2)
}

// BlockToWire fills the wire form of the record.
func BlockToWire(e *canonical.Encoder, v *Block) {
	if e.List("instructions", 0, len(v.Instructions), canonical.Longest(v.Instructions, (*Instruction).WireSize)) {
		for i := 0; e.Element(i); i++ {
			InstructionToWire(e, &v.Instructions[i])
		}
	}
	e.Uint32(0, v.Result)
}

// BlockFromWire reads the wire form of the record.
func BlockFromWire(d *canonical.Decoder, v *Block) {
	if n := d.List("instructions", 0); n > 0 {
		v.Instructions = make([]Instruction, n)
		for i := 0; d.Element(i); i++ {
			InstructionFromWire(d, &v.Instructions[i])
		}
	}
	v.Result = d.Uint32(0)
}

// PredicateToWire fills the wire form of the record.
func PredicateToWire(e *canonical.Encoder, v *Predicate) {
	if e.Enter("block", 0, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Block)
		e.Leave()
	}
	e.TextList("fields", 1, v.Fields)
	e.Text("text", 2, v.Text)
}

// PredicateFromWire reads the wire form of the record.
func PredicateFromWire(d *canonical.Decoder, v *Predicate) {
	if d.Enter("block", 0) {
		BlockFromWire(d, &v.Block)
		d.Leave()
	}
	v.Fields = d.TextList("fields", 1)
	v.Text = d.Text("text", 2)
}

// InheritColumnToWire fills the wire form of the record.
func InheritColumnToWire(e *canonical.Encoder, v *InheritColumn) {
	e.Uint32(0, v.Input)
	e.Uint32(4, v.Output)
}

// InheritColumnFromWire reads the wire form of the record.
func InheritColumnFromWire(d *canonical.Decoder, v *InheritColumn) {
	v.Input = d.Uint32(0)
	v.Output = d.Uint32(4)
}

// AssignColumnToWire fills the wire form of the record.
func AssignColumnToWire(e *canonical.Encoder, v *AssignColumn) {
	e.Uint32(0, v.Output)
	if e.Enter("value", 0, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Value)
		e.Leave()
	}
	e.TextList("fields", 1, v.Fields)
	e.Text("text", 2, v.Text)
}

// AssignColumnFromWire reads the wire form of the record.
func AssignColumnFromWire(d *canonical.Decoder, v *AssignColumn) {
	v.Output = d.Uint32(0)
	if d.Enter("value", 0) {
		BlockFromWire(d, &v.Value)
		d.Leave()
	}
	v.Fields = d.TextList("fields", 1)
	v.Text = d.Text("text", 2)
}

// ConstructionToWire fills the wire form of the record.
func ConstructionToWire(e *canonical.Encoder, v *Construction) {
	e.Uint32(0, v.Registers)
	if e.List("operations", 0, len(v.Operations), canonical.UnionSize()) {
		for i := 0; e.Element(i); i++ {
			ConstructionOperationToWire(e, v.Operations[i])
		}
	}
	if v.Where != nil && e.Enter("where", 1, v.Where.WireSize()) {
		PredicateToWire(e, v.Where)
		e.Leave()
	}
	if e.List("headers", 2, len(v.Headers), canonical.Longest(v.Headers, (*HeaderWrite).WireSize)) {
		for i := 0; e.Element(i); i++ {
			HeaderWriteToWire(e, &v.Headers[i])
		}
	}
	if e.List("attributes", 3, len(v.Attributes), canonical.Longest(v.Attributes, (*AttributeWrite).WireSize)) {
		for i := 0; e.Element(i); i++ {
			AttributeWriteToWire(e, &v.Attributes[i])
		}
	}
}

// ConstructionFromWire reads the wire form of the record.
func ConstructionFromWire(d *canonical.Decoder, v *Construction) {
	v.Registers = d.Uint32(0)
	if n := d.List("operations", 0); n > 0 {
		v.Operations = make([]ConstructionOperation, n)
		for i := 0; d.Element(i); i++ {
			v.Operations[i] = ConstructionOperationFromWire(d)
		}
	}
	if d.Has(1) && d.Enter("where", 1) {
		v.Where = new(Predicate)
		PredicateFromWire(d, v.Where)
		d.Leave()
	}
	if n := d.List("headers", 2); n > 0 {
		v.Headers = make([]HeaderWrite, n)
		for i := 0; d.Element(i); i++ {
			HeaderWriteFromWire(d, &v.Headers[i])
		}
	}
	if n := d.List("attributes", 3); n > 0 {
		v.Attributes = make([]AttributeWrite, n)
		for i := 0; d.Element(i); i++ {
			AttributeWriteFromWire(d, &v.Attributes[i])
		}
	}
}

// AttributeWriteToWire fills the wire form of the record.
func AttributeWriteToWire(e *canonical.Encoder, v *AttributeWrite) {
	e.Enum("attribute", 0, uint8(v.Attribute), 9)
	e.Uint32(4, v.Position)
	if e.Enter("value", 0, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Value)
		e.Leave()
	}
	e.TextList("fields", 1, v.Fields)
	e.Text("text", 2, v.Text)
}

// AttributeWriteFromWire reads the wire form of the record.
func AttributeWriteFromWire(d *canonical.Decoder, v *AttributeWrite) {
	v.Attribute = RecordAttribute(d.Enum("attribute", 0, 9))
	v.Position = d.Uint32(4)
	if d.Enter("value", 0) {
		BlockFromWire(d, &v.Value)
		d.Leave()
	}
	v.Fields = d.TextList("fields", 1)
	v.Text = d.Text("text", 2)
}

// HeaderWriteToWire fills the wire form of the record.
func HeaderWriteToWire(e *canonical.Encoder, v *HeaderWrite) {
	if e.Enter("name", 0, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Name)
		e.Leave()
	}
	if e.Enter("value", 1, canonical.SizeOf(1, 1)) {
		BlockToWire(e, &v.Value)
		e.Leave()
	}
	e.TextList("fields", 2, v.Fields)
	e.Text("text", 3, v.Text)
}

// HeaderWriteFromWire reads the wire form of the record.
func HeaderWriteFromWire(d *canonical.Decoder, v *HeaderWrite) {
	if d.Enter("name", 0) {
		BlockFromWire(d, &v.Name)
		d.Leave()
	}
	if d.Enter("value", 1) {
		BlockFromWire(d, &v.Value)
		d.Leave()
	}
	v.Fields = d.TextList("fields", 2)
	v.Text = d.Text("text", 3)
}

// FilterToWire fills the wire form of the record.
func FilterToWire(e *canonical.Encoder, v *Filter) {
	e.Uint32(0, v.Registers)
	if e.Enter("predicate", 0, v.Predicate.WireSize()) {
		PredicateToWire(e, &v.Predicate)
		e.Leave()
	}
}

// FilterFromWire reads the wire form of the record.
func FilterFromWire(d *canonical.Decoder, v *Filter) {
	v.Registers = d.Uint32(0)
	if d.Enter("predicate", 0) {
		PredicateFromWire(d, &v.Predicate)
		d.Leave()
	}
}

// ValuesToWire fills the wire form of the record.
func ValuesToWire(e *canonical.Encoder, v *Values) {
	e.Uint32(0, v.Registers)
	if e.List("blocks", 0, len(v.Blocks), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			BlockToWire(e, &v.Blocks[i])
		}
	}
	e.TextList("fields", 1, v.Fields)
	e.TextList("texts", 2, v.Texts)
}

// ValuesFromWire reads the wire form of the record.
func ValuesFromWire(d *canonical.Decoder, v *Values) {
	v.Registers = d.Uint32(0)
	if n := d.List("blocks", 0); n > 0 {
		v.Blocks = make([]Block, n)
		for i := 0; d.Element(i); i++ {
			BlockFromWire(d, &v.Blocks[i])
		}
	}
	v.Fields = d.TextList("fields", 1)
	v.Texts = d.TextList("texts", 2)
}

// FieldToWire fills the wire form of the record.
func FieldToWire(e *canonical.Encoder, v *Field) {
	e.Text("name", 0, v.Name)
	if e.Enter("type", 1, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Bool(0, v.Nullable)
	e.Bool(1, v.Sensitive)
	e.Bool(2, v.Document)
}

// FieldFromWire reads the wire form of the record.
func FieldFromWire(d *canonical.Decoder, v *Field) {
	v.Name = d.Text("name", 0)
	if d.Enter("type", 1) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.Nullable = d.Bool(0)
	v.Sensitive = d.Bool(1)
	v.Document = d.Bool(2)
}

// SchemaToWire fills the wire form of the record.
func SchemaToWire(e *canonical.Encoder, v *Schema) {
	e.Text("name", 0, v.Name)
	if e.List("fields", 1, len(v.Fields), canonical.Longest(v.Fields, (*Field).WireSize)) {
		for i := 0; e.Element(i); i++ {
			FieldToWire(e, &v.Fields[i])
		}
	}
}

// SchemaFromWire reads the wire form of the record.
func SchemaFromWire(d *canonical.Decoder, v *Schema) {
	v.Name = d.Text("name", 0)
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]Field, n)
		for i := 0; d.Element(i); i++ {
			FieldFromWire(d, &v.Fields[i])
		}
	}
}

// ClockToWire fills the wire form of the record.
func ClockToWire(e *canonical.Encoder, v *Clock) {
	e.Int64(0, v.Period)
	e.Int64(8, v.Skew)
	e.Int64(16, v.Wall)
	e.Int64(24, v.Logical)
	e.Float64(32, v.Rate)
}

// ClockFromWire reads the wire form of the record.
func ClockFromWire(d *canonical.Decoder, v *Clock) {
	v.Period = d.Int64(0)
	v.Skew = d.Int64(8)
	v.Wall = d.Int64(16)
	v.Logical = d.Int64(24)
	v.Rate = d.Float64(32)
}

// SourceOriginToWire fills the wire form of the record.
func SourceOriginToWire(e *canonical.Encoder, v *SourceOrigin) {
	e.Uint64(0, v.Version)
	if v.At != nil {
		e.Bool(64, true)
		e.Int64(16, *v.At)
	}
}

// SourceOriginFromWire reads the wire form of the record.
func SourceOriginFromWire(d *canonical.Decoder, v *SourceOrigin) {
	v.Version = d.Uint64(0)
	if d.Bool(64) {
		v.At = new(d.Int64(16))
	}
}

// StateMeaningToWire fills the wire form of the record.
func StateMeaningToWire(e *canonical.Encoder, v *StateMeaning) {
	e.Text("text", 0, v.Text)
	e.Bytes("released", 1, v.Released)
	e.Uint32List("optional", 2, v.Optional)
}

// StateMeaningFromWire reads the wire form of the record.
func StateMeaningFromWire(d *canonical.Decoder, v *StateMeaning) {
	v.Text = d.Text("text", 0)
	v.Released = d.Bytes("released", 1)
	v.Optional = d.Uint32List("optional", 2)
}

// BranchToWire fills the wire form of the record.
func BranchToWire(e *canonical.Encoder, v *Branch) {
	e.Text("name", 0, v.Name)
	e.Uint32(0, v.Schema)
	e.Int64(8, v.TTL)
	e.Uint64(16, v.MaxInstances)
	if v.State != nil && e.Enter("state", 1, v.State.WireSize()) {
		StateMeaningToWire(e, v.State)
		e.Leave()
	}
	e.Uint32(4, v.Partitions)
}

// BranchFromWire reads the wire form of the record.
func BranchFromWire(d *canonical.Decoder, v *Branch) {
	v.Name = d.Text("name", 0)
	v.Schema = d.Uint32(0)
	v.TTL = d.Int64(8)
	v.MaxInstances = d.Uint64(16)
	if d.Has(1) && d.Enter("state", 1) {
		v.State = new(StateMeaning)
		StateMeaningFromWire(d, v.State)
		d.Leave()
	}
	v.Partitions = d.Uint32(4)
}

// WireFieldToWire fills the wire form of the record.
func WireFieldToWire(e *canonical.Encoder, v *WireField) {
	e.Text("name", 0, v.Name)
	e.Enum("type", 0, uint8(v.Type), 7)
	e.Bool(16, v.Optional)
	e.Bool(17, v.RFC3339)
	e.Bool(18, v.Nested)
	e.Bool(19, v.Rest)
}

// WireFieldFromWire reads the wire form of the record.
func WireFieldFromWire(d *canonical.Decoder, v *WireField) {
	v.Name = d.Text("name", 0)
	v.Type = WireType(d.Enum("type", 0, 7))
	v.Optional = d.Bool(16)
	v.RFC3339 = d.Bool(17)
	v.Nested = d.Bool(18)
	v.Rest = d.Bool(19)
}

// FieldWireToWire fills the wire form of the record.
func FieldWireToWire(e *canonical.Encoder, v *FieldWire) {
	e.Enum("format", 0, uint8(v.Format), 2)
	e.Bool(16, v.Strict)
	if e.List("fields", 0, len(v.Fields), canonical.Longest(v.Fields, (*WireField).WireSize)) {
		for i := 0; e.Element(i); i++ {
			WireFieldToWire(e, &v.Fields[i])
		}
	}
}

// FieldWireFromWire reads the wire form of the record.
func FieldWireFromWire(d *canonical.Decoder, v *FieldWire) {
	v.Format = FieldFormat(d.Enum("format", 0, 2))
	v.Strict = d.Bool(16)
	if n := d.List("fields", 0); n > 0 {
		v.Fields = make([]WireField, n)
		for i := 0; d.Element(i); i++ {
			WireFieldFromWire(d, &v.Fields[i])
		}
	}
}

// AvroFieldToWire fills the wire form of the record.
func AvroFieldToWire(e *canonical.Encoder, v *AvroField) {
	e.Uint32(0, v.Column)
	e.Text("name", 0, v.Name)
	e.Enum("type", 4, uint8(v.Type), 7)
	e.Bool(48, v.Optional)
	e.Bool(49, v.RFC3339)
}

// AvroFieldFromWire reads the wire form of the record.
func AvroFieldFromWire(d *canonical.Decoder, v *AvroField) {
	v.Column = d.Uint32(0)
	v.Name = d.Text("name", 0)
	v.Type = AvroType(d.Enum("type", 4, 7))
	v.Optional = d.Bool(48)
	v.RFC3339 = d.Bool(49)
}

// AvroWireToWire fills the wire form of the record.
func AvroWireToWire(e *canonical.Encoder, v *AvroWire) {
	e.Text("record", 0, v.Record)
	if e.List("fields", 1, len(v.Fields), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			AvroFieldToWire(e, &v.Fields[i])
		}
	}
}

// AvroWireFromWire reads the wire form of the record.
func AvroWireFromWire(d *canonical.Decoder, v *AvroWire) {
	v.Record = d.Text("record", 0)
	if n := d.List("fields", 1); n > 0 {
		v.Fields = make([]AvroField, n)
		for i := 0; d.Element(i); i++ {
			AvroFieldFromWire(d, &v.Fields[i])
		}
	}
}

// DocumentWireToWire fills the wire form of the record.
func DocumentWireToWire(e *canonical.Encoder, v *DocumentWire) {
	e.Enum("format", 0, uint8(v.Format), 5)
	if v.Ingestion != nil {
		e.Bool(16, true)
		e.Text("ingestion", 0, *v.Ingestion)
	}
	if v.Emitting != nil {
		e.Bool(17, true)
		e.Text("emitting", 1, *v.Emitting)
	}
	e.Uint64(8, v.MaxFuel)
}

// DocumentWireFromWire reads the wire form of the record.
func DocumentWireFromWire(d *canonical.Decoder, v *DocumentWire) {
	v.Format = DocumentFormat(d.Enum("format", 0, 5))
	if d.Bool(16) {
		v.Ingestion = new(d.Text("ingestion", 0))
	}
	if d.Bool(17) {
		v.Emitting = new(d.Text("emitting", 1))
	}
	v.MaxFuel = d.Uint64(8)
}

// ProtobufWireToWire fills the wire form of the record.
func ProtobufWireToWire(e *canonical.Encoder, v *ProtobufWire) {
	if e.Enter("content", 0, canonical.SizeOf(1, 1)) {
		ResourceVersionToWire(e, &v.Content)
		e.Leave()
	}
	e.TextList("files", 1, v.Files)
	e.TextList("includes", 2, v.Includes)
	e.Text("message", 3, v.Message)
	if v.Ingestion != nil {
		e.Bool(0, true)
		e.Text("ingestion", 4, *v.Ingestion)
	}
	if v.Emitting != nil {
		e.Bool(1, true)
		e.Text("emitting", 5, *v.Emitting)
	}
	e.Uint64(8, v.MaxFuel)
}

// ProtobufWireFromWire reads the wire form of the record.
func ProtobufWireFromWire(d *canonical.Decoder, v *ProtobufWire) {
	if d.Enter("content", 0) {
		ResourceVersionFromWire(d, &v.Content)
		d.Leave()
	}
	v.Files = d.TextList("files", 1)
	v.Includes = d.TextList("includes", 2)
	v.Message = d.Text("message", 3)
	if d.Bool(0) {
		v.Ingestion = new(d.Text("ingestion", 4))
	}
	if d.Bool(1) {
		v.Emitting = new(d.Text("emitting", 5))
	}
	v.MaxFuel = d.Uint64(8)
}

// SyslogWireToWire fills the wire form of the record.
func SyslogWireToWire(e *canonical.Encoder, v *SyslogWire) {}

// SyslogWireFromWire reads the wire form of the record.
func SyslogWireFromWire(d *canonical.Decoder, v *SyslogWire) {}

// TextWireToWire fills the wire form of the record.
func TextWireToWire(e *canonical.Encoder, v *TextWire) {
	e.Enum("format", 0, uint8(v.Format), 3)
	e.Uint8(2, v.Separator)
	e.Bool(24, v.Header)
}

// TextWireFromWire reads the wire form of the record.
func TextWireFromWire(d *canonical.Decoder, v *TextWire) {
	v.Format = TextFormat(d.Enum("format", 0, 3))
	v.Separator = d.Uint8(2)
	v.Header = d.Bool(24)
}

// ParquetWireToWire fills the wire form of the record.
func ParquetWireToWire(e *canonical.Encoder, v *ParquetWire) {}

// ParquetWireFromWire reads the wire form of the record.
func ParquetWireFromWire(d *canonical.Decoder, v *ParquetWire) {}

// CodecToWire fills the wire form of the record.
func CodecToWire(e *canonical.Encoder, v *Codec) {
	e.Text("name", 0, v.Name)
	e.Uint32(0, v.Schema)
	if e.Enter("wire", 1, canonical.UnionSize()) {
		CodecWireToWire(e, v.Wire)
		e.Leave()
	}
	if e.List("epochs", 2, len(v.Epochs), canonical.SizeOf(1, 0)) {
		for i := 0; e.Element(i); i++ {
			EpochColumnToWire(e, &v.Epochs[i])
		}
	}
	e.Uint32List("dates", 3, v.Dates)
	if e.List("decimals", 4, len(v.Decimals), canonical.SizeOf(1, 0)) {
		for i := 0; e.Element(i); i++ {
			DecimalColumnToWire(e, &v.Decimals[i])
		}
	}
}

// CodecFromWire reads the wire form of the record.
func CodecFromWire(d *canonical.Decoder, v *Codec) {
	v.Name = d.Text("name", 0)
	v.Schema = d.Uint32(0)
	if d.Enter("wire", 1) {
		v.Wire = CodecWireFromWire(d)
		d.Leave()
	}
	if n := d.List("epochs", 2); n > 0 {
		v.Epochs = make([]EpochColumn, n)
		for i := 0; d.Element(i); i++ {
			EpochColumnFromWire(d, &v.Epochs[i])
		}
	}
	v.Dates = d.Uint32List("dates", 3)
	if n := d.List("decimals", 4); n > 0 {
		v.Decimals = make([]DecimalColumn, n)
		for i := 0; d.Element(i); i++ {
			DecimalColumnFromWire(d, &v.Decimals[i])
		}
	}
}

// DecimalColumnToWire fills the wire form of the record.
func DecimalColumnToWire(e *canonical.Encoder, v *DecimalColumn) {
	e.Uint32(0, v.Column)
	e.Uint8(4, v.Places)
}

// DecimalColumnFromWire reads the wire form of the record.
func DecimalColumnFromWire(d *canonical.Decoder, v *DecimalColumn) {
	v.Column = d.Uint32(0)
	v.Places = d.Uint8(4)
}

// EpochColumnToWire fills the wire form of the record.
func EpochColumnToWire(e *canonical.Encoder, v *EpochColumn) {
	e.Uint32(0, v.Column)
	e.Bool(32, v.Milliseconds)
}

// EpochColumnFromWire reads the wire form of the record.
func EpochColumnFromWire(d *canonical.Decoder, v *EpochColumn) {
	v.Column = d.Uint32(0)
	v.Milliseconds = d.Bool(32)
}

// ResourceVersionToWire fills the wire form of the record.
func ResourceVersionToWire(e *canonical.Encoder, v *ResourceVersion) {
	e.Text("resource", 0, v.Resource)
	e.Uint64(0, v.Version)
}

// ResourceVersionFromWire reads the wire form of the record.
func ResourceVersionFromWire(d *canonical.Decoder, v *ResourceVersion) {
	v.Resource = d.Text("resource", 0)
	v.Version = d.Uint64(0)
}

// HashMapToWire fills the wire form of the record.
func HashMapToWire(e *canonical.Encoder, v *HashMap) {
	e.Text("name", 0, v.Name)
	e.Uint32(0, v.Codec)
	e.Uint32(4, v.Key)
	if e.Enter("content", 1, canonical.SizeOf(1, 1)) {
		ResourceVersionToWire(e, &v.Content)
		e.Leave()
	}
	e.Text("path", 2, v.Path)
}

// HashMapFromWire reads the wire form of the record.
func HashMapFromWire(d *canonical.Decoder, v *HashMap) {
	v.Name = d.Text("name", 0)
	v.Codec = d.Uint32(0)
	v.Key = d.Uint32(4)
	if d.Enter("content", 1) {
		ResourceVersionFromWire(d, &v.Content)
		d.Leave()
	}
	v.Path = d.Text("path", 2)
}

// SettingToWire fills the wire form of the record.
func SettingToWire(e *canonical.Encoder, v *Setting) {
	e.Text("key", 0, v.Key)
	e.Text("value", 1, v.Value)
}

// SettingFromWire reads the wire form of the record.
func SettingFromWire(d *canonical.Decoder, v *Setting) {
	v.Key = d.Text("key", 0)
	v.Value = d.Text("value", 1)
}

// ClientToWire fills the wire form of the record.
func ClientToWire(e *canonical.Encoder, v *Client) {
	e.Text("name", 0, v.Name)
	e.Text("system", 1, v.System)
	if v.Mount != nil && e.Enter("mount", 2, canonical.SizeOf(1, 1)) {
		ResourceVersionToWire(e, v.Mount)
		e.Leave()
	}
	if e.List("settings", 3, len(v.Settings), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			SettingToWire(e, &v.Settings[i])
		}
	}
	if v.Signaling != nil && e.Enter("signaling", 4, canonical.SizeOf(2, 5)) {
		SignalingToWire(e, v.Signaling)
		e.Leave()
	}
}

// ClientFromWire reads the wire form of the record.
func ClientFromWire(d *canonical.Decoder, v *Client) {
	v.Name = d.Text("name", 0)
	v.System = d.Text("system", 1)
	if d.Has(2) && d.Enter("mount", 2) {
		v.Mount = new(ResourceVersion)
		ResourceVersionFromWire(d, v.Mount)
		d.Leave()
	}
	if n := d.List("settings", 3); n > 0 {
		v.Settings = make([]Setting, n)
		for i := 0; d.Element(i); i++ {
			SettingFromWire(d, &v.Settings[i])
		}
	}
	if d.Has(4) && d.Enter("signaling", 4) {
		v.Signaling = new(Signaling)
		SignalingFromWire(d, v.Signaling)
		d.Leave()
	}
}

// EndpointToWire fills the wire form of the record.
func EndpointToWire(e *canonical.Encoder, v *Endpoint) {
	e.Text("name", 0, v.Name)
	e.Text("vhost", 1, v.Vhost)
	e.TextList("hosts", 2, v.Hosts)
	e.Text("path", 3, v.Path)
	e.Bool(0, v.Secure)
	if v.Senders != nil && e.Enter("senders", 4, v.Senders.WireSize()) {
		SendersToWire(e, v.Senders)
		e.Leave()
	}
	e.Bool(1, v.Sockets)
	if v.Signaling != nil && e.Enter("signaling", 5, canonical.SizeOf(2, 5)) {
		SignalingToWire(e, v.Signaling)
		e.Leave()
	}
}

// EndpointFromWire reads the wire form of the record.
func EndpointFromWire(d *canonical.Decoder, v *Endpoint) {
	v.Name = d.Text("name", 0)
	v.Vhost = d.Text("vhost", 1)
	v.Hosts = d.TextList("hosts", 2)
	v.Path = d.Text("path", 3)
	v.Secure = d.Bool(0)
	if d.Has(4) && d.Enter("senders", 4) {
		v.Senders = new(Senders)
		SendersFromWire(d, v.Senders)
		d.Leave()
	}
	v.Sockets = d.Bool(1)
	if d.Has(5) && d.Enter("signaling", 5) {
		v.Signaling = new(Signaling)
		SignalingFromWire(d, v.Signaling)
		d.Leave()
	}
}

// SignalingToWire fills the wire form of the record.
func SignalingToWire(e *canonical.Encoder, v *Signaling) {
	e.Text("name", 0, v.Name)
	if v.Document != nil {
		e.Bool(0, true)
		e.Enum("document", 2, uint8(*v.Document), 5)
	}
	if v.Sent != nil && e.Enter("sent", 1, v.Sent.WireSize()) {
		ProtobufWireToWire(e, v.Sent)
		e.Leave()
	}
	if v.Awaited != nil && e.Enter("awaited", 2, v.Awaited.WireSize()) {
		ProtobufWireToWire(e, v.Awaited)
		e.Leave()
	}
	e.TextList("fail", 3, v.Fail)
	e.Bool(1, v.AcceptData)
	if e.List("steps", 4, len(v.Steps), canonical.SizeOf(1, 4)) {
		for i := 0; e.Element(i); i++ {
			SignalingStepToWire(e, &v.Steps[i])
		}
	}
	e.Int64(8, v.Timeout)
}

// SignalingFromWire reads the wire form of the record.
func SignalingFromWire(d *canonical.Decoder, v *Signaling) {
	v.Name = d.Text("name", 0)
	if d.Bool(0) {
		v.Document = new(DocumentFormat(d.Enum("document", 2, 5)))
	}
	if d.Has(1) && d.Enter("sent", 1) {
		v.Sent = new(ProtobufWire)
		ProtobufWireFromWire(d, v.Sent)
		d.Leave()
	}
	if d.Has(2) && d.Enter("awaited", 2) {
		v.Awaited = new(ProtobufWire)
		ProtobufWireFromWire(d, v.Awaited)
		d.Leave()
	}
	v.Fail = d.TextList("fail", 3)
	v.AcceptData = d.Bool(1)
	if n := d.List("steps", 4); n > 0 {
		v.Steps = make([]SignalingStep, n)
		for i := 0; d.Element(i); i++ {
			SignalingStepFromWire(d, &v.Steps[i])
		}
	}
	v.Timeout = d.Int64(8)
}

// SignalingStepToWire fills the wire form of the record.
func SignalingStepToWire(e *canonical.Encoder, v *SignalingStep) {
	e.TextList("send", 0, v.Send)
	e.TextList("matchers", 1, v.Matchers)
	e.TextList("fail", 2, v.Fail)
	if v.Capture != nil {
		e.Bool(0, true)
		e.Text("capture", 3, *v.Capture)
	}
	e.Bool(1, v.AcceptData)
}

// SignalingStepFromWire reads the wire form of the record.
func SignalingStepFromWire(d *canonical.Decoder, v *SignalingStep) {
	v.Send = d.TextList("send", 0)
	v.Matchers = d.TextList("matchers", 1)
	v.Fail = d.TextList("fail", 2)
	if d.Bool(0) {
		v.Capture = new(d.Text("capture", 3))
	}
	v.AcceptData = d.Bool(1)
}

// SendersToWire fills the wire form of the record.
func SendersToWire(e *canonical.Encoder, v *Senders) {
	e.Bool(0, v.Certificate)
	e.TextList("users", 0, v.Users)
	if v.Signature != nil && e.Enter("signature", 1, canonical.SizeOf(0, 2)) {
		SignatureToWire(e, v.Signature)
		e.Leave()
	}
}

// SendersFromWire reads the wire form of the record.
func SendersFromWire(d *canonical.Decoder, v *Senders) {
	v.Certificate = d.Bool(0)
	v.Users = d.TextList("users", 0)
	if d.Has(1) && d.Enter("signature", 1) {
		v.Signature = new(Signature)
		SignatureFromWire(d, v.Signature)
		d.Leave()
	}
}

// SignatureToWire fills the wire form of the record.
func SignatureToWire(e *canonical.Encoder, v *Signature) {
	e.Text("header", 0, v.Header)
	e.Text("secret", 1, v.Secret)
}

// SignatureFromWire reads the wire form of the record.
func SignatureFromWire(d *canonical.Decoder, v *Signature) {
	v.Header = d.Text("header", 0)
	v.Secret = d.Text("secret", 1)
}

// CertificateToWire fills the wire form of the record.
func CertificateToWire(e *canonical.Encoder, v *Certificate) {
	e.Text("vhost", 0, v.Vhost)
	e.TextList("hosts", 1, v.Hosts)
	if e.Enter("content", 2, canonical.SizeOf(1, 1)) {
		ResourceVersionToWire(e, &v.Content)
		e.Leave()
	}
}

// CertificateFromWire reads the wire form of the record.
func CertificateFromWire(d *canonical.Decoder, v *Certificate) {
	v.Vhost = d.Text("vhost", 0)
	v.Hosts = d.TextList("hosts", 1)
	if d.Enter("content", 2) {
		ResourceVersionFromWire(d, &v.Content)
		d.Leave()
	}
}

// IdentityToWire fills the wire form of the record.
func IdentityToWire(e *canonical.Encoder, v *Identity) {
	e.Enum("kind", 0, uint8(v.Kind), 14)
	e.Text("name", 0, v.Name)
}

// IdentityFromWire reads the wire form of the record.
func IdentityFromWire(d *canonical.Decoder, v *Identity) {
	v.Kind = NodeKind(d.Enum("kind", 0, 14))
	v.Name = d.Text("name", 0)
}

// PlacementToWire fills the wire form of the record.
func PlacementToWire(e *canonical.Encoder, v *Placement) {
	e.Text("primary", 0, v.Primary)
	e.TextList("replicas", 1, v.Replicas)
	e.Bool(0, v.EveryNode)
	e.TextList("listeners", 2, v.Listeners)
	e.TextList("former", 3, v.Former)
	e.Uint64(8, v.Failovers)
	e.Uint64(16, v.Recoveries)
}

// PlacementFromWire reads the wire form of the record.
func PlacementFromWire(d *canonical.Decoder, v *Placement) {
	v.Primary = d.Text("primary", 0)
	v.Replicas = d.TextList("replicas", 1)
	v.EveryNode = d.Bool(0)
	v.Listeners = d.TextList("listeners", 2)
	v.Former = d.TextList("former", 3)
	v.Failovers = d.Uint64(8)
	v.Recoveries = d.Uint64(16)
}

// BranchContractToWire fills the wire form of the record.
func BranchContractToWire(e *canonical.Encoder, v *BranchContract) {
	e.Bool(0, v.Branched)
	e.Uint32(4, v.Branch)
}

// BranchContractFromWire reads the wire form of the record.
func BranchContractFromWire(d *canonical.Decoder, v *BranchContract) {
	v.Branched = d.Bool(0)
	v.Branch = d.Uint32(4)
}

// FlushToWire fills the wire form of the record.
func FlushToWire(e *canonical.Encoder, v *Flush) {
	e.Int64(0, v.Interval)
	e.Uint64(8, v.MaxBytes)
}

// FlushFromWire reads the wire form of the record.
func FlushFromWire(d *canonical.Decoder, v *Flush) {
	v.Interval = d.Int64(0)
	v.MaxBytes = d.Uint64(8)
}

// ErrorPolicyToWire fills the wire form of the record.
func ErrorPolicyToWire(e *canonical.Encoder, v *ErrorPolicy) {
	e.Enum("action", 0, uint8(v.Action), 3)
	e.Uint32(4, v.Relay)
	if v.Construction != nil && e.Enter("construction", 0, v.Construction.WireSize()) {
		ConstructionToWire(e, v.Construction)
		e.Leave()
	}
}

// ErrorPolicyFromWire reads the wire form of the record.
func ErrorPolicyFromWire(d *canonical.Decoder, v *ErrorPolicy) {
	v.Action = ErrorAction(d.Enum("action", 0, 3))
	v.Relay = d.Uint32(4)
	if d.Has(0) && d.Enter("construction", 0) {
		v.Construction = new(Construction)
		ConstructionFromWire(d, v.Construction)
		d.Leave()
	}
}

// RelayToWire fills the wire form of the record.
func RelayToWire(e *canonical.Encoder, v *Relay) {
	e.Text("name", 0, v.Name)
	e.Uint32(0, v.Schema)
	if e.Enter("branch", 1, canonical.SizeOf(1, 0)) {
		BranchContractToWire(e, &v.Branch)
		e.Leave()
	}
	e.Uint64(8, v.Capacity)
	e.Bool(32, v.Materialized)
	if v.State != nil && e.Enter("state", 2, v.State.WireSize()) {
		StateMeaningToWire(e, v.State)
		e.Leave()
	}
	e.Uint32List("partitions", 3, v.Partitions)
}

// RelayFromWire reads the wire form of the record.
func RelayFromWire(d *canonical.Decoder, v *Relay) {
	v.Name = d.Text("name", 0)
	v.Schema = d.Uint32(0)
	if d.Enter("branch", 1) {
		BranchContractFromWire(d, &v.Branch)
		d.Leave()
	}
	v.Capacity = d.Uint64(8)
	v.Materialized = d.Bool(32)
	if d.Has(2) && d.Enter("state", 2) {
		v.State = new(StateMeaning)
		StateMeaningFromWire(d, v.State)
		d.Leave()
	}
	v.Partitions = d.Uint32List("partitions", 3)
}

// CollectToWire fills the wire form of the record.
func CollectToWire(e *canonical.Encoder, v *Collect) {
	e.Int64(0, v.For)
	e.Uint64(8, v.MaxBytes)
}

// CollectFromWire reads the wire form of the record.
func CollectFromWire(d *canonical.Decoder, v *Collect) {
	v.For = d.Int64(0)
	v.MaxBytes = d.Uint64(8)
}

// InputToWire fills the wire form of the record.
func InputToWire(e *canonical.Encoder, v *Input) {
	e.Uint32(0, v.Relay)
	if v.Where != nil && e.Enter("where", 0, canonical.SizeOf(1, 1)) {
		FilterToWire(e, v.Where)
		e.Leave()
	}
	if v.Collect != nil && e.Enter("collect", 1, canonical.SizeOf(2, 0)) {
		CollectToWire(e, v.Collect)
		e.Leave()
	}
}

// InputFromWire reads the wire form of the record.
func InputFromWire(d *canonical.Decoder, v *Input) {
	v.Relay = d.Uint32(0)
	if d.Has(0) && d.Enter("where", 0) {
		v.Where = new(Filter)
		FilterFromWire(d, v.Where)
		d.Leave()
	}
	if d.Has(1) && d.Enter("collect", 1) {
		v.Collect = new(Collect)
		CollectFromWire(d, v.Collect)
		d.Leave()
	}
}

// StateDependencyToWire fills the wire form of the record.
func StateDependencyToWire(e *canonical.Encoder, v *StateDependency) {
	e.Uint32(0, v.Relay)
	e.Enum("absent", 4, uint8(v.Absent), 3)
	if v.Default != nil && e.Enter("default", 0, v.Default.WireSize()) {
		ConstructionToWire(e, v.Default)
		e.Leave()
	}
}

// StateDependencyFromWire reads the wire form of the record.
func StateDependencyFromWire(d *canonical.Decoder, v *StateDependency) {
	v.Relay = d.Uint32(0)
	v.Absent = StateAbsence(d.Enum("absent", 4, 3))
	if d.Has(0) && d.Enter("default", 0) {
		v.Default = new(Construction)
		ConstructionFromWire(d, v.Default)
		d.Leave()
	}
}

// RouteToWire fills the wire form of the record.
func RouteToWire(e *canonical.Encoder, v *Route) {
	e.Uint32(0, v.Relay)
	if e.Enter("construction", 0, v.Construction.WireSize()) {
		ConstructionToWire(e, &v.Construction)
		e.Leave()
	}
	if v.Keys != nil && e.Enter("keys", 1, v.Keys.WireSize()) {
		ConstructionToWire(e, v.Keys)
		e.Leave()
	}
	if v.Flush != nil && e.Enter("flush", 2, canonical.SizeOf(2, 0)) {
		FlushToWire(e, v.Flush)
		e.Leave()
	}
	if e.Enter("on_error", 3, canonical.SizeOf(1, 1)) {
		ErrorPolicyToWire(e, &v.OnError)
		e.Leave()
	}
	if v.Ranking != nil && e.Enter("ranking", 4, canonical.SizeOf(2, 2)) {
		RankingToWire(e, v.Ranking)
		e.Leave()
	}
}

// RouteFromWire reads the wire form of the record.
func RouteFromWire(d *canonical.Decoder, v *Route) {
	v.Relay = d.Uint32(0)
	if d.Enter("construction", 0) {
		ConstructionFromWire(d, &v.Construction)
		d.Leave()
	}
	if d.Has(1) && d.Enter("keys", 1) {
		v.Keys = new(Construction)
		ConstructionFromWire(d, v.Keys)
		d.Leave()
	}
	if d.Has(2) && d.Enter("flush", 2) {
		v.Flush = new(Flush)
		FlushFromWire(d, v.Flush)
		d.Leave()
	}
	if d.Enter("on_error", 3) {
		ErrorPolicyFromWire(d, &v.OnError)
		d.Leave()
	}
	if d.Has(4) && d.Enter("ranking", 4) {
		v.Ranking = new(Ranking)
		RankingFromWire(d, v.Ranking)
		d.Leave()
	}
}

// RankingToWire fills the wire form of the record.
func RankingToWire(e *canonical.Encoder, v *Ranking) {
	if e.Enter("keys", 0, v.Keys.WireSize()) {
		ValuesToWire(e, &v.Keys)
		e.Leave()
	}
	e.Uint32List("descending", 1, v.Descending)
	e.Uint64(0, v.Limit)
	if v.Column != nil {
		e.Bool(64, true)
		e.Uint32(12, *v.Column)
	}
}

// RankingFromWire reads the wire form of the record.
func RankingFromWire(d *canonical.Decoder, v *Ranking) {
	if d.Enter("keys", 0) {
		ValuesFromWire(d, &v.Keys)
		d.Leave()
	}
	v.Descending = d.Uint32List("descending", 1)
	v.Limit = d.Uint64(0)
	if d.Bool(64) {
		v.Column = new(d.Uint32(12))
	}
}

// RetryToWire fills the wire form of the record.
func RetryToWire(e *canonical.Encoder, v *Retry) {
	e.Int64(0, v.Backoff)
	e.Int64(8, v.Max)
}

// RetryFromWire reads the wire form of the record.
func RetryFromWire(d *canonical.Decoder, v *Retry) {
	v.Backoff = d.Int64(0)
	v.Max = d.Int64(8)
}

// DeliveryToWire fills the wire form of the record.
func DeliveryToWire(e *canonical.Encoder, v *Delivery) {
	e.Enum("mode", 0, uint8(v.Mode), 3)
	e.Uint64(8, v.Window)
	e.Int64(16, v.BatchTimeout)
	e.Int64(24, v.AckTimeout)
	if e.Enter("retry", 0, canonical.SizeOf(2, 0)) {
		RetryToWire(e, &v.Retry)
		e.Leave()
	}
}

// DeliveryFromWire reads the wire form of the record.
func DeliveryFromWire(d *canonical.Decoder, v *Delivery) {
	v.Mode = AckMode(d.Enum("mode", 0, 3))
	v.Window = d.Uint64(8)
	v.BatchTimeout = d.Int64(16)
	v.AckTimeout = d.Int64(24)
	if d.Enter("retry", 0) {
		RetryFromWire(d, &v.Retry)
		d.Leave()
	}
}

// HTTPSourceToWire fills the wire form of the record.
func HTTPSourceToWire(e *canonical.Encoder, v *HTTPSource) {
	e.Uint32(0, v.Client)
	e.Int64(8, v.Every)
	if v.Page != nil && e.Enter("page", 0, canonical.SizeOf(0, 2)) {
		PollValueToWire(e, v.Page)
		e.Leave()
	}
	if v.Cursor != nil && e.Enter("cursor", 1, canonical.SizeOf(0, 2)) {
		PollValueToWire(e, v.Cursor)
		e.Leave()
	}
}

// HTTPSourceFromWire reads the wire form of the record.
func HTTPSourceFromWire(d *canonical.Decoder, v *HTTPSource) {
	v.Client = d.Uint32(0)
	v.Every = d.Int64(8)
	if d.Has(0) && d.Enter("page", 0) {
		v.Page = new(PollValue)
		PollValueFromWire(d, v.Page)
		d.Leave()
	}
	if d.Has(1) && d.Enter("cursor", 1) {
		v.Cursor = new(PollValue)
		PollValueFromWire(d, v.Cursor)
		d.Leave()
	}
}

// PollValueToWire fills the wire form of the record.
func PollValueToWire(e *canonical.Encoder, v *PollValue) {
	e.Text("program", 0, v.Program)
	e.Text("parameter", 1, v.Parameter)
}

// PollValueFromWire reads the wire form of the record.
func PollValueFromWire(d *canonical.Decoder, v *PollValue) {
	v.Program = d.Text("program", 0)
	v.Parameter = d.Text("parameter", 1)
}

// JetStreamSourceToWire fills the wire form of the record.
func JetStreamSourceToWire(e *canonical.Encoder, v *JetStreamSource) {
	e.Uint32(0, v.Client)
	e.Text("stream", 0, v.Stream)
	e.Text("consumer", 1, v.Consumer)
	e.Text("subject", 2, v.Subject)
	e.Uint64(8, v.Instances)
}

// JetStreamSourceFromWire reads the wire form of the record.
func JetStreamSourceFromWire(d *canonical.Decoder, v *JetStreamSource) {
	v.Client = d.Uint32(0)
	v.Stream = d.Text("stream", 0)
	v.Consumer = d.Text("consumer", 1)
	v.Subject = d.Text("subject", 2)
	v.Instances = d.Uint64(8)
}

// RedisStreamSourceToWire fills the wire form of the record.
func RedisStreamSourceToWire(e *canonical.Encoder, v *RedisStreamSource) {
	e.Uint32(0, v.Client)
	e.Text("stream", 0, v.Stream)
	e.Text("group", 1, v.Group)
	e.Text("field", 2, v.Field)
	e.Uint64(8, v.Instances)
}

// RedisStreamSourceFromWire reads the wire form of the record.
func RedisStreamSourceFromWire(d *canonical.Decoder, v *RedisStreamSource) {
	v.Client = d.Uint32(0)
	v.Stream = d.Text("stream", 0)
	v.Group = d.Text("group", 1)
	v.Field = d.Text("field", 2)
	v.Instances = d.Uint64(8)
}

// RedisStreamSinkToWire fills the wire form of the record.
func RedisStreamSinkToWire(e *canonical.Encoder, v *RedisStreamSink) {
	e.Uint32(0, v.Client)
	e.Text("stream", 0, v.Stream)
	e.Text("field", 1, v.Field)
	e.Uint64(8, v.Keep)
}

// RedisStreamSinkFromWire reads the wire form of the record.
func RedisStreamSinkFromWire(d *canonical.Decoder, v *RedisStreamSink) {
	v.Client = d.Uint32(0)
	v.Stream = d.Text("stream", 0)
	v.Field = d.Text("field", 1)
	v.Keep = d.Uint64(8)
}

// ZeroMQSourceToWire fills the wire form of the record.
func ZeroMQSourceToWire(e *canonical.Encoder, v *ZeroMQSource) {
	e.Uint32(0, v.Client)
}

// ZeroMQSourceFromWire reads the wire form of the record.
func ZeroMQSourceFromWire(d *canonical.Decoder, v *ZeroMQSource) {
	v.Client = d.Uint32(0)
}

// ZeroMQSinkToWire fills the wire form of the record.
func ZeroMQSinkToWire(e *canonical.Encoder, v *ZeroMQSink) {
	e.Uint32(0, v.Client)
}

// ZeroMQSinkFromWire reads the wire form of the record.
func ZeroMQSinkFromWire(d *canonical.Decoder, v *ZeroMQSink) {
	v.Client = d.Uint32(0)
}

// WebsocketsSourceToWire fills the wire form of the record.
func WebsocketsSourceToWire(e *canonical.Encoder, v *WebsocketsSource) {
	e.Uint32(0, v.Client)
}

// WebsocketsSourceFromWire reads the wire form of the record.
func WebsocketsSourceFromWire(d *canonical.Decoder, v *WebsocketsSource) {
	v.Client = d.Uint32(0)
}

// HTTPSinkToWire fills the wire form of the record.
func HTTPSinkToWire(e *canonical.Encoder, v *HTTPSink) {
	e.Uint32(0, v.Client)
	e.Text("media_type", 0, v.MediaType)
	e.Uint64(8, v.MaxMessages)
	e.Uint64(16, v.MaxBytes)
	e.Bool(32, v.Fixed)
}

// HTTPSinkFromWire reads the wire form of the record.
func HTTPSinkFromWire(d *canonical.Decoder, v *HTTPSink) {
	v.Client = d.Uint32(0)
	v.MediaType = d.Text("media_type", 0)
	v.MaxMessages = d.Uint64(8)
	v.MaxBytes = d.Uint64(16)
	v.Fixed = d.Bool(32)
}

// EndpointSourceToWire fills the wire form of the record.
func EndpointSourceToWire(e *canonical.Encoder, v *EndpointSource) {
	e.Uint32(0, v.Endpoint)
}

// EndpointSourceFromWire reads the wire form of the record.
func EndpointSourceFromWire(d *canonical.Decoder, v *EndpointSource) {
	v.Endpoint = d.Uint32(0)
}

// NatsSourceToWire fills the wire form of the record.
func NatsSourceToWire(e *canonical.Encoder, v *NatsSource) {
	e.Uint32(0, v.Client)
	e.Text("subject", 0, v.Subject)
	e.Text("queue_group", 1, v.QueueGroup)
	e.Uint64(8, v.Instances)
}

// NatsSourceFromWire reads the wire form of the record.
func NatsSourceFromWire(d *canonical.Decoder, v *NatsSource) {
	v.Client = d.Uint32(0)
	v.Subject = d.Text("subject", 0)
	v.QueueGroup = d.Text("queue_group", 1)
	v.Instances = d.Uint64(8)
}

// RedisSourceToWire fills the wire form of the record.
func RedisSourceToWire(e *canonical.Encoder, v *RedisSource) {
	e.Uint32(0, v.Client)
	e.Text("channel", 0, v.Channel)
}

// RedisSourceFromWire reads the wire form of the record.
func RedisSourceFromWire(d *canonical.Decoder, v *RedisSource) {
	v.Client = d.Uint32(0)
	v.Channel = d.Text("channel", 0)
}

// MQTTSourceToWire fills the wire form of the record.
func MQTTSourceToWire(e *canonical.Encoder, v *MQTTSource) {
	e.Uint32(0, v.Client)
	e.Text("topic", 0, v.Topic)
	e.Uint64(8, v.Instances)
	e.Bool(32, v.Persistent)
	e.Uint8(5, v.QoS)
}

// MQTTSourceFromWire reads the wire form of the record.
func MQTTSourceFromWire(d *canonical.Decoder, v *MQTTSource) {
	v.Client = d.Uint32(0)
	v.Topic = d.Text("topic", 0)
	v.Instances = d.Uint64(8)
	v.Persistent = d.Bool(32)
	v.QoS = d.Uint8(5)
}

// KafkaSourceToWire fills the wire form of the record.
func KafkaSourceToWire(e *canonical.Encoder, v *KafkaSource) {
	e.Uint32(0, v.Client)
	e.Text("topic", 0, v.Topic)
	if v.ConsumerGroup != nil {
		e.Bool(32, true)
		e.Text("consumer_group", 1, *v.ConsumerGroup)
	}
	e.Uint64(8, v.Instances)
	e.Enum("tombstones", 6, uint8(v.Tombstones), 3)
	e.TextList("others", 2, v.Others)
}

// KafkaSourceFromWire reads the wire form of the record.
func KafkaSourceFromWire(d *canonical.Decoder, v *KafkaSource) {
	v.Client = d.Uint32(0)
	v.Topic = d.Text("topic", 0)
	if d.Bool(32) {
		v.ConsumerGroup = new(d.Text("consumer_group", 1))
	}
	v.Instances = d.Uint64(8)
	v.Tombstones = Tombstones(d.Enum("tombstones", 6, 3))
	v.Others = d.TextList("others", 2)
}

// PostgresSourceToWire fills the wire form of the record.
func PostgresSourceToWire(e *canonical.Encoder, v *PostgresSource) {
	e.Uint32(0, v.Client)
	e.Text("publication", 0, v.Publication)
	e.Text("slot", 1, v.Slot)
	e.Bool(32, v.WithoutSnapshot)
}

// PostgresSourceFromWire reads the wire form of the record.
func PostgresSourceFromWire(d *canonical.Decoder, v *PostgresSource) {
	v.Client = d.Uint32(0)
	v.Publication = d.Text("publication", 0)
	v.Slot = d.Text("slot", 1)
	v.WithoutSnapshot = d.Bool(32)
}

// FileSourceToWire fills the wire form of the record.
func FileSourceToWire(e *canonical.Encoder, v *FileSource) {
	e.Uint32(0, v.Client)
	e.Text("location", 0, v.Location)
	e.Text("match", 1, v.Match)
	e.Int64(8, v.Every)
	e.Bool(32, v.InTimeOrder)
	e.Bool(33, v.SkipsChanged)
}

// FileSourceFromWire reads the wire form of the record.
func FileSourceFromWire(d *canonical.Decoder, v *FileSource) {
	v.Client = d.Uint32(0)
	v.Location = d.Text("location", 0)
	v.Match = d.Text("match", 1)
	v.Every = d.Int64(8)
	v.InTimeOrder = d.Bool(32)
	v.SkipsChanged = d.Bool(33)
}

// PrometheusSourceToWire fills the wire form of the record.
func PrometheusSourceToWire(e *canonical.Encoder, v *PrometheusSource) {
	e.Uint32(0, v.Client)
	e.Text("query", 0, v.Query)
	e.Int64(8, v.Every)
}

// PrometheusSourceFromWire reads the wire form of the record.
func PrometheusSourceFromWire(d *canonical.Decoder, v *PrometheusSource) {
	v.Client = d.Uint32(0)
	v.Query = d.Text("query", 0)
	v.Every = d.Int64(8)
}

// RabbitMQSourceToWire fills the wire form of the record.
func RabbitMQSourceToWire(e *canonical.Encoder, v *RabbitMQSource) {
	e.Uint32(0, v.Client)
	e.Text("queue", 0, v.Queue)
	e.Uint64(8, v.Instances)
}

// RabbitMQSourceFromWire reads the wire form of the record.
func RabbitMQSourceFromWire(d *canonical.Decoder, v *RabbitMQSource) {
	v.Client = d.Uint32(0)
	v.Queue = d.Text("queue", 0)
	v.Instances = d.Uint64(8)
}

// SyslogSourceToWire fills the wire form of the record.
func SyslogSourceToWire(e *canonical.Encoder, v *SyslogSource) {
	e.Uint32(0, v.Client)
}

// SyslogSourceFromWire reads the wire form of the record.
func SyslogSourceFromWire(d *canonical.Decoder, v *SyslogSource) {
	v.Client = d.Uint32(0)
}

// ExchangeToWire fills the wire form of the record.
func ExchangeToWire(e *canonical.Encoder, v *Exchange) {
	e.Uint32(0, v.Schema)
	e.TextList("types", 0, v.Types)
	e.Bytes("contract", 1, v.Contract)
}

// ExchangeFromWire reads the wire form of the record.
func ExchangeFromWire(d *canonical.Decoder, v *Exchange) {
	v.Schema = d.Uint32(0)
	v.Types = d.TextList("types", 0)
	v.Contract = d.Bytes("contract", 1)
}

// ClientSourceToWire fills the wire form of the record.
func ClientSourceToWire(e *canonical.Encoder, v *ClientSource) {
	if e.Enter("exchange", 0, canonical.SizeOf(1, 2)) {
		ExchangeToWire(e, &v.Exchange)
		e.Leave()
	}
}

// ClientSourceFromWire reads the wire form of the record.
func ClientSourceFromWire(d *canonical.Decoder, v *ClientSource) {
	if d.Enter("exchange", 0) {
		ExchangeFromWire(d, &v.Exchange)
		d.Leave()
	}
}

// ClientSinkToWire fills the wire form of the record.
func ClientSinkToWire(e *canonical.Encoder, v *ClientSink) {
	if e.Enter("exchange", 0, canonical.SizeOf(1, 2)) {
		ExchangeToWire(e, &v.Exchange)
		e.Leave()
	}
	e.Uint64(0, v.MaxMessages)
	e.Uint64(8, v.MaxBytes)
}

// ClientSinkFromWire reads the wire form of the record.
func ClientSinkFromWire(d *canonical.Decoder, v *ClientSink) {
	if d.Enter("exchange", 0) {
		ExchangeFromWire(d, &v.Exchange)
		d.Leave()
	}
	v.MaxMessages = d.Uint64(0)
	v.MaxBytes = d.Uint64(8)
}

// QuiesceToWire fills the wire form of the record.
func QuiesceToWire(e *canonical.Encoder, v *Quiesce) {
	e.Enum("mode", 0, uint8(v.Mode), 4)
	e.Uint64(8, v.MaxBytes)
	e.Enum("overflow", 2, uint8(v.Overflow), 3)
	e.Int64(16, v.RetryAfter)
}

// QuiesceFromWire reads the wire form of the record.
func QuiesceFromWire(d *canonical.Decoder, v *Quiesce) {
	v.Mode = QuiesceMode(d.Enum("mode", 0, 4))
	v.MaxBytes = d.Uint64(8)
	v.Overflow = Overflow(d.Enum("overflow", 2, 3))
	v.RetryAfter = d.Int64(16)
}

// IngestorToWire fills the wire form of the record.
func IngestorToWire(e *canonical.Encoder, v *Ingestor) {
	if e.Enter("source", 0, canonical.UnionSize()) {
		SourceToWire(e, v.Source)
		e.Leave()
	}
	if e.Enter("delivery", 1, canonical.SizeOf(4, 1)) {
		DeliveryToWire(e, &v.Delivery)
		e.Leave()
	}
	if e.Enter("quiesce", 2, canonical.SizeOf(3, 0)) {
		QuiesceToWire(e, &v.Quiesce)
		e.Leave()
	}
	e.Uint32(0, v.Codec)
	if e.List("metadata", 3, len(v.Metadata), canonical.Longest(v.Metadata, (*Field).WireSize)) {
		for i := 0; e.Element(i); i++ {
			FieldToWire(e, &v.Metadata[i])
		}
	}
	if v.TimestampColumn != nil {
		e.Bool(32, true)
		e.Uint32(8, *v.TimestampColumn)
	}
	if v.Filter != nil && e.Enter("filter", 4, canonical.SizeOf(1, 1)) {
		FilterToWire(e, v.Filter)
		e.Leave()
	}
	if e.List("routes", 5, len(v.Routes), canonical.Longest(v.Routes, (*Route).WireSize)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
	e.Enum("general_error", 6, uint8(v.GeneralError), 3)
	if v.GeneralRoute != nil && e.Enter("general_route", 6, canonical.SizeOf(1, 1)) {
		ErrorPolicyToWire(e, v.GeneralRoute)
		e.Leave()
	}
	e.Bool(33, v.TimestampMetadata)
	if v.Rewind != nil && e.Enter("rewind", 7, canonical.SizeOf(4, 0)) {
		RewindToWire(e, v.Rewind)
		e.Leave()
	}
}

// IngestorFromWire reads the wire form of the record.
func IngestorFromWire(d *canonical.Decoder, v *Ingestor) {
	if d.Enter("source", 0) {
		v.Source = SourceFromWire(d)
		d.Leave()
	}
	if d.Enter("delivery", 1) {
		DeliveryFromWire(d, &v.Delivery)
		d.Leave()
	}
	if d.Enter("quiesce", 2) {
		QuiesceFromWire(d, &v.Quiesce)
		d.Leave()
	}
	v.Codec = d.Uint32(0)
	if n := d.List("metadata", 3); n > 0 {
		v.Metadata = make([]Field, n)
		for i := 0; d.Element(i); i++ {
			FieldFromWire(d, &v.Metadata[i])
		}
	}
	if d.Bool(32) {
		v.TimestampColumn = new(d.Uint32(8))
	}
	if d.Has(4) && d.Enter("filter", 4) {
		v.Filter = new(Filter)
		FilterFromWire(d, v.Filter)
		d.Leave()
	}
	if n := d.List("routes", 5); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
	v.GeneralError = ErrorAction(d.Enum("general_error", 6, 3))
	if d.Has(6) && d.Enter("general_route", 6) {
		v.GeneralRoute = new(ErrorPolicy)
		ErrorPolicyFromWire(d, v.GeneralRoute)
		d.Leave()
	}
	v.TimestampMetadata = d.Bool(33)
	if d.Has(7) && d.Enter("rewind", 7) {
		v.Rewind = new(Rewind)
		RewindFromWire(d, v.Rewind)
		d.Leave()
	}
}

// RewindToWire fills the wire form of the record.
func RewindToWire(e *canonical.Encoder, v *Rewind) {
	e.Uint64(0, v.Number)
	if v.At != nil {
		e.Bool(64, true)
		e.Int64(16, *v.At)
	}
	e.Uint64(24, v.StartVersion)
}

// RewindFromWire reads the wire form of the record.
func RewindFromWire(d *canonical.Decoder, v *Rewind) {
	v.Number = d.Uint64(0)
	if d.Bool(64) {
		v.At = new(d.Int64(16))
	}
	v.StartVersion = d.Uint64(24)
}

// JunctionToWire fills the wire form of the record.
func JunctionToWire(e *canonical.Encoder, v *Junction) {
	e.Uint32List("unnest", 0, v.Unnest)
	if v.Selection != nil && e.Enter("selection", 1, canonical.SizeOf(2, 2)) {
		RankingToWire(e, v.Selection)
		e.Leave()
	}
}

// JunctionFromWire reads the wire form of the record.
func JunctionFromWire(d *canonical.Decoder, v *Junction) {
	v.Unnest = d.Uint32List("unnest", 0)
	if d.Has(1) && d.Enter("selection", 1) {
		v.Selection = new(Ranking)
		RankingFromWire(d, v.Selection)
		d.Leave()
	}
}

// DeduplicatorToWire fills the wire form of the record.
func DeduplicatorToWire(e *canonical.Encoder, v *Deduplicator) {
	if e.Enter("keys", 0, v.Keys.WireSize()) {
		ValuesToWire(e, &v.Keys)
		e.Leave()
	}
	if e.List("key_types", 1, len(v.KeyTypes), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			datatype.TypeToWire(e, &v.KeyTypes[i])
		}
	}
	e.Int64(0, v.MaxTime)
}

// DeduplicatorFromWire reads the wire form of the record.
func DeduplicatorFromWire(d *canonical.Decoder, v *Deduplicator) {
	if d.Enter("keys", 0) {
		ValuesFromWire(d, &v.Keys)
		d.Leave()
	}
	if n := d.List("key_types", 1); n > 0 {
		v.KeyTypes = make([]datatype.Type, n)
		for i := 0; d.Element(i); i++ {
			datatype.TypeFromWire(d, &v.KeyTypes[i])
		}
	}
	v.MaxTime = d.Int64(0)
}

// ReordererToWire fills the wire form of the record.
func ReordererToWire(e *canonical.Encoder, v *Reorderer) {
	if e.Enter("by", 0, v.By.WireSize()) {
		ValuesToWire(e, &v.By)
		e.Leave()
	}
	if e.List("by_types", 1, len(v.ByTypes), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			datatype.TypeToWire(e, &v.ByTypes[i])
		}
	}
	e.Int64(0, v.MaxTime)
}

// ReordererFromWire reads the wire form of the record.
func ReordererFromWire(d *canonical.Decoder, v *Reorderer) {
	if d.Enter("by", 0) {
		ValuesFromWire(d, &v.By)
		d.Leave()
	}
	if n := d.List("by_types", 1); n > 0 {
		v.ByTypes = make([]datatype.Type, n)
		for i := 0; d.Element(i); i++ {
			datatype.TypeFromWire(d, &v.ByTypes[i])
		}
	}
	v.MaxTime = d.Int64(0)
}

// GuestToWire fills the wire form of the record.
func GuestToWire(e *canonical.Encoder, v *Guest) {
	if e.Enter("content", 0, canonical.SizeOf(1, 1)) {
		ResourceVersionToWire(e, &v.Content)
		e.Leave()
	}
	e.Text("path", 1, v.Path)
	e.Uint64(0, v.Fuel)
	e.Uint64(8, v.Memory)
	e.Bool(128, v.ResetRejected)
	e.Enum("global_error", 18, uint8(v.GlobalError), 3)
	if e.List("resets", 2, len(v.Resets), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			ResetToWire(e, &v.Resets[i])
		}
	}
}

// GuestFromWire reads the wire form of the record.
func GuestFromWire(d *canonical.Decoder, v *Guest) {
	if d.Enter("content", 0) {
		ResourceVersionFromWire(d, &v.Content)
		d.Leave()
	}
	v.Path = d.Text("path", 1)
	v.Fuel = d.Uint64(0)
	v.Memory = d.Uint64(8)
	v.ResetRejected = d.Bool(128)
	v.GlobalError = ErrorAction(d.Enum("global_error", 18, 3))
	if n := d.List("resets", 2); n > 0 {
		v.Resets = make([]Reset, n)
		for i := 0; d.Element(i); i++ {
			ResetFromWire(d, &v.Resets[i])
		}
	}
}

// ResetToWire fills the wire form of the record.
func ResetToWire(e *canonical.Encoder, v *Reset) {
	e.Uint64(0, v.Number)
	e.Bytes("branch", 0, v.Branch)
}

// ResetFromWire reads the wire form of the record.
func ResetFromWire(d *canonical.Decoder, v *Reset) {
	v.Number = d.Uint64(0)
	v.Branch = d.Bytes("branch", 0)
}

// InferenceToWire fills the wire form of the record.
func InferenceToWire(e *canonical.Encoder, v *Inference) {
	if e.Enter("content", 0, canonical.SizeOf(1, 1)) {
		ResourceVersionToWire(e, &v.Content)
		e.Leave()
	}
	e.Text("path", 1, v.Path)
	if e.Enter("values", 2, v.Values.WireSize()) {
		ValuesToWire(e, &v.Values)
		e.Leave()
	}
	if e.List("inputs", 3, len(v.Inputs), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			TensorToWire(e, &v.Inputs[i])
		}
	}
	if e.List("outputs", 4, len(v.Outputs), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			TensorToWire(e, &v.Outputs[i])
		}
	}
}

// InferenceFromWire reads the wire form of the record.
func InferenceFromWire(d *canonical.Decoder, v *Inference) {
	if d.Enter("content", 0) {
		ResourceVersionFromWire(d, &v.Content)
		d.Leave()
	}
	v.Path = d.Text("path", 1)
	if d.Enter("values", 2) {
		ValuesFromWire(d, &v.Values)
		d.Leave()
	}
	if n := d.List("inputs", 3); n > 0 {
		v.Inputs = make([]Tensor, n)
		for i := 0; d.Element(i); i++ {
			TensorFromWire(d, &v.Inputs[i])
		}
	}
	if n := d.List("outputs", 4); n > 0 {
		v.Outputs = make([]Tensor, n)
		for i := 0; d.Element(i); i++ {
			TensorFromWire(d, &v.Outputs[i])
		}
	}
}

// TensorToWire fills the wire form of the record.
func TensorToWire(e *canonical.Encoder, v *Tensor) {
	e.Text("name", 0, v.Name)
	e.Enum("element", 0, uint8(v.Element), 16)
	e.Uint32List("lengths", 1, v.Lengths)
	if v.Batch != nil {
		e.Bool(16, true)
		e.Uint32(4, *v.Batch)
	}
}

// TensorFromWire reads the wire form of the record.
func TensorFromWire(d *canonical.Decoder, v *Tensor) {
	v.Name = d.Text("name", 0)
	v.Element = datatype.Kind(d.Enum("element", 0, 16))
	v.Lengths = d.Uint32List("lengths", 1)
	if d.Bool(16) {
		v.Batch = new(d.Uint32(4))
	}
}

// ReingestToWire fills the wire form of the record.
func ReingestToWire(e *canonical.Encoder, v *Reingest) {}

// ReingestFromWire reads the wire form of the record.
func ReingestFromWire(d *canonical.Decoder, v *Reingest) {}

// CorrelatorToWire fills the wire form of the record.
func CorrelatorToWire(e *canonical.Encoder, v *Correlator) {
	e.Uint32(0, v.Right)
	e.Uint32(4, v.RightSchema)
	if e.Enter("where", 0, canonical.SizeOf(1, 1)) {
		FilterToWire(e, &v.Where)
		e.Leave()
	}
	e.Enum("match", 8, uint8(v.Match), 2)
	e.Int64(16, v.MaxTime)
	if v.LeftTimeout != nil {
		e.Bool(80, true)
		e.Uint32(12, *v.LeftTimeout)
	}
	if v.RightTimeout != nil {
		e.Bool(81, true)
		e.Uint32(24, *v.RightTimeout)
	}
}

// CorrelatorFromWire reads the wire form of the record.
func CorrelatorFromWire(d *canonical.Decoder, v *Correlator) {
	v.Right = d.Uint32(0)
	v.RightSchema = d.Uint32(4)
	if d.Enter("where", 0) {
		FilterFromWire(d, &v.Where)
		d.Leave()
	}
	v.Match = MatchOrder(d.Enum("match", 8, 2))
	v.MaxTime = d.Int64(16)
	if d.Bool(80) {
		v.LeftTimeout = new(d.Uint32(12))
	}
	if d.Bool(81) {
		v.RightTimeout = new(d.Uint32(24))
	}
}

// JoinToWire fills the wire form of the record.
func JoinToWire(e *canonical.Encoder, v *Join) {
	e.Uint32(0, v.Right)
	e.Uint32(4, v.RightSchema)
	e.Enum("match", 8, uint8(v.Match), 3)
	if e.Enter("left_key", 0, v.LeftKey.WireSize()) {
		ValuesToWire(e, &v.LeftKey)
		e.Leave()
	}
	if e.Enter("right_key", 1, v.RightKey.WireSize()) {
		ValuesToWire(e, &v.RightKey)
		e.Leave()
	}
	if v.Where != nil && e.Enter("where", 2, canonical.SizeOf(1, 1)) {
		FilterToWire(e, v.Where)
		e.Leave()
	}
	e.Int64(16, v.Before)
	e.Int64(24, v.After)
	e.Int64(32, v.Lateness)
	e.Int64(40, v.Idle)
	e.Int64(48, v.MaxLag)
	if v.Delete != nil && e.Enter("delete", 3, canonical.SizeOf(1, 1)) {
		FilterToWire(e, v.Delete)
		e.Leave()
	}
	e.Int64(56, v.TTL)
	e.Bool(80, v.KeepsMissing)
	if v.MissingRelay != nil {
		e.Bool(81, true)
		e.Uint32(12, *v.MissingRelay)
	}
}

// JoinFromWire reads the wire form of the record.
func JoinFromWire(d *canonical.Decoder, v *Join) {
	v.Right = d.Uint32(0)
	v.RightSchema = d.Uint32(4)
	v.Match = JoinMatch(d.Enum("match", 8, 3))
	if d.Enter("left_key", 0) {
		ValuesFromWire(d, &v.LeftKey)
		d.Leave()
	}
	if d.Enter("right_key", 1) {
		ValuesFromWire(d, &v.RightKey)
		d.Leave()
	}
	if d.Has(2) && d.Enter("where", 2) {
		v.Where = new(Filter)
		FilterFromWire(d, v.Where)
		d.Leave()
	}
	v.Before = d.Int64(16)
	v.After = d.Int64(24)
	v.Lateness = d.Int64(32)
	v.Idle = d.Int64(40)
	v.MaxLag = d.Int64(48)
	if d.Has(3) && d.Enter("delete", 3) {
		v.Delete = new(Filter)
		FilterFromWire(d, v.Delete)
		d.Leave()
	}
	v.TTL = d.Int64(56)
	v.KeepsMissing = d.Bool(80)
	if d.Bool(81) {
		v.MissingRelay = new(d.Uint32(12))
	}
}

// LookupToWire fills the wire form of the record.
func LookupToWire(e *canonical.Encoder, v *Lookup) {
	if e.Enter("target", 0, canonical.UnionSize()) {
		LookupTargetToWire(e, v.Target)
		e.Leave()
	}
	if e.Enter("key", 1, v.Key.WireSize()) {
		ValuesToWire(e, &v.Key)
		e.Leave()
	}
	if e.List("key_types", 2, len(v.KeyTypes), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			datatype.TypeToWire(e, &v.KeyTypes[i])
		}
	}
	e.Uint32(0, v.Codec)
	e.Int64(8, v.Cache)
	e.Bool(32, v.KeepsMissing)
	if v.MissingRelay != nil {
		e.Bool(33, true)
		e.Uint32(16, *v.MissingRelay)
	}
}

// LookupFromWire reads the wire form of the record.
func LookupFromWire(d *canonical.Decoder, v *Lookup) {
	if d.Enter("target", 0) {
		v.Target = LookupTargetFromWire(d)
		d.Leave()
	}
	if d.Enter("key", 1) {
		ValuesFromWire(d, &v.Key)
		d.Leave()
	}
	if n := d.List("key_types", 2); n > 0 {
		v.KeyTypes = make([]datatype.Type, n)
		for i := 0; d.Element(i); i++ {
			datatype.TypeFromWire(d, &v.KeyTypes[i])
		}
	}
	v.Codec = d.Uint32(0)
	v.Cache = d.Int64(8)
	v.KeepsMissing = d.Bool(32)
	if d.Bool(33) {
		v.MissingRelay = new(d.Uint32(16))
	}
}

// PostgresLookupToWire fills the wire form of the record.
func PostgresLookupToWire(e *canonical.Encoder, v *PostgresLookup) {
	e.Uint32(0, v.Client)
	e.Text("table", 0, v.Table)
	e.TextList("columns", 1, v.Columns)
}

// PostgresLookupFromWire reads the wire form of the record.
func PostgresLookupFromWire(d *canonical.Decoder, v *PostgresLookup) {
	v.Client = d.Uint32(0)
	v.Table = d.Text("table", 0)
	v.Columns = d.TextList("columns", 1)
}

// RedisLookupToWire fills the wire form of the record.
func RedisLookupToWire(e *canonical.Encoder, v *RedisLookup) {
	e.Uint32(0, v.Client)
	e.Bool(32, v.Hash)
}

// RedisLookupFromWire reads the wire form of the record.
func RedisLookupFromWire(d *canonical.Decoder, v *RedisLookup) {
	v.Client = d.Uint32(0)
	v.Hash = d.Bool(32)
}

// HTTPLookupToWire fills the wire form of the record.
func HTTPLookupToWire(e *canonical.Encoder, v *HTTPLookup) {
	e.Uint32(0, v.Client)
	e.Text("media_type", 0, v.MediaType)
	e.Uint64(8, v.Parallel)
	e.Bool(32, v.Fixed)
}

// HTTPLookupFromWire reads the wire form of the record.
func HTTPLookupFromWire(d *canonical.Decoder, v *HTTPLookup) {
	v.Client = d.Uint32(0)
	v.MediaType = d.Text("media_type", 0)
	v.Parallel = d.Uint64(8)
	v.Fixed = d.Bool(32)
}

// GeneratorToWire fills the wire form of the record.
func GeneratorToWire(e *canonical.Encoder, v *Generator) {
	e.Int64(0, v.Interval)
}

// GeneratorFromWire reads the wire form of the record.
func GeneratorFromWire(d *canonical.Decoder, v *Generator) {
	v.Interval = d.Int64(0)
}

// WindowBoundToWire fills the wire form of the record.
func WindowBoundToWire(e *canonical.Encoder, v *WindowBound) {
	e.Uint64(0, v.Messages)
	e.Int64(8, v.Duration)
}

// WindowBoundFromWire reads the wire form of the record.
func WindowBoundFromWire(d *canonical.Decoder, v *WindowBound) {
	v.Messages = d.Uint64(0)
	v.Duration = d.Int64(8)
}

// HistogramToWire fills the wire form of the record.
func HistogramToWire(e *canonical.Encoder, v *Histogram) {
	e.Float64(0, v.Percent)
	e.Uint64(8, v.Buckets)
	e.Float64(16, v.Minimum)
	e.Float64(24, v.Maximum)
	e.Int64(32, v.Delay)
}

// HistogramFromWire reads the wire form of the record.
func HistogramFromWire(d *canonical.Decoder, v *Histogram) {
	v.Percent = d.Float64(0)
	v.Buckets = d.Uint64(8)
	v.Minimum = d.Float64(16)
	v.Maximum = d.Float64(24)
	v.Delay = d.Int64(32)
}

// AccumulatorToWire fills the wire form of the record.
func AccumulatorToWire(e *canonical.Encoder, v *Accumulator) {
	if v.Histogram != nil && e.Enter("histogram", 0, canonical.SizeOf(5, 0)) {
		HistogramToWire(e, v.Histogram)
		e.Leave()
	}
	e.Enum("aggregate", 0, uint8(v.Aggregate), 29)
	e.Uint32(4, v.Argument)
	if e.Enter("type", 1, canonical.SizeOf(1, 1)) {
		datatype.TypeToWire(e, &v.Type)
		e.Leave()
	}
	e.Uint32(8, v.By)
	e.Float64(16, v.Percent)
	e.Text("text", 2, v.Text)
}

// AccumulatorFromWire reads the wire form of the record.
func AccumulatorFromWire(d *canonical.Decoder, v *Accumulator) {
	if d.Has(0) && d.Enter("histogram", 0) {
		v.Histogram = new(Histogram)
		HistogramFromWire(d, v.Histogram)
		d.Leave()
	}
	v.Aggregate = Aggregate(d.Enum("aggregate", 0, 29))
	v.Argument = d.Uint32(4)
	if d.Enter("type", 1) {
		datatype.TypeFromWire(d, &v.Type)
		d.Leave()
	}
	v.By = d.Uint32(8)
	v.Percent = d.Float64(16)
	v.Text = d.Text("text", 2)
}

// WindowProcessorToWire fills the wire form of the record.
func WindowProcessorToWire(e *canonical.Encoder, v *WindowProcessor) {
	if e.Enter("width", 0, canonical.SizeOf(2, 0)) {
		WindowBoundToWire(e, &v.Width)
		e.Leave()
	}
	if e.Enter("step", 1, canonical.SizeOf(2, 0)) {
		WindowBoundToWire(e, &v.Step)
		e.Leave()
	}
	if e.Enter("arguments", 2, v.Arguments.WireSize()) {
		ValuesToWire(e, &v.Arguments)
		e.Leave()
	}
	if e.List("argument_types", 3, len(v.ArgumentTypes), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			datatype.TypeToWire(e, &v.ArgumentTypes[i])
		}
	}
	if e.List("accumulators", 4, len(v.Accumulators), canonical.Longest(v.Accumulators, (*Accumulator).WireSize)) {
		for i := 0; e.Element(i); i++ {
			AccumulatorToWire(e, &v.Accumulators[i])
		}
	}
	e.Bytes("state_fingerprint", 5, v.StateFingerprint)
	if v.Alignment != nil && e.Enter("alignment", 6, canonical.SizeOf(2, 0)) {
		AlignmentToWire(e, v.Alignment)
		e.Leave()
	}
	e.Uint32List("groups", 7, v.Groups)
	e.Int64(0, v.Gap)
	e.Bool(64, v.UntilEnd)
	if v.Emit != nil && e.Enter("emit", 8, canonical.SizeOf(2, 1)) {
		EmitToWire(e, v.Emit)
		e.Leave()
	}
	if v.Calendar != nil && e.Enter("calendar", 9, canonical.SizeOf(1, 1)) {
		CalendarToWire(e, v.Calendar)
		e.Leave()
	}
	if v.Latest != nil && e.Enter("latest", 10, canonical.SizeOf(0, 2)) {
		LatestByToWire(e, v.Latest)
		e.Leave()
	}
	e.Bool(65, v.TimestampAtEnd)
}

// WindowProcessorFromWire reads the wire form of the record.
func WindowProcessorFromWire(d *canonical.Decoder, v *WindowProcessor) {
	if d.Enter("width", 0) {
		WindowBoundFromWire(d, &v.Width)
		d.Leave()
	}
	if d.Enter("step", 1) {
		WindowBoundFromWire(d, &v.Step)
		d.Leave()
	}
	if d.Enter("arguments", 2) {
		ValuesFromWire(d, &v.Arguments)
		d.Leave()
	}
	if n := d.List("argument_types", 3); n > 0 {
		v.ArgumentTypes = make([]datatype.Type, n)
		for i := 0; d.Element(i); i++ {
			datatype.TypeFromWire(d, &v.ArgumentTypes[i])
		}
	}
	if n := d.List("accumulators", 4); n > 0 {
		v.Accumulators = make([]Accumulator, n)
		for i := 0; d.Element(i); i++ {
			AccumulatorFromWire(d, &v.Accumulators[i])
		}
	}
	v.StateFingerprint = d.Bytes("state_fingerprint", 5)
	if d.Has(6) && d.Enter("alignment", 6) {
		v.Alignment = new(Alignment)
		AlignmentFromWire(d, v.Alignment)
		d.Leave()
	}
	v.Groups = d.Uint32List("groups", 7)
	v.Gap = d.Int64(0)
	v.UntilEnd = d.Bool(64)
	if d.Has(8) && d.Enter("emit", 8) {
		v.Emit = new(Emit)
		EmitFromWire(d, v.Emit)
		d.Leave()
	}
	if d.Has(9) && d.Enter("calendar", 9) {
		v.Calendar = new(Calendar)
		CalendarFromWire(d, v.Calendar)
		d.Leave()
	}
	if d.Has(10) && d.Enter("latest", 10) {
		v.Latest = new(LatestBy)
		LatestByFromWire(d, v.Latest)
		d.Leave()
	}
	v.TimestampAtEnd = d.Bool(65)
}

// LatestByToWire fills the wire form of the record.
func LatestByToWire(e *canonical.Encoder, v *LatestBy) {
	e.Uint32List("key", 0, v.Key)
	if v.Delete != nil && e.Enter("delete", 1, canonical.SizeOf(1, 1)) {
		FilterToWire(e, v.Delete)
		e.Leave()
	}
}

// LatestByFromWire reads the wire form of the record.
func LatestByFromWire(d *canonical.Decoder, v *LatestBy) {
	v.Key = d.Uint32List("key", 0)
	if d.Has(1) && d.Enter("delete", 1) {
		v.Delete = new(Filter)
		FilterFromWire(d, v.Delete)
		d.Leave()
	}
}

// EmitToWire fills the wire form of the record.
func EmitToWire(e *canonical.Encoder, v *Emit) {
	e.Int64(0, v.Interval)
	e.Int64(8, v.TTL)
	e.Uint32List("required", 0, v.Required)
}

// EmitFromWire reads the wire form of the record.
func EmitFromWire(d *canonical.Decoder, v *Emit) {
	v.Interval = d.Int64(0)
	v.TTL = d.Int64(8)
	v.Required = d.Uint32List("required", 0)
}

// CalendarToWire fills the wire form of the record.
func CalendarToWire(e *canonical.Encoder, v *Calendar) {
	e.Enum("unit", 0, uint8(v.Unit), 4)
	e.Text("zone", 0, v.Zone)
}

// CalendarFromWire reads the wire form of the record.
func CalendarFromWire(d *canonical.Decoder, v *Calendar) {
	v.Unit = CalendarUnit(d.Enum("unit", 0, 4))
	v.Zone = d.Text("zone", 0)
}

// AlignmentToWire fills the wire form of the record.
func AlignmentToWire(e *canonical.Encoder, v *Alignment) {
	e.Int64(0, v.Offset)
	e.Int64(8, v.Lateness)
}

// AlignmentFromWire reads the wire form of the record.
func AlignmentFromWire(d *canonical.Decoder, v *Alignment) {
	v.Offset = d.Int64(0)
	v.Lateness = d.Int64(8)
}

// ProcessorToWire fills the wire form of the record.
func ProcessorToWire(e *canonical.Encoder, v *Processor) {
	e.Bool(0, v.Detached)
	if e.List("inputs", 0, len(v.Inputs), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	e.Uint32(4, v.Schema)
	if e.List("states", 1, len(v.States), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if v.Filter != nil && e.Enter("filter", 2, canonical.SizeOf(1, 1)) {
		FilterToWire(e, v.Filter)
		e.Leave()
	}
	if e.Enter("operation", 3, canonical.UnionSize()) {
		ProcessorOperationToWire(e, v.Operation)
		e.Leave()
	}
	if e.List("routes", 4, len(v.Routes), canonical.Longest(v.Routes, (*Route).WireSize)) {
		for i := 0; e.Element(i); i++ {
			RouteToWire(e, &v.Routes[i])
		}
	}
}

// ProcessorFromWire reads the wire form of the record.
func ProcessorFromWire(d *canonical.Decoder, v *Processor) {
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 0); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	v.Schema = d.Uint32(4)
	if n := d.List("states", 1); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if d.Has(2) && d.Enter("filter", 2) {
		v.Filter = new(Filter)
		FilterFromWire(d, v.Filter)
		d.Leave()
	}
	if d.Enter("operation", 3) {
		v.Operation = ProcessorOperationFromWire(d)
		d.Leave()
	}
	if n := d.List("routes", 4); n > 0 {
		v.Routes = make([]Route, n)
		for i := 0; d.Element(i); i++ {
			RouteFromWire(d, &v.Routes[i])
		}
	}
}

// ConflictToWire fills the wire form of the record.
func ConflictToWire(e *canonical.Encoder, v *Conflict) {
	e.TextList("columns", 0, v.Columns)
	e.Bool(0, v.Update)
	e.Text("newer", 1, v.Newer)
	e.Bool(1, v.Deletes)
}

// ConflictFromWire reads the wire form of the record.
func ConflictFromWire(d *canonical.Decoder, v *Conflict) {
	v.Columns = d.TextList("columns", 0)
	v.Update = d.Bool(0)
	v.Newer = d.Text("newer", 1)
	v.Deletes = d.Bool(1)
}

// PostgresSinkToWire fills the wire form of the record.
func PostgresSinkToWire(e *canonical.Encoder, v *PostgresSink) {
	e.Uint32(0, v.Client)
	e.Text("table", 0, v.Table)
	if v.Conflict != nil && e.Enter("conflict", 1, v.Conflict.WireSize()) {
		ConflictToWire(e, v.Conflict)
		e.Leave()
	}
	e.Uint64(8, v.MaxBatch)
}

// PostgresSinkFromWire reads the wire form of the record.
func PostgresSinkFromWire(d *canonical.Decoder, v *PostgresSink) {
	v.Client = d.Uint32(0)
	v.Table = d.Text("table", 0)
	if d.Has(1) && d.Enter("conflict", 1) {
		v.Conflict = new(Conflict)
		ConflictFromWire(d, v.Conflict)
		d.Leave()
	}
	v.MaxBatch = d.Uint64(8)
}

// MySQLSinkToWire fills the wire form of the record.
func MySQLSinkToWire(e *canonical.Encoder, v *MySQLSink) {
	e.Uint32(0, v.Client)
	e.Text("table", 0, v.Table)
	if v.Conflict != nil && e.Enter("conflict", 1, v.Conflict.WireSize()) {
		ConflictToWire(e, v.Conflict)
		e.Leave()
	}
	e.Uint64(8, v.MaxBatch)
}

// MySQLSinkFromWire reads the wire form of the record.
func MySQLSinkFromWire(d *canonical.Decoder, v *MySQLSink) {
	v.Client = d.Uint32(0)
	v.Table = d.Text("table", 0)
	if d.Has(1) && d.Enter("conflict", 1) {
		v.Conflict = new(Conflict)
		ConflictFromWire(d, v.Conflict)
		d.Leave()
	}
	v.MaxBatch = d.Uint64(8)
}

// SQSSourceToWire fills the wire form of the record.
func SQSSourceToWire(e *canonical.Encoder, v *SQSSource) {
	e.Uint32(0, v.Client)
	e.Text("queue", 0, v.Queue)
	e.Uint64(8, v.Instances)
}

// SQSSourceFromWire reads the wire form of the record.
func SQSSourceFromWire(d *canonical.Decoder, v *SQSSource) {
	v.Client = d.Uint32(0)
	v.Queue = d.Text("queue", 0)
	v.Instances = d.Uint64(8)
}

// SQSSinkToWire fills the wire form of the record.
func SQSSinkToWire(e *canonical.Encoder, v *SQSSink) {
	e.Uint32(0, v.Client)
	e.Text("queue", 0, v.Queue)
	e.Bool(32, v.Batch)
	e.Bool(33, v.ByBranch)
}

// SQSSinkFromWire reads the wire form of the record.
func SQSSinkFromWire(d *canonical.Decoder, v *SQSSink) {
	v.Client = d.Uint32(0)
	v.Queue = d.Text("queue", 0)
	v.Batch = d.Bool(32)
	v.ByBranch = d.Bool(33)
}

// PulsarSourceToWire fills the wire form of the record.
func PulsarSourceToWire(e *canonical.Encoder, v *PulsarSource) {
	e.Uint32(0, v.Client)
	e.Text("topic", 0, v.Topic)
	e.Text("subscription", 1, v.Subscription)
	e.Uint64(8, v.Instances)
}

// PulsarSourceFromWire reads the wire form of the record.
func PulsarSourceFromWire(d *canonical.Decoder, v *PulsarSource) {
	v.Client = d.Uint32(0)
	v.Topic = d.Text("topic", 0)
	v.Subscription = d.Text("subscription", 1)
	v.Instances = d.Uint64(8)
}

// PulsarSinkToWire fills the wire form of the record.
func PulsarSinkToWire(e *canonical.Encoder, v *PulsarSink) {
	e.Uint32(0, v.Client)
	e.Text("topic", 0, v.Topic)
}

// PulsarSinkFromWire reads the wire form of the record.
func PulsarSinkFromWire(d *canonical.Decoder, v *PulsarSink) {
	v.Client = d.Uint32(0)
	v.Topic = d.Text("topic", 0)
}

// ClickhouseSinkToWire fills the wire form of the record.
func ClickhouseSinkToWire(e *canonical.Encoder, v *ClickhouseSink) {
	e.Uint32(0, v.Client)
	e.Text("table", 0, v.Table)
	e.Uint64(8, v.MaxBatch)
}

// ClickhouseSinkFromWire reads the wire form of the record.
func ClickhouseSinkFromWire(d *canonical.Decoder, v *ClickhouseSink) {
	v.Client = d.Uint32(0)
	v.Table = d.Text("table", 0)
	v.MaxBatch = d.Uint64(8)
}

// MongoDBSinkToWire fills the wire form of the record.
func MongoDBSinkToWire(e *canonical.Encoder, v *MongoDBSink) {
	e.Uint32(0, v.Client)
	e.Text("collection", 0, v.Collection)
	if v.Conflict != nil && e.Enter("conflict", 1, v.Conflict.WireSize()) {
		ConflictToWire(e, v.Conflict)
		e.Leave()
	}
	e.Uint64(8, v.MaxBatch)
}

// MongoDBSinkFromWire reads the wire form of the record.
func MongoDBSinkFromWire(d *canonical.Decoder, v *MongoDBSink) {
	v.Client = d.Uint32(0)
	v.Collection = d.Text("collection", 0)
	if d.Has(1) && d.Enter("conflict", 1) {
		v.Conflict = new(Conflict)
		ConflictFromWire(d, v.Conflict)
		d.Leave()
	}
	v.MaxBatch = d.Uint64(8)
}

// KafkaSinkToWire fills the wire form of the record.
func KafkaSinkToWire(e *canonical.Encoder, v *KafkaSink) {
	e.Uint32(0, v.Client)
	e.Text("topic", 0, v.Topic)
	e.Text("positions", 1, v.Positions)
}

// KafkaSinkFromWire reads the wire form of the record.
func KafkaSinkFromWire(d *canonical.Decoder, v *KafkaSink) {
	v.Client = d.Uint32(0)
	v.Topic = d.Text("topic", 0)
	v.Positions = d.Text("positions", 1)
}

// RedisSinkToWire fills the wire form of the record.
func RedisSinkToWire(e *canonical.Encoder, v *RedisSink) {
	e.Uint32(0, v.Client)
	e.Text("channel", 0, v.Channel)
}

// RedisSinkFromWire reads the wire form of the record.
func RedisSinkFromWire(d *canonical.Decoder, v *RedisSink) {
	v.Client = d.Uint32(0)
	v.Channel = d.Text("channel", 0)
}

// MQTTSinkToWire fills the wire form of the record.
func MQTTSinkToWire(e *canonical.Encoder, v *MQTTSink) {
	e.Uint32(0, v.Client)
	e.Text("topic", 0, v.Topic)
	e.Uint8(4, v.QoS)
}

// MQTTSinkFromWire reads the wire form of the record.
func MQTTSinkFromWire(d *canonical.Decoder, v *MQTTSink) {
	v.Client = d.Uint32(0)
	v.Topic = d.Text("topic", 0)
	v.QoS = d.Uint8(4)
}

// NatsSinkToWire fills the wire form of the record.
func NatsSinkToWire(e *canonical.Encoder, v *NatsSink) {
	e.Uint32(0, v.Client)
	e.Text("subject", 0, v.Subject)
}

// NatsSinkFromWire reads the wire form of the record.
func NatsSinkFromWire(d *canonical.Decoder, v *NatsSink) {
	v.Client = d.Uint32(0)
	v.Subject = d.Text("subject", 0)
}

// RabbitMQSinkToWire fills the wire form of the record.
func RabbitMQSinkToWire(e *canonical.Encoder, v *RabbitMQSink) {
	e.Uint32(0, v.Client)
	e.Text("queue", 0, v.Queue)
	e.Text("exchange", 1, v.Exchange)
	e.Bool(32, v.Computed)
}

// RabbitMQSinkFromWire reads the wire form of the record.
func RabbitMQSinkFromWire(d *canonical.Decoder, v *RabbitMQSink) {
	v.Client = d.Uint32(0)
	v.Queue = d.Text("queue", 0)
	v.Exchange = d.Text("exchange", 1)
	v.Computed = d.Bool(32)
}

// SentrySinkToWire fills the wire form of the record.
func SentrySinkToWire(e *canonical.Encoder, v *SentrySink) {
	e.Uint32(0, v.Client)
}

// SentrySinkFromWire reads the wire form of the record.
func SentrySinkFromWire(d *canonical.Decoder, v *SentrySink) {
	v.Client = d.Uint32(0)
}

// SyslogSinkToWire fills the wire form of the record.
func SyslogSinkToWire(e *canonical.Encoder, v *SyslogSink) {
	e.Uint32(0, v.Client)
}

// SyslogSinkFromWire reads the wire form of the record.
func SyslogSinkFromWire(d *canonical.Decoder, v *SyslogSink) {
	v.Client = d.Uint32(0)
}

// CommitToWire fills the wire form of the record.
func CommitToWire(e *canonical.Encoder, v *Commit) {
	e.Int64(0, v.Interval)
	e.Uint64(8, v.MaxBytes)
}

// CommitFromWire reads the wire form of the record.
func CommitFromWire(d *canonical.Decoder, v *Commit) {
	v.Interval = d.Int64(0)
	v.MaxBytes = d.Uint64(8)
}

// IcebergSinkToWire fills the wire form of the record.
func IcebergSinkToWire(e *canonical.Encoder, v *IcebergSink) {
	e.Uint32(0, v.Client)
	e.Uint32(4, v.Catalog)
	e.Text("table", 0, v.Table)
	e.Text("location", 1, v.Location)
	if e.Enter("commit", 2, canonical.SizeOf(2, 0)) {
		CommitToWire(e, &v.Commit)
		e.Leave()
	}
}

// IcebergSinkFromWire reads the wire form of the record.
func IcebergSinkFromWire(d *canonical.Decoder, v *IcebergSink) {
	v.Client = d.Uint32(0)
	v.Catalog = d.Uint32(4)
	v.Table = d.Text("table", 0)
	v.Location = d.Text("location", 1)
	if d.Enter("commit", 2) {
		CommitFromWire(d, &v.Commit)
		d.Leave()
	}
}

// ObjectsToWire fills the wire form of the record.
func ObjectsToWire(e *canonical.Encoder, v *Objects) {
	e.Text("location", 0, v.Location)
	e.TextList("partitions", 1, v.Partitions)
	e.Enum("compression", 0, uint8(v.Compression), 4)
	if e.Enter("commit", 2, canonical.SizeOf(2, 0)) {
		CommitToWire(e, &v.Commit)
		e.Leave()
	}
}

// ObjectsFromWire reads the wire form of the record.
func ObjectsFromWire(d *canonical.Decoder, v *Objects) {
	v.Location = d.Text("location", 0)
	v.Partitions = d.TextList("partitions", 1)
	v.Compression = Compression(d.Enum("compression", 0, 4))
	if d.Enter("commit", 2) {
		CommitFromWire(d, &v.Commit)
		d.Leave()
	}
}

// ParquetSinkToWire fills the wire form of the record.
func ParquetSinkToWire(e *canonical.Encoder, v *ParquetSink) {
	e.Uint32(0, v.Client)
	if e.Enter("objects", 0, canonical.SizeOf(1, 3)) {
		ObjectsToWire(e, &v.Objects)
		e.Leave()
	}
}

// ParquetSinkFromWire reads the wire form of the record.
func ParquetSinkFromWire(d *canonical.Decoder, v *ParquetSink) {
	v.Client = d.Uint32(0)
	if d.Enter("objects", 0) {
		ObjectsFromWire(d, &v.Objects)
		d.Leave()
	}
}

// LinesSinkToWire fills the wire form of the record.
func LinesSinkToWire(e *canonical.Encoder, v *LinesSink) {
	e.Uint32(0, v.Client)
	if e.Enter("objects", 0, canonical.SizeOf(1, 3)) {
		ObjectsToWire(e, &v.Objects)
		e.Leave()
	}
	e.Text("extension", 1, v.Extension)
}

// LinesSinkFromWire reads the wire form of the record.
func LinesSinkFromWire(d *canonical.Decoder, v *LinesSink) {
	v.Client = d.Uint32(0)
	if d.Enter("objects", 0) {
		ObjectsFromWire(d, &v.Objects)
		d.Leave()
	}
	v.Extension = d.Text("extension", 1)
}

// EmitterToWire fills the wire form of the record.
func EmitterToWire(e *canonical.Encoder, v *Emitter) {
	e.Bool(0, v.Detached)
	if e.List("inputs", 0, len(v.Inputs), canonical.SizeOf(1, 2)) {
		for i := 0; e.Element(i); i++ {
			InputToWire(e, &v.Inputs[i])
		}
	}
	e.Uint32(4, v.Schema)
	if e.List("states", 1, len(v.States), canonical.SizeOf(1, 1)) {
		for i := 0; e.Element(i); i++ {
			StateDependencyToWire(e, &v.States[i])
		}
	}
	if e.Enter("sink", 2, canonical.UnionSize()) {
		SinkToWire(e, v.Sink)
		e.Leave()
	}
	if e.Enter("delivery", 3, canonical.SizeOf(4, 1)) {
		DeliveryToWire(e, &v.Delivery)
		e.Leave()
	}
	e.Uint32(8, v.Codec)
	if e.Enter("construction", 4, v.Construction.WireSize()) {
		ConstructionToWire(e, &v.Construction)
		e.Leave()
	}
	if e.Enter("flush", 5, canonical.SizeOf(2, 0)) {
		FlushToWire(e, &v.Flush)
		e.Leave()
	}
	if e.Enter("on_error", 6, canonical.SizeOf(1, 1)) {
		ErrorPolicyToWire(e, &v.OnError)
		e.Leave()
	}
	e.Enum("general_error", 2, uint8(v.GeneralError), 3)
	e.Bool(1, v.Identifies)
}

// EmitterFromWire reads the wire form of the record.
func EmitterFromWire(d *canonical.Decoder, v *Emitter) {
	v.Detached = d.Bool(0)
	if n := d.List("inputs", 0); n > 0 {
		v.Inputs = make([]Input, n)
		for i := 0; d.Element(i); i++ {
			InputFromWire(d, &v.Inputs[i])
		}
	}
	v.Schema = d.Uint32(4)
	if n := d.List("states", 1); n > 0 {
		v.States = make([]StateDependency, n)
		for i := 0; d.Element(i); i++ {
			StateDependencyFromWire(d, &v.States[i])
		}
	}
	if d.Enter("sink", 2) {
		v.Sink = SinkFromWire(d)
		d.Leave()
	}
	if d.Enter("delivery", 3) {
		DeliveryFromWire(d, &v.Delivery)
		d.Leave()
	}
	v.Codec = d.Uint32(8)
	if d.Enter("construction", 4) {
		ConstructionFromWire(d, &v.Construction)
		d.Leave()
	}
	if d.Enter("flush", 5) {
		FlushFromWire(d, &v.Flush)
		d.Leave()
	}
	if d.Enter("on_error", 6) {
		ErrorPolicyFromWire(d, &v.OnError)
		d.Leave()
	}
	v.GeneralError = ErrorAction(d.Enum("general_error", 2, 3))
	v.Identifies = d.Bool(1)
}

// RelayNodeToWire fills the wire form of the record.
func RelayNodeToWire(e *canonical.Encoder, v *RelayNode) {
	e.Uint32(0, v.Relay)
}

// RelayNodeFromWire reads the wire form of the record.
func RelayNodeFromWire(d *canonical.Decoder, v *RelayNode) {
	v.Relay = d.Uint32(0)
}

// NodeToWire fills the wire form of the record.
func NodeToWire(e *canonical.Encoder, v *Node) {
	if e.Enter("identity", 0, canonical.SizeOf(1, 1)) {
		IdentityToWire(e, &v.Identity)
		e.Leave()
	}
	e.Bytes("schema_fingerprint", 1, v.SchemaFingerprint)
	if e.Enter("branch", 2, canonical.SizeOf(1, 0)) {
		BranchContractToWire(e, &v.Branch)
		e.Leave()
	}
	if e.Enter("placement", 3, v.Placement.WireSize()) {
		PlacementToWire(e, &v.Placement)
		e.Leave()
	}
	e.Uint32List("gate_relays", 4, v.GateRelays)
	e.Bytes("plan_identity", 5, v.PlanIdentity)
	if e.Enter("plan", 6, canonical.UnionSize()) {
		PlanToWire(e, v.Plan)
		e.Leave()
	}
	if v.State != nil && e.Enter("state", 7, v.State.WireSize()) {
		StateMeaningToWire(e, v.State)
		e.Leave()
	}
}

// NodeFromWire reads the wire form of the record.
func NodeFromWire(d *canonical.Decoder, v *Node) {
	if d.Enter("identity", 0) {
		IdentityFromWire(d, &v.Identity)
		d.Leave()
	}
	v.SchemaFingerprint = d.Bytes("schema_fingerprint", 1)
	if d.Enter("branch", 2) {
		BranchContractFromWire(d, &v.Branch)
		d.Leave()
	}
	if d.Enter("placement", 3) {
		PlacementFromWire(d, &v.Placement)
		d.Leave()
	}
	v.GateRelays = d.Uint32List("gate_relays", 4)
	v.PlanIdentity = d.Bytes("plan_identity", 5)
	if d.Enter("plan", 6) {
		v.Plan = PlanFromWire(d)
		d.Leave()
	}
	if d.Has(7) && d.Enter("state", 7) {
		v.State = new(StateMeaning)
		StateMeaningFromWire(d, v.State)
		d.Leave()
	}
}

// ExecutionRevisionToWire fills the wire form of the record.
func ExecutionRevisionToWire(e *canonical.Encoder, v *ExecutionRevision) {
	e.Text("domain", 0, v.Domain)
	e.Bytes("source_digest", 1, v.SourceDigest)
	e.Bytes("predecessor_digest", 2, v.PredecessorDigest)
	e.Bytes("handoff_fingerprint", 3, v.HandoffFingerprint)
	e.Uint64(0, v.ClusterRevision)
	e.Enum("mode", 8, uint8(v.Mode), 2)
	e.Uint64(16, v.StartVersion)
	if v.Origin != nil && e.Enter("origin", 4, canonical.SizeOf(3, 0)) {
		SourceOriginToWire(e, v.Origin)
		e.Leave()
	}
	if v.Clock != nil && e.Enter("clock", 5, canonical.SizeOf(5, 0)) {
		ClockToWire(e, v.Clock)
		e.Leave()
	}
	if e.List("schemas", 6, len(v.Schemas), canonical.SizeOf(0, 2)) {
		for i := 0; e.Element(i); i++ {
			SchemaToWire(e, &v.Schemas[i])
		}
	}
	if e.List("branches", 7, len(v.Branches), canonical.Longest(v.Branches, (*Branch).WireSize)) {
		for i := 0; e.Element(i); i++ {
			BranchToWire(e, &v.Branches[i])
		}
	}
	if e.List("relays", 8, len(v.Relays), canonical.Longest(v.Relays, (*Relay).WireSize)) {
		for i := 0; e.Element(i); i++ {
			RelayToWire(e, &v.Relays[i])
		}
	}
	if e.List("codecs", 9, len(v.Codecs), canonical.Longest(v.Codecs, (*Codec).WireSize)) {
		for i := 0; e.Element(i); i++ {
			CodecToWire(e, &v.Codecs[i])
		}
	}
	if e.List("hash_maps", 10, len(v.HashMaps), canonical.SizeOf(1, 3)) {
		for i := 0; e.Element(i); i++ {
			HashMapToWire(e, &v.HashMaps[i])
		}
	}
	if e.List("clients", 11, len(v.Clients), canonical.Longest(v.Clients, (*Client).WireSize)) {
		for i := 0; e.Element(i); i++ {
			ClientToWire(e, &v.Clients[i])
		}
	}
	if e.List("endpoints", 12, len(v.Endpoints), canonical.Longest(v.Endpoints, (*Endpoint).WireSize)) {
		for i := 0; e.Element(i); i++ {
			EndpointToWire(e, &v.Endpoints[i])
		}
	}
	if e.List("certificates", 13, len(v.Certificates), canonical.SizeOf(0, 3)) {
		for i := 0; e.Element(i); i++ {
			CertificateToWire(e, &v.Certificates[i])
		}
	}
	if e.List("nodes", 14, len(v.Nodes), canonical.Longest(v.Nodes, (*Node).WireSize)) {
		for i := 0; e.Element(i); i++ {
			NodeToWire(e, &v.Nodes[i])
		}
	}
	e.Uint64(24, v.Resumes)
}

// ExecutionRevisionFromWire reads the wire form of the record.
func ExecutionRevisionFromWire(d *canonical.Decoder, v *ExecutionRevision) {
	v.Domain = d.Text("domain", 0)
	v.SourceDigest = d.Bytes("source_digest", 1)
	v.PredecessorDigest = d.Bytes("predecessor_digest", 2)
	v.HandoffFingerprint = d.Bytes("handoff_fingerprint", 3)
	v.ClusterRevision = d.Uint64(0)
	v.Mode = BuildMode(d.Enum("mode", 8, 2))
	v.StartVersion = d.Uint64(16)
	if d.Has(4) && d.Enter("origin", 4) {
		v.Origin = new(SourceOrigin)
		SourceOriginFromWire(d, v.Origin)
		d.Leave()
	}
	if d.Has(5) && d.Enter("clock", 5) {
		v.Clock = new(Clock)
		ClockFromWire(d, v.Clock)
		d.Leave()
	}
	if n := d.List("schemas", 6); n > 0 {
		v.Schemas = make([]Schema, n)
		for i := 0; d.Element(i); i++ {
			SchemaFromWire(d, &v.Schemas[i])
		}
	}
	if n := d.List("branches", 7); n > 0 {
		v.Branches = make([]Branch, n)
		for i := 0; d.Element(i); i++ {
			BranchFromWire(d, &v.Branches[i])
		}
	}
	if n := d.List("relays", 8); n > 0 {
		v.Relays = make([]Relay, n)
		for i := 0; d.Element(i); i++ {
			RelayFromWire(d, &v.Relays[i])
		}
	}
	if n := d.List("codecs", 9); n > 0 {
		v.Codecs = make([]Codec, n)
		for i := 0; d.Element(i); i++ {
			CodecFromWire(d, &v.Codecs[i])
		}
	}
	if n := d.List("hash_maps", 10); n > 0 {
		v.HashMaps = make([]HashMap, n)
		for i := 0; d.Element(i); i++ {
			HashMapFromWire(d, &v.HashMaps[i])
		}
	}
	if n := d.List("clients", 11); n > 0 {
		v.Clients = make([]Client, n)
		for i := 0; d.Element(i); i++ {
			ClientFromWire(d, &v.Clients[i])
		}
	}
	if n := d.List("endpoints", 12); n > 0 {
		v.Endpoints = make([]Endpoint, n)
		for i := 0; d.Element(i); i++ {
			EndpointFromWire(d, &v.Endpoints[i])
		}
	}
	if n := d.List("certificates", 13); n > 0 {
		v.Certificates = make([]Certificate, n)
		for i := 0; d.Element(i); i++ {
			CertificateFromWire(d, &v.Certificates[i])
		}
	}
	if n := d.List("nodes", 14); n > 0 {
		v.Nodes = make([]Node, n)
		for i := 0; d.Element(i); i++ {
			NodeFromWire(d, &v.Nodes[i])
		}
	}
	v.Resumes = d.Uint64(24)
}

// ChangeToWire fills the wire form of the union.
func ChangeToWire(e *canonical.Encoder, value Change) {
	switch v := value.(type) {
	case *Unchanged:
		e.Variant(1, canonical.SizeOf(0, 0))
		UnchangedToWire(e, v)
	case *Install:
		e.Variant(2, canonical.SizeOf(0, 0))
		InstallToWire(e, v)
	case *Dynamic:
		e.Variant(3, canonical.SizeOf(0, 1))
		DynamicToWire(e, v)
	case *EntitySwap:
		e.Variant(4, canonical.SizeOf(0, 6))
		EntitySwapToWire(e, v)
	case *Lifecycle:
		e.Variant(5, canonical.SizeOf(1, 0))
		LifecycleToWire(e, v)
	case *Rebuild:
		e.Variant(6, canonical.SizeOf(1, 0))
		RebuildToWire(e, v)
	case *Teardown:
		e.Variant(7, canonical.SizeOf(0, 0))
		TeardownToWire(e, v)
	default:
		e.Missing()
	}
}

// ChangeFromWire reads the wire form of the union.
func ChangeFromWire(d *canonical.Decoder) Change {
	switch d.Variant(7) {
	case 1:
		v := new(Unchanged)
		UnchangedFromWire(d, v)
		return v
	case 2:
		v := new(Install)
		InstallFromWire(d, v)
		return v
	case 3:
		v := new(Dynamic)
		DynamicFromWire(d, v)
		return v
	case 4:
		v := new(EntitySwap)
		EntitySwapFromWire(d, v)
		return v
	case 5:
		v := new(Lifecycle)
		LifecycleFromWire(d, v)
		return v
	case 6:
		v := new(Rebuild)
		RebuildFromWire(d, v)
		return v
	case 7:
		v := new(Teardown)
		TeardownFromWire(d, v)
		return v
	}
	return nil
}

// StepToWire fills the wire form of the union.
func StepToWire(e *canonical.Encoder, value Step) {
	switch v := value.(type) {
	case *Load:
		e.Variant(1, canonical.SizeOf(1, 0))
		LoadToWire(e, v)
	case *ConstantInteger:
		e.Variant(2, canonical.SizeOf(1, 0))
		ConstantIntegerToWire(e, v)
	case *ConstantFloat:
		e.Variant(3, canonical.SizeOf(1, 0))
		ConstantFloatToWire(e, v)
	case *ConstantString:
		e.Variant(4, canonical.SizeOf(0, 1))
		ConstantStringToWire(e, v)
	case *ConstantBool:
		e.Variant(5, canonical.SizeOf(1, 0))
		ConstantBoolToWire(e, v)
	case *ConstantNull:
		e.Variant(6, canonical.SizeOf(0, 0))
		ConstantNullToWire(e, v)
	case *UnaryStep:
		e.Variant(7, canonical.SizeOf(1, 0))
		UnaryStepToWire(e, v)
	case *BinaryStep:
		e.Variant(8, canonical.SizeOf(2, 0))
		BinaryStepToWire(e, v)
	case *CastStep:
		e.Variant(9, v.WireSize())
		CastStepToWire(e, v)
	case *CallStep:
		e.Variant(10, canonical.SizeOf(1, 1))
		CallStepToWire(e, v)
	case *LookupStep:
		e.Variant(11, canonical.SizeOf(2, 0))
		LookupStepToWire(e, v)
	case *ArrayStep:
		e.Variant(12, canonical.SizeOf(0, 1))
		ArrayStepToWire(e, v)
	case *ChooseStep:
		e.Variant(13, canonical.SizeOf(0, 2))
		ChooseStepToWire(e, v)
	case *ScriptStep:
		e.Variant(14, canonical.SizeOf(1, 2))
		ScriptStepToWire(e, v)
	case *DocumentStep:
		e.Variant(15, canonical.SizeOf(1, 2))
		DocumentStepToWire(e, v)
	default:
		e.Missing()
	}
}

// StepFromWire reads the wire form of the union.
func StepFromWire(d *canonical.Decoder) Step {
	switch d.Variant(15) {
	case 1:
		v := new(Load)
		LoadFromWire(d, v)
		return v
	case 2:
		v := new(ConstantInteger)
		ConstantIntegerFromWire(d, v)
		return v
	case 3:
		v := new(ConstantFloat)
		ConstantFloatFromWire(d, v)
		return v
	case 4:
		v := new(ConstantString)
		ConstantStringFromWire(d, v)
		return v
	case 5:
		v := new(ConstantBool)
		ConstantBoolFromWire(d, v)
		return v
	case 6:
		v := new(ConstantNull)
		ConstantNullFromWire(d, v)
		return v
	case 7:
		v := new(UnaryStep)
		UnaryStepFromWire(d, v)
		return v
	case 8:
		v := new(BinaryStep)
		BinaryStepFromWire(d, v)
		return v
	case 9:
		v := new(CastStep)
		CastStepFromWire(d, v)
		return v
	case 10:
		v := new(CallStep)
		CallStepFromWire(d, v)
		return v
	case 11:
		v := new(LookupStep)
		LookupStepFromWire(d, v)
		return v
	case 12:
		v := new(ArrayStep)
		ArrayStepFromWire(d, v)
		return v
	case 13:
		v := new(ChooseStep)
		ChooseStepFromWire(d, v)
		return v
	case 14:
		v := new(ScriptStep)
		ScriptStepFromWire(d, v)
		return v
	case 15:
		v := new(DocumentStep)
		DocumentStepFromWire(d, v)
		return v
	}
	return nil
}

// ConstructionOperationToWire fills the wire form of the union.
func ConstructionOperationToWire(e *canonical.Encoder, value ConstructionOperation) {
	switch v := value.(type) {
	case *InheritColumn:
		e.Variant(1, canonical.SizeOf(1, 0))
		InheritColumnToWire(e, v)
	case *AssignColumn:
		e.Variant(2, v.WireSize())
		AssignColumnToWire(e, v)
	default:
		e.Missing()
	}
}

// ConstructionOperationFromWire reads the wire form of the union.
func ConstructionOperationFromWire(d *canonical.Decoder) ConstructionOperation {
	switch d.Variant(2) {
	case 1:
		v := new(InheritColumn)
		InheritColumnFromWire(d, v)
		return v
	case 2:
		v := new(AssignColumn)
		AssignColumnFromWire(d, v)
		return v
	}
	return nil
}

// CodecWireToWire fills the wire form of the union.
func CodecWireToWire(e *canonical.Encoder, value CodecWire) {
	switch v := value.(type) {
	case *FieldWire:
		e.Variant(1, canonical.SizeOf(1, 1))
		FieldWireToWire(e, v)
	case *AvroWire:
		e.Variant(2, canonical.SizeOf(0, 2))
		AvroWireToWire(e, v)
	case *DocumentWire:
		e.Variant(3, v.WireSize())
		DocumentWireToWire(e, v)
	case *ProtobufWire:
		e.Variant(4, v.WireSize())
		ProtobufWireToWire(e, v)
	case *SyslogWire:
		e.Variant(5, canonical.SizeOf(0, 0))
		SyslogWireToWire(e, v)
	case *TextWire:
		e.Variant(6, canonical.SizeOf(1, 0))
		TextWireToWire(e, v)
	case *ParquetWire:
		e.Variant(7, canonical.SizeOf(0, 0))
		ParquetWireToWire(e, v)
	default:
		e.Missing()
	}
}

// CodecWireFromWire reads the wire form of the union.
func CodecWireFromWire(d *canonical.Decoder) CodecWire {
	switch d.Variant(7) {
	case 1:
		v := new(FieldWire)
		FieldWireFromWire(d, v)
		return v
	case 2:
		v := new(AvroWire)
		AvroWireFromWire(d, v)
		return v
	case 3:
		v := new(DocumentWire)
		DocumentWireFromWire(d, v)
		return v
	case 4:
		v := new(ProtobufWire)
		ProtobufWireFromWire(d, v)
		return v
	case 5:
		v := new(SyslogWire)
		SyslogWireFromWire(d, v)
		return v
	case 6:
		v := new(TextWire)
		TextWireFromWire(d, v)
		return v
	case 7:
		v := new(ParquetWire)
		ParquetWireFromWire(d, v)
		return v
	}
	return nil
}

// SourceToWire fills the wire form of the union.
func SourceToWire(e *canonical.Encoder, value Source) {
	switch v := value.(type) {
	case *EndpointSource:
		e.Variant(1, canonical.SizeOf(1, 0))
		EndpointSourceToWire(e, v)
	case *NatsSource:
		e.Variant(2, canonical.SizeOf(2, 2))
		NatsSourceToWire(e, v)
	case *KafkaSource:
		e.Variant(3, v.WireSize())
		KafkaSourceToWire(e, v)
	case *MQTTSource:
		e.Variant(4, canonical.SizeOf(2, 1))
		MQTTSourceToWire(e, v)
	case *RedisSource:
		e.Variant(5, canonical.SizeOf(1, 1))
		RedisSourceToWire(e, v)
	case *HTTPSource:
		e.Variant(6, v.WireSize())
		HTTPSourceToWire(e, v)
	case *WebsocketsSource:
		e.Variant(7, canonical.SizeOf(1, 0))
		WebsocketsSourceToWire(e, v)
	case *ClientSource:
		e.Variant(8, canonical.SizeOf(0, 1))
		ClientSourceToWire(e, v)
	case *PrometheusSource:
		e.Variant(9, canonical.SizeOf(2, 1))
		PrometheusSourceToWire(e, v)
	case *RabbitMQSource:
		e.Variant(10, canonical.SizeOf(2, 1))
		RabbitMQSourceToWire(e, v)
	case *SyslogSource:
		e.Variant(11, canonical.SizeOf(1, 0))
		SyslogSourceToWire(e, v)
	case *ZeroMQSource:
		e.Variant(12, canonical.SizeOf(1, 0))
		ZeroMQSourceToWire(e, v)
	case *JetStreamSource:
		e.Variant(13, canonical.SizeOf(2, 3))
		JetStreamSourceToWire(e, v)
	case *RedisStreamSource:
		e.Variant(14, canonical.SizeOf(2, 3))
		RedisStreamSourceToWire(e, v)
	case *SQSSource:
		e.Variant(15, canonical.SizeOf(2, 1))
		SQSSourceToWire(e, v)
	case *PulsarSource:
		e.Variant(16, canonical.SizeOf(2, 2))
		PulsarSourceToWire(e, v)
	case *PostgresSource:
		e.Variant(17, canonical.SizeOf(1, 2))
		PostgresSourceToWire(e, v)
	case *FileSource:
		e.Variant(18, v.WireSize())
		FileSourceToWire(e, v)
	default:
		e.Missing()
	}
}

// SourceFromWire reads the wire form of the union.
func SourceFromWire(d *canonical.Decoder) Source {
	switch d.Variant(18) {
	case 1:
		v := new(EndpointSource)
		EndpointSourceFromWire(d, v)
		return v
	case 2:
		v := new(NatsSource)
		NatsSourceFromWire(d, v)
		return v
	case 3:
		v := new(KafkaSource)
		KafkaSourceFromWire(d, v)
		return v
	case 4:
		v := new(MQTTSource)
		MQTTSourceFromWire(d, v)
		return v
	case 5:
		v := new(RedisSource)
		RedisSourceFromWire(d, v)
		return v
	case 6:
		v := new(HTTPSource)
		HTTPSourceFromWire(d, v)
		return v
	case 7:
		v := new(WebsocketsSource)
		WebsocketsSourceFromWire(d, v)
		return v
	case 8:
		v := new(ClientSource)
		ClientSourceFromWire(d, v)
		return v
	case 9:
		v := new(PrometheusSource)
		PrometheusSourceFromWire(d, v)
		return v
	case 10:
		v := new(RabbitMQSource)
		RabbitMQSourceFromWire(d, v)
		return v
	case 11:
		v := new(SyslogSource)
		SyslogSourceFromWire(d, v)
		return v
	case 12:
		v := new(ZeroMQSource)
		ZeroMQSourceFromWire(d, v)
		return v
	case 13:
		v := new(JetStreamSource)
		JetStreamSourceFromWire(d, v)
		return v
	case 14:
		v := new(RedisStreamSource)
		RedisStreamSourceFromWire(d, v)
		return v
	case 15:
		v := new(SQSSource)
		SQSSourceFromWire(d, v)
		return v
	case 16:
		v := new(PulsarSource)
		PulsarSourceFromWire(d, v)
		return v
	case 17:
		v := new(PostgresSource)
		PostgresSourceFromWire(d, v)
		return v
	case 18:
		v := new(FileSource)
		FileSourceFromWire(d, v)
		return v
	}
	return nil
}

// ProcessorOperationToWire fills the wire form of the union.
func ProcessorOperationToWire(e *canonical.Encoder, value ProcessorOperation) {
	switch v := value.(type) {
	case *Junction:
		e.Variant(1, v.WireSize())
		JunctionToWire(e, v)
	case *Deduplicator:
		e.Variant(2, canonical.SizeOf(1, 2))
		DeduplicatorToWire(e, v)
	case *WindowProcessor:
		e.Variant(3, v.WireSize())
		WindowProcessorToWire(e, v)
	case *Reorderer:
		e.Variant(4, canonical.SizeOf(1, 2))
		ReordererToWire(e, v)
	case *Reingest:
		e.Variant(5, canonical.SizeOf(0, 0))
		ReingestToWire(e, v)
	case *Correlator:
		e.Variant(6, canonical.SizeOf(4, 1))
		CorrelatorToWire(e, v)
	case *Generator:
		e.Variant(7, canonical.SizeOf(1, 0))
		GeneratorToWire(e, v)
	case *Guest:
		e.Variant(8, canonical.SizeOf(3, 3))
		GuestToWire(e, v)
	case *Inference:
		e.Variant(9, canonical.SizeOf(0, 5))
		InferenceToWire(e, v)
	case *Join:
		e.Variant(10, canonical.SizeOf(8, 4))
		JoinToWire(e, v)
	case *Lookup:
		e.Variant(11, canonical.SizeOf(3, 3))
		LookupToWire(e, v)
	default:
		e.Missing()
	}
}

// ProcessorOperationFromWire reads the wire form of the union.
func ProcessorOperationFromWire(d *canonical.Decoder) ProcessorOperation {
	switch d.Variant(11) {
	case 1:
		v := new(Junction)
		JunctionFromWire(d, v)
		return v
	case 2:
		v := new(Deduplicator)
		DeduplicatorFromWire(d, v)
		return v
	case 3:
		v := new(WindowProcessor)
		WindowProcessorFromWire(d, v)
		return v
	case 4:
		v := new(Reorderer)
		ReordererFromWire(d, v)
		return v
	case 5:
		v := new(Reingest)
		ReingestFromWire(d, v)
		return v
	case 6:
		v := new(Correlator)
		CorrelatorFromWire(d, v)
		return v
	case 7:
		v := new(Generator)
		GeneratorFromWire(d, v)
		return v
	case 8:
		v := new(Guest)
		GuestFromWire(d, v)
		return v
	case 9:
		v := new(Inference)
		InferenceFromWire(d, v)
		return v
	case 10:
		v := new(Join)
		JoinFromWire(d, v)
		return v
	case 11:
		v := new(Lookup)
		LookupFromWire(d, v)
		return v
	}
	return nil
}

// LookupTargetToWire fills the wire form of the union.
func LookupTargetToWire(e *canonical.Encoder, value LookupTarget) {
	switch v := value.(type) {
	case *PostgresLookup:
		e.Variant(1, canonical.SizeOf(1, 2))
		PostgresLookupToWire(e, v)
	case *RedisLookup:
		e.Variant(2, canonical.SizeOf(1, 0))
		RedisLookupToWire(e, v)
	case *HTTPLookup:
		e.Variant(3, canonical.SizeOf(2, 1))
		HTTPLookupToWire(e, v)
	default:
		e.Missing()
	}
}

// LookupTargetFromWire reads the wire form of the union.
func LookupTargetFromWire(d *canonical.Decoder) LookupTarget {
	switch d.Variant(3) {
	case 1:
		v := new(PostgresLookup)
		PostgresLookupFromWire(d, v)
		return v
	case 2:
		v := new(RedisLookup)
		RedisLookupFromWire(d, v)
		return v
	case 3:
		v := new(HTTPLookup)
		HTTPLookupFromWire(d, v)
		return v
	}
	return nil
}

// SinkToWire fills the wire form of the union.
func SinkToWire(e *canonical.Encoder, value Sink) {
	switch v := value.(type) {
	case *KafkaSink:
		e.Variant(1, v.WireSize())
		KafkaSinkToWire(e, v)
	case *NatsSink:
		e.Variant(2, canonical.SizeOf(1, 1))
		NatsSinkToWire(e, v)
	case *PostgresSink:
		e.Variant(3, canonical.SizeOf(2, 2))
		PostgresSinkToWire(e, v)
	case *MySQLSink:
		e.Variant(4, canonical.SizeOf(2, 2))
		MySQLSinkToWire(e, v)
	case *MQTTSink:
		e.Variant(5, canonical.SizeOf(1, 1))
		MQTTSinkToWire(e, v)
	case *RedisSink:
		e.Variant(6, canonical.SizeOf(1, 1))
		RedisSinkToWire(e, v)
	case *HTTPSink:
		e.Variant(7, v.WireSize())
		HTTPSinkToWire(e, v)
	case *ClientSink:
		e.Variant(8, canonical.SizeOf(2, 1))
		ClientSinkToWire(e, v)
	case *RabbitMQSink:
		e.Variant(9, v.WireSize())
		RabbitMQSinkToWire(e, v)
	case *SentrySink:
		e.Variant(10, canonical.SizeOf(1, 0))
		SentrySinkToWire(e, v)
	case *SyslogSink:
		e.Variant(11, canonical.SizeOf(1, 0))
		SyslogSinkToWire(e, v)
	case *MongoDBSink:
		e.Variant(12, canonical.SizeOf(2, 2))
		MongoDBSinkToWire(e, v)
	case *ClickhouseSink:
		e.Variant(13, canonical.SizeOf(2, 1))
		ClickhouseSinkToWire(e, v)
	case *IcebergSink:
		e.Variant(14, canonical.SizeOf(1, 3))
		IcebergSinkToWire(e, v)
	case *ParquetSink:
		e.Variant(15, canonical.SizeOf(1, 1))
		ParquetSinkToWire(e, v)
	case *LinesSink:
		e.Variant(16, canonical.SizeOf(1, 2))
		LinesSinkToWire(e, v)
	case *ZeroMQSink:
		e.Variant(17, canonical.SizeOf(1, 0))
		ZeroMQSinkToWire(e, v)
	case *RedisStreamSink:
		e.Variant(18, canonical.SizeOf(2, 2))
		RedisStreamSinkToWire(e, v)
	case *SQSSink:
		e.Variant(19, canonical.SizeOf(1, 1))
		SQSSinkToWire(e, v)
	case *PulsarSink:
		e.Variant(20, canonical.SizeOf(1, 1))
		PulsarSinkToWire(e, v)
	default:
		e.Missing()
	}
}

// SinkFromWire reads the wire form of the union.
func SinkFromWire(d *canonical.Decoder) Sink {
	switch d.Variant(20) {
	case 1:
		v := new(KafkaSink)
		KafkaSinkFromWire(d, v)
		return v
	case 2:
		v := new(NatsSink)
		NatsSinkFromWire(d, v)
		return v
	case 3:
		v := new(PostgresSink)
		PostgresSinkFromWire(d, v)
		return v
	case 4:
		v := new(MySQLSink)
		MySQLSinkFromWire(d, v)
		return v
	case 5:
		v := new(MQTTSink)
		MQTTSinkFromWire(d, v)
		return v
	case 6:
		v := new(RedisSink)
		RedisSinkFromWire(d, v)
		return v
	case 7:
		v := new(HTTPSink)
		HTTPSinkFromWire(d, v)
		return v
	case 8:
		v := new(ClientSink)
		ClientSinkFromWire(d, v)
		return v
	case 9:
		v := new(RabbitMQSink)
		RabbitMQSinkFromWire(d, v)
		return v
	case 10:
		v := new(SentrySink)
		SentrySinkFromWire(d, v)
		return v
	case 11:
		v := new(SyslogSink)
		SyslogSinkFromWire(d, v)
		return v
	case 12:
		v := new(MongoDBSink)
		MongoDBSinkFromWire(d, v)
		return v
	case 13:
		v := new(ClickhouseSink)
		ClickhouseSinkFromWire(d, v)
		return v
	case 14:
		v := new(IcebergSink)
		IcebergSinkFromWire(d, v)
		return v
	case 15:
		v := new(ParquetSink)
		ParquetSinkFromWire(d, v)
		return v
	case 16:
		v := new(LinesSink)
		LinesSinkFromWire(d, v)
		return v
	case 17:
		v := new(ZeroMQSink)
		ZeroMQSinkFromWire(d, v)
		return v
	case 18:
		v := new(RedisStreamSink)
		RedisStreamSinkFromWire(d, v)
		return v
	case 19:
		v := new(SQSSink)
		SQSSinkFromWire(d, v)
		return v
	case 20:
		v := new(PulsarSink)
		PulsarSinkFromWire(d, v)
		return v
	}
	return nil
}

// PlanToWire fills the wire form of the union.
func PlanToWire(e *canonical.Encoder, value Plan) {
	switch v := value.(type) {
	case *RelayNode:
		e.Variant(1, canonical.SizeOf(1, 0))
		RelayNodeToWire(e, v)
	case *Ingestor:
		e.Variant(2, v.WireSize())
		IngestorToWire(e, v)
	case *Processor:
		e.Variant(3, canonical.SizeOf(1, 5))
		ProcessorToWire(e, v)
	case *Emitter:
		e.Variant(4, v.WireSize())
		EmitterToWire(e, v)
	default:
		e.Missing()
	}
}

// PlanFromWire reads the wire form of the union.
func PlanFromWire(d *canonical.Decoder) Plan {
	switch d.Variant(4) {
	case 1:
		v := new(RelayNode)
		RelayNodeFromWire(d, v)
		return v
	case 2:
		v := new(Ingestor)
		IngestorFromWire(d, v)
		return v
	case 3:
		v := new(Processor)
		ProcessorFromWire(d, v)
		return v
	case 4:
		v := new(Emitter)
		EmitterFromWire(d, v)
		return v
	}
	return nil
}
