// Code generated from spec/ by go generate. DO NOT EDIT.

package datatype

import "nervix/generated/canonical"

// TypeToWire fills the wire form of the record.
func TypeToWire(e *canonical.Encoder, v *Type) {
	e.Enum("kind", 0, uint8(v.Kind), 16)
	if v.Element != nil && e.Enter("element", 0, canonical.SizeOf(1, 1)) {
		TypeToWire(e, v.Element)
		e.Leave()
	}
	e.Uint32(4, v.Length)
}

// TypeFromWire reads the wire form of the record.
func TypeFromWire(d *canonical.Decoder, v *Type) {
	v.Kind = Kind(d.Enum("kind", 0, 16))
	if d.Has(0) && d.Enter("element", 0) {
		v.Element = new(Type)
		TypeFromWire(d, v.Element)
		d.Leave()
	}
	v.Length = d.Uint32(4)
}
