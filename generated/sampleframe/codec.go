// Code generated from spec/ by go generate. DO NOT EDIT.

package sampleframe

import (
	flatbuffers "github.com/google/flatbuffers/go"
)

// Decode verifies a frame and copies it into values. Byte vectors alias the frame.
// The error is a *MalformedError.
func Decode(frame []byte, limits Limits) (*Frame, error) {
	if err := Verify(frame, limits); err != nil {
		return nil, err
	}
	value := View(frame).Unpack()
	return &value, nil
}

// Encode gives the bytes of a frame. What a receiver with the same limits would refuse is
// refused here, with the same *MalformedError, and so is what its release has no form for.
func Encode(value *Frame, limits Limits) ([]byte, error) { return EncodeHead(value, nil, limits) }

// EncodeHead is Encode without a copy of tail, which is empty or a byte vector of the value: the frame is the result
// followed by tail. Only the limit of the frame bounds tail, not that of its field.
func EncodeHead(value *Frame, tail []byte, limits Limits) ([]byte, error) {
	p := takePacker(limits)
	defer p.release()
	p.leaveOut(tail)
	p.FinishWithFileIdentifier(p.packFrame(value), []byte(Identifier))
	if p.left < 0 {
		return nil, &MalformedError{Problem: ProblemSize}
	}
	if p.refused != nil {
		return nil, p.refused
	}
	frame := p.FinishedBytes()
	if err := Verify(frame, limits); err != nil {
		return nil, err
	}
	return p.head(frame)
}

// Unpack copies the table into a value.
func (v NodeView) Unpack() Node {
	var x Node
	x.Name = v.Name()
	x.Colour = v.Colour()
	x.Age = v.Age()
	if n := v.PartsLen(); n > 0 {
		x.Parts = make([]Node, n)
		for i := range x.Parts {
			x.Parts[i] = v.Parts(i).Unpack()
		}
	}
	return x
}

func (p *packer) packNode(x *Node) flatbuffers.UOffsetT {
	if x == nil || !p.spend(4) {
		return 0
	}
	if !p.knows(1) {
		older := *x
		if !p.knows(1) {
			older.Age = Node{}.Age
		}
		if !p.knows(1) {
			older.Parts = Node{}.Parts
		}
		x = &older
	}
	if x.Colour >= 1 && !p.knows(1) {
		p.refuse("Node", "colour")
	}
	fieldName := p.text(x.Name, false)
	fieldParts := p.vector(len(x.Parts), false, func(i int) flatbuffers.UOffsetT { return p.packNode(&x.Parts[i]) })
	p.StartObject(4)
	p.PrependUOffsetTSlot(0, fieldName, 0)
	p.PrependByteSlot(1, byte(x.Colour), 0)
	p.PrependUint32Slot(2, x.Age, 0)
	p.PrependUOffsetTSlot(3, fieldParts, 0)
	return p.EndObject()
}

// Unpack copies the table into a value.
func (v EmptyView) Unpack() Empty {
	var x Empty
	return x
}

func (p *packer) packEmpty(x *Empty) flatbuffers.UOffsetT {
	if x == nil || !p.spend(4) {
		return 0
	}
	p.StartObject(0)
	return p.EndObject()
}

// Unpack copies the table into a value.
func (v FrameView) Unpack() Frame {
	var x Frame
	switch v.ContentTag() {
	case ContentTagNone:
	case ContentTagNode:
		value := v.ContentNode().Unpack()
		x.Content = &value
	case ContentTagEmpty:
		value := v.ContentEmpty().Unpack()
		x.Content = &value
	}
	return x
}

func (p *packer) packFrame(x *Frame) flatbuffers.UOffsetT {
	if x == nil || !p.spend(4) {
		return 0
	}
	var fieldContent packedContent
	if x.Content != nil {
		fieldContent.packer = p
		x.Content.visitContent(&fieldContent)
	}
	p.StartObject(2)
	p.PrependByteSlot(0, byte(fieldContent.tag), 0)
	p.PrependUOffsetTSlot(1, fieldContent.offset, 0)
	return p.EndObject()
}

// packedContent packs one variant.
type packedContent struct {
	EveryContent
	packer *packer
	tag    ContentTag
	offset flatbuffers.UOffsetT
}

func (u *packedContent) Node(x *Node) {
	u.tag, u.offset = ContentTagNode, u.packer.packNode(x)
}

func (u *packedContent) Empty(x *Empty) {
	if !u.packer.knows(1) {
		u.packer.refuse("Empty", "")
	}
	u.tag, u.offset = ContentTagEmpty, u.packer.packEmpty(x)
}
