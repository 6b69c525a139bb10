// Code generated from spec/ by go generate. DO NOT EDIT.

package sampleframe

// Node: One part of a tree.
type Node struct {
	// Its name.
	// At most 64 bytes.
	Name string
	// Its colour.
	Colour Colour
	// Its age. Came later.
	Age uint32
	// Its parts. Came later.
	// At most 8 elements.
	Parts []Node
}

// Empty: Nothing at all. Came later.
type Empty struct {
}

// Frame: One frame.
type Frame struct {
	// What it says.
	Content Content
}

// Content: What a frame says.
// It is implemented by pointers to its variants only.
type Content interface {
	visitContent(visitor ContentVisitor)
}

// ContentTag tells which variant a Content holds.
type ContentTag uint8

// Tags of Content.
const (
	// ContentTagNone is the tag of an absent union.
	ContentTagNone ContentTag = 0
	// ContentTagNode is the tag of *Node.
	ContentTagNode ContentTag = 1
	// ContentTagEmpty is the tag of *Empty.
	ContentTagEmpty ContentTag = 2
)

// ContentVisitor has one method for every variant that Content had in release 1.
// The later ones reach only a FullContentVisitor.
type ContentVisitor interface {
	// Node receives a *Node.
	Node(*Node)
}

// EveryContent is embedded by a visitor that shall stop compiling when Content gains a variant.
type EveryContent struct{}

func (EveryContent) everyContent() {}

// FullContentVisitor has one method for every variant of Content. It is implemented by embedding EveryContent.
type FullContentVisitor interface {
	ContentVisitor
	everyContent()
	// Empty receives a *Empty.
	Empty(*Empty)
}

// VisitContent calls the visitor's method for the variant. The value must not be nil.
func VisitContent(value Content, visitor ContentVisitor) { value.visitContent(visitor) }

func (x *Node) visitContent(visitor ContentVisitor) { visitor.Node(x) }

func (x *Empty) visitContent(visitor ContentVisitor) {
	if full, is := visitor.(FullContentVisitor); is {
		full.Empty(x)
	}
}
