package record

import (
	"github.com/dave/jennifer/jen"

	"nervix/gen/emit"
)

const canonicalPath = "nervix/generated/canonical"

func canonical(name string) *jen.Statement { return jen.Qual(canonicalPath, name) }

func encoderParameter() *jen.Statement { return jen.Id("e").Op("*").Qual(canonicalPath, "Encoder") }

func decoderParameter() *jen.Statement { return jen.Id("d").Op("*").Qual(canonicalPath, "Decoder") }

// encoder and decoder call a method of those parameters.
func encoder(method string, arguments ...jen.Code) *jen.Statement {
	return jen.Id("e").Dot(method).Call(arguments...)
}

func decoder(method string, arguments ...jen.Code) *jen.Statement {
	return jen.Id("d").Dot(method).Call(arguments...)
}

// scalarMethods name the methods of the encoder and the decoder for the spec's scalar types.
var scalarMethods = map[string]string{
	"bool": "Bool", "u8": "Uint8", "u16": "Uint16", "u32": "Uint32", "u64": "Uint64",
	"i32": "Int32", "i64": "Int64", "f64": "Float64", "string": "Text", "bytes": "Bytes",
}

// emitWire writes the conversion between records and their wire form. These are functions and not
// methods for the reason that package canonical gives.
func emitWire(p *pkg) *jen.File {
	file := p.newFile()
	for _, def := range p.structs {
		record := jen.Id("v").Op("*").Id(def.Name)
		file.Add(emit.Doc(def.Name + "ToWire fills the wire form of the record."))
		file.Func().Id(def.Name+"ToWire").Params(encoderParameter(), record).BlockFunc(func(group *jen.Group) {
			for _, field := range def.fields {
				group.Add(field.toWire())
			}
		})
		file.Add(emit.Doc(def.Name + "FromWire reads the wire form of the record."))
		file.Func().Id(def.Name+"FromWire").Params(decoderParameter(), record).BlockFunc(func(group *jen.Group) {
			for _, field := range def.fields {
				group.Add(field.fromWire())
			}
		})
	}
	for _, union := range p.unions {
		emitUnionWire(file, union)
	}
	return file
}

func emitUnionWire(file *jen.File, union *unionDef) {
	file.Add(emit.Doc(union.Name + "ToWire fills the wire form of the union."))
	file.Func().Id(union.Name+"ToWire").Params(encoderParameter(), jen.Id("value").Id(union.Name)).Block(
		jen.Switch(jen.Id("v").Op(":=").Id("value").Assert(jen.Type())).BlockFunc(func(group *jen.Group) {
			for i, variant := range union.variants {
				group.Case(jen.Op("*").Id(variant.Name)).Block(
					encoder("Variant", jen.Lit(i+1), variant.size(jen.Id("v"))),
					jen.Id(variant.Name+"ToWire").Call(jen.Id("e"), jen.Id("v")),
				)
			}
			group.Default().Block(encoder("Missing"))
		}),
	)
	file.Add(emit.Doc(union.Name + "FromWire reads the wire form of the union."))
	file.Func().Id(union.Name+"FromWire").Params(decoderParameter()).Id(union.Name).Block(
		jen.Switch(decoder("Variant", jen.Lit(len(union.variants)))).BlockFunc(func(group *jen.Group) {
			for i, variant := range union.variants {
				group.Case(jen.Lit(i+1)).Block(
					jen.Id("v").Op(":=").New(jen.Id(variant.Name)),
					jen.Id(variant.Name+"FromWire").Call(jen.Id("d"), jen.Id("v")),
					jen.Return(jen.Id("v")),
				)
			}
		}),
		jen.Return(jen.Nil()),
	)
}

// code is the Go form of the extent.
func (e extent) code() *jen.Statement {
	return canonical("SizeOf").Call(jen.Lit(e.words), jen.Lit(e.pointers))
}

// size is the room that a value of the struct takes.
func (s *structDef) size(value *jen.Statement) *jen.Statement {
	if s.grown() {
		return value.Clone().Dot("WireSize").Call()
	}
	return extentOf(s.fields...).code()
}

// size is the room that a record or union takes, or each element of a list of them.
func (r typeRef) size(value *jen.Statement) *jen.Statement {
	if r.shape == unionShape {
		return canonical("UnionSize").Call()
	}
	def := r.home.structNamed(r.name)
	if r.list && def.grown() {
		return canonical("Longest").Call(value, jen.Parens(jen.Op("*").Add(r.element())).Dot("WireSize"))
	}
	return def.size(value)
}

