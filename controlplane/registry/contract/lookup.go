package contract

import (
	"nervix/controlplane/registry/typing"
	"nervix/generated/failure"
	"nervix/generated/model"
)

// VisitHashMap checks the key field of a lookup table and that its codec decodes.
func (r *resolver) VisitHashMap(m *model.HashMap) Contract {
	r.external("path", "PATH", m.Path)
	codec := r.codec(m.Codec)
	if codec == nil {
		return &Static{}
	}
	r.decodes("codec", codec)
	index, known := codec.Shape.Find(m.KeyField)
	if !known {
		r.report.Add("key_field", codec.Shape.Unknown(m.KeyField))
	} else if kind := codec.Shape.Fields[index].Type; !typing.HasEquality(kind) {
		r.report.Add("key_field", &failure.UnsupportedType{Construct: "KEY of a hash map", Type: typing.TypeText(kind)})
	}
	return &Static{}
}
