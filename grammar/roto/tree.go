package roto

// Span is a range of bytes in the code; End is exclusive.
type Span struct{ Start, End int }

// Error is a mistake in the code.
type Error struct {
	Span
	Reason string
	// Advice may be empty.
	Advice string
}

func (e *Error) Error() string { return e.Reason }

// Outside returns the refusal of a part of Roto that the subset lacks.
func Outside(at Span, what string) *Error {
	return &Error{at, what + " is outside of the subset of Roto that runs here", "a WASM processor runs any code"}
}

// Name is a word with its place.
type Name struct {
	Span
	Text string
}

// ItemKind tells what an item declares.
type ItemKind uint8

// The kinds of items.
const (
	Function ItemKind = iota
	Constant
	Test
)

// Item is a declaration at the top of the code.
type Item struct {
	Kind       ItemKind
	Name       Name
	Parameters []Parameter
	// Result is nil where none is written.
	Result *Type
	Body   *Node
}

// Parameter is one of a function.
type Parameter struct {
	Name Name
	Type *Type
}

// Type is a written type. T? is Option[T], and the name of the unit type is ().
type Type struct {
	Name Name
	// Of is the type in square brackets; nil without one.
	Of *Type
}

// Kind tells what a node is, and so what its members mean.
type Kind uint8

// The kinds of nodes.
const (
	Integer  Kind = iota // Text has the digits, with a sign and 0x; Type is the suffix, or nil
	Float                // likewise
	Truth                // Text is true or false
	Char                 // Text is the character
	String               // Text is the value
	Format               // Parts are the texts and the values
	Unit                 // ()
	List                 // Parts are the elements
	Variable             // Text is the name
	Call                 // Text is the name, with its type in front as in List.new; Parts are the arguments
	Method               // Text is the name; Parts are the receiver and the arguments
	Unary                // Text is the operator
	Binary               // Text is the operator
	Try                  // Parts[0]?
	Block                // Parts are the statements and the value, which is Unit where none is written
	Let                  // Text is the name, Type may be nil, and Parts[0] is the value
	Assign               // Text is the name; x += e is x = x + e
	If                   // Parts are the condition, the block, and perhaps what follows else
	While                // Parts are the condition and the block
	For                  // Text is the variable; Parts are the list and the block
	Match                // Parts are the value and its arms
	Arm                  // Text is Some, None or _; Parts are the Variable of Some or Unit, the guard or Unit, and the value
	Return               // Parts[0] is the value, or Unit
	Verdict              // Text is accept or reject
)

// Node is an expression or a statement.
type Node struct {
	Kind Kind
	Span
	// Word is the place of its name, operator or keyword.
	Word  Span
	Text  string
	Type  *Type
	Parts []*Node
}