// address is what the encoder and the decoder find the field by: its path where it can have a fault,
// and its pointer, its byte or, for a truth value, its bit.
func (f *fieldDef) address(more ...jen.Code) []jen.Code {
	var address []jen.Code
	if f.slot.pointer || f.resolved.shape == enumShape {
		address = append(address, jen.Lit(f.path()))
	}
	at := f.slot.at
	if !f.slot.pointer && f.resolved.name != "bool" {
		at /= 8
	}
	return append(append(address, jen.Lit(at)), more...)
}

// total is the number of values of an enum.
func (r typeRef) total() *jen.Statement { return jen.Lit(len(r.home.enumNamed(r.name).Values)) }

// eachElement runs a statement for the elements of the list that a walk has entered.
func eachElement(walk func(string, ...jen.Code) *jen.Statement, body jen.Code) *jen.Statement {
	return jen.For(jen.Id("i").Op(":=").Lit(0), walk("Element", jen.Id("i")), jen.Id("i").Op("++")).Block(body)
}

// toWire writes one field of v.
func (f *fieldDef) toWire() *jen.Statement {
	ref, value := f.resolved, jen.Id("v").Dot(f.Name)
	switch {
	case ref.list && ref.shape == scalarShape:
		return encoder(scalarMethods[ref.name]+"List", f.address(value)...)
	case ref.list && ref.shape == enumShape:
		return canonical("PutEnums").Call(jen.Id("e"), jen.List(f.address(value, ref.total())...))
	case ref.list:
		return jen.If(encoder("List", f.address(jen.Len(value), ref.size(value))...)).Block(
			eachElement(encoder, ref.putNested(value.Clone().Index(jen.Id("i")))))
	case ref.shape == structShape || ref.shape == unionShape:
		entered := encoder("Enter", f.address(ref.size(value))...)
		if ref.optional {
			entered = value.Clone().Op("!=").Nil().Op("&&").Add(entered)
		}
		return jen.If(entered).Block(ref.putNested(value), encoder("Leave"))
	case ref.optional:
		return jen.If(value.Clone().Op("!=").Nil()).Block(
			encoder("Bool", jen.Lit(f.flag.at), jen.True()),
			f.putScalar(jen.Op("*").Add(value)),
		)
	}
	return f.putScalar(value)
}

// putNested fills the record or union that was entered.
func (r typeRef) putNested(value *jen.Statement) *jen.Statement {
	if r.shape == structShape && !r.optional {
		value = jen.Op("&").Add(value)
	}
	return r.conversion("ToWire").Call(jen.Id("e"), value)
}

// putScalar writes a scalar or enum.
func (f *fieldDef) putScalar(value *jen.Statement) *jen.Statement {
	if f.resolved.shape == enumShape {
		return encoder("Enum", f.address(jen.Uint8().Call(value), f.resolved.total())...)
	}
	return encoder(scalarMethods[f.resolved.name], f.address(value)...)
}

// fromWire reads one field into v.
func (f *fieldDef) fromWire() *jen.Statement {
	ref, target := f.resolved, jen.Id("v").Dot(f.Name)
	assign := func(value jen.Code) *jen.Statement { return target.Clone().Op("=").Add(value) }
	switch {
	case ref.list && ref.shape == scalarShape:
		return assign(decoder(scalarMethods[ref.name]+"List", f.address()...))
	case ref.list && ref.shape == enumShape:
		return assign(canonical("Enums").Types(ref.element()).Call(jen.Id("d"), jen.List(f.address(ref.total())...)))
	case ref.list:
		return jen.If(jen.Id("n").Op(":=").Add(decoder("List", f.address()...)), jen.Id("n").Op(">").Lit(0)).Block(
			assign(jen.Make(ref.goType(), jen.Id("n"))),
			eachElement(decoder, ref.readNested(target.Clone().Index(jen.Id("i")))),
		)
	case ref.shape == structShape || ref.shape == unionShape:
		entered := decoder("Enter", f.address()...)
		if ref.optional {
			entered = decoder("Has", jen.Lit(f.slot.at)).Op("&&").Add(entered)
		}
		return jen.If(entered).BlockFunc(func(group *jen.Group) {
			if ref.optional && ref.shape == structShape {
				group.Add(assign(jen.New(ref.element())))
			}
			group.Add(ref.readNested(target))
			group.Add(decoder("Leave"))
		})
	case ref.optional:
		return jen.If(decoder("Bool", jen.Lit(f.flag.at))).Block(assign(jen.New(f.scalar())))
	}
	return assign(f.scalar())
}

// readNested reads the record or union that was entered.
func (r typeRef) readNested(target *jen.Statement) *jen.Statement {
	if r.shape == unionShape {
		return target.Clone().Op("=").Add(r.conversion("FromWire")).Call(jen.Id("d"))
	}
	if !r.optional {
		target = jen.Op("&").Add(target)
	}
	return r.conversion("FromWire").Call(jen.Id("d"), target)
}

// scalar reads a scalar or enum.
func (f *fieldDef) scalar() *jen.Statement {
	if f.resolved.shape == enumShape {
		return f.resolved.element().Call(decoder("Enum", f.address(f.resolved.total())...))
	}
	return decoder(scalarMethods[f.resolved.name], f.address()...)
}

// conversion names a generated function of a record or union, such as ExpressionToWire.
func (r typeRef) conversion(suffix string) *jen.Statement {
	return jen.Qual(r.home.importPath(), r.name+suffix)
}

// emitCodec writes Encode, Decode and Digest of the roots, and the size of the records that have grown.
func emitCodec(p *pkg) *jen.File {
	file := p.newFile()
	for _, def := range p.structs {
		if def.grown() {
			def.emitSize(file)
		}
		if p.isRoot(def.Name) {
			emitStructCodec(file, def)
		}
	}
	for _, union := range p.unions {
		if p.isRoot(union.Name) {
			emitUnionCodec(file, union.Name)
		}
	}
	return file
}

func emitStructCodec(file *jen.File, def *structDef) {
	v := jen.Id("v").Op("*").Id(def.Name)
	encoded := jen.Id("v").Dot("Encode").Call()
	file.Add(emit.Doc("Encode gives the canonical bytes; it fails for values that the spec does not admit."))
	file.Func().Params(v).Id("Encode").Params().Add(encodeBody(def.Name, def.size(jen.Id("v"))))
	emitDecode(file, def.Name, jen.Op("*").Id(def.Name), encoded,
		jen.Id("v").Op(":=").New(jen.Id(def.Name)).Line().Id(def.Name+"FromWire").Call(jen.Id("d"), jen.Id("v")))
	file.Add(emit.Doc("Digest gives the BLAKE3 digest of the canonical bytes; it fails when Encode does."))
	file.Func().Params(v).Id("Digest").Params().Add(digestBody(encoded))
}

func emitUnionCodec(file *jen.File, name string) {
	v := jen.Id("v").Id(name)
	encoded := jen.Id("Encode" + name).Call(jen.Id("v"))
	file.Add(emit.Doc("Encode" + name + " gives the canonical bytes; it fails for values that the spec does not admit."))
	file.Func().Id("Encode" + name).Params(v).Add(encodeBody(name, canonical("UnionSize").Call()))
	emitDecode(file, name, jen.Id(name), encoded, jen.Id("v").Op(":=").Id(name+"FromWire").Call(jen.Id("d")))
	file.Add(emit.Doc("Digest" + name + " gives the BLAKE3 digest of the canonical bytes; it fails when Encode" + name + " does."))
	file.Func().Id("Digest" + name).Params(v).Add(digestBody(encoded))
}

// encodeBody is the results and the body of a function that encodes v.
func encodeBody(name string, size jen.Code) *jen.Statement {
	return jen.Params(jen.Index().Byte(), jen.Error()).Block(
		jen.Id("e").Op(":=").Add(canonical("NewEncoder")).Call(jen.Lit(name), size),
		jen.Id(name+"ToWire").Call(jen.Id("e"), jen.Id("v")),
		jen.Return(encoder("Finish")),
	)
}

// digestBody is the results and the body of a function that digests an encoding.
func digestBody(encoded jen.Code) *jen.Statement {
	return jen.Params(jen.Index(jen.Lit(32)).Byte(), jen.Error()).Block(jen.Return(canonical("Digest").Call(encoded)))
}

// emitDecode writes the function that reads v and encodes it again, which proves that the bytes are canonical.
func emitDecode(file *jen.File, name string, form, encoded, read jen.Code) {
	file.Add(emit.Doc("Decode" + name + " reads canonical bytes and refuses any others with a *canonical.Error."))
	file.Func().Id("Decode"+name).Params(jen.Id("data").Index().Byte()).Params(form, jen.Error()).Block(
		jen.Id("d").Op(":=").Add(canonical("NewDecoder")).Call(jen.Lit(name), jen.Id("data")),
		read,
		jen.If(decoder("Err").Op("!=").Nil().Op("||").Op("!").Add(decoder("Canonical", encoded))).Block(jen.Return(jen.Nil(), decoder("Err"))),
		jen.Return(jen.Id("v"), jen.Nil()),
	)
}
