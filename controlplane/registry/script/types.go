package script

import (
	"maps"
	"slices"
	"strings"

	"nervix/generated/datatype"
	"nervix/grammar/near"
	"nervix/grammar/roto"
)

// class is a set of the types that a variable may still become.
type class uint8

const (
	integers class = 1 << iota
	floats
	others
	numbers  = integers | floats
	anything = numbers | others
)

// term is a type, or without a name a variable for one. A type has at most one argument, so unify binds at most
// one variable, as its last act: a unification that fails has changed nothing.
type term struct {
	name  string
	of    *term
	class class
	bound *term
}

// The types with an argument.
const (
	option = "Option"
	list   = "List"
	column = "Column"
)

var (
	unit      = &term{name: "()"}
	boolean   = &term{name: "bool"}
	text      = &term{name: "String"}
	character = &term{name: "char"}
	anyColumn = &term{name: "AnyColumn"}
)

// scalars are the names of the scalar kinds, and stems those in the names of their columns.
var (
	scalars = []string{"u8", "i8", "u16", "i16", "u32", "i32", "u64", "i64", "f32", "f64", "bool", "String", "Timestamp"}
	stems   = []string{"U8", "I8", "U16", "I16", "U32", "I32", "U64", "I64", "F32", "F64", "Bool", "String", "Datetime"}
)

// named are the types that are written without an argument.
var named = func() map[string]*term {
	all := map[string]*term{}
	for _, name := range []string{"()", "char", "AnyColumn", "BoolColumnBuilder", "StringBytes", "StringChars", "StringCase"} {
		all[name] = &term{name: name}
	}
	for kind, name := range scalars {
		all[name] = &term{name: name}
		all[stems[kind]+column] = of(column, all[name])
		all["Vec"+stems[kind]+column] = of(column, of(list, all[name]))
	}
	return all
}()

// foreign are types and functions of Roto that the subset lacks.
var foreign = []string{"IpAddr", "Prefix", "Asn", "StringBuf", "Ok", "Err", "print"}

func of(name string, argument *term) *term { return &term{name: name, of: argument} }

func unknown(c class) *term { return &term{class: c} }

func (t *term) resolved() *term {
	root := t
	for root.bound != nil {
		root = root.bound
	}
	for t.bound != nil {
		t.bound, t = root, t.bound
	}
	return root
}

// kind returns that of a scalar; a char is a U32.
func (t *term) kind() (_ datatype.Kind, scalar bool) {
	if t.name == character.name {
		return datatype.KindU32, true
	}
	kind := slices.Index(scalars, t.name)
	return datatype.Kind(max(kind, 0)), kind >= 0
}

func (t *term) classOf() class {
	switch kind := slices.Index(scalars, t.name); {
	case t.name == "":
		return t.class
	case kind < 0 || kind > int(datatype.KindF64):
		return others
	case kind <= int(datatype.KindI64):
		return integers
	}
	return floats
}

// unify makes two types the same, and reports whether they can be.
func unify(a, b *term) bool {
	if a, b = a.resolved(), b.resolved(); b.name == "" {
		a, b = b, a
	}
	switch {
	case a == b:
		return true
	case a.name != "":
		return a.name == b.name && (a.of == nil || unify(a.of, b.of))
	case a.class&b.classOf() == 0 || b.innermost() == a:
		return false
	case b.name == "":
		b.class &= a.class
	}
	a.bound = b
	return true
}

func (t *term) innermost() *term {
	for t = t.resolved(); t.of != nil; {
		t = t.of.resolved()
	}
	return t
}

func (t *term) deeperThan(levels int) bool {
	for ; t != nil && levels >= 0; levels-- {
		t = t.resolved().of
	}
	return levels < 0
}

// settled returns the type once nothing more can be learnt of it.
func (t *term) settled() *term {
	switch t = t.resolved(); {
	case t.name != "":
		return t
	case t.class == anything:
		t.bound = unit
	case t.class == floats:
		t.bound = named["f64"]
	default:
		t.bound = named["i32"]
	}
	return t.bound
}

// String returns the type as it is written, to a depth that a message can hold.
func (t *term) String() string { return t.write(8) }

func (t *term) write(depth int) string {
	switch t = t.resolved(); {
	case depth == 0:
		return "…"
	case t.name == "":
		return map[class]string{integers: "{integer}", floats: "{float}", numbers: "{number}", anything: "_"}[t.class]
	case t.name == option:
		return t.of.write(depth-1) + "?"
	case t.name == column:
		if kind, scalar := t.innermost().kind(); scalar && t.of.resolved().name == list {
			return "Vec" + stems[kind] + column
		} else if scalar {
			return stems[kind] + column
		}
	case t.of == nil:
		return t.name
	}
	return t.name + "[" + t.of.write(depth-1) + "]"
}

// variables are the letters of the signatures of methods.
var variables = map[string]class{"T": anything, "N": numbers, "F": floats}

// written returns the type that is written; nil is (). Only a signature of a method has letters.
func written(t *roto.Type, letters map[string]*term) *term {
	if t == nil {
		return unit
	}
	name := t.Name.Text
	generic := name == option || name == list || name == column && letters != nil
	switch {
	case generic && t.Of != nil:
		return of(name, written(t.Of, letters))
	case generic:
		fail(t.Name.Span, name+" needs the type of its content", "write "+name+"[T]")
	case letters != nil && variables[name] != 0:
		if letters[name] == nil {
			letters[name] = unknown(variables[name])
		}
		return letters[name]
	case named[name] == nil:
		lacking(t.Name, "type", slices.Sorted(maps.Keys(named)))
	case t.Of != nil:
		fail(t.Name.Span, name+" takes no type in brackets", "")
	}
	return named[name]
}

// lacking fails for a name that is none of the known ones.
func lacking(name roto.Name, what string, known []string) {
	if slices.Contains(foreign, name.Text) {
		panic(roto.Outside(name.Span, "'"+name.Text+"'"))
	}
	fail(name.Span, "unknown "+what+" '"+name.Text+"'", suggestion(name.Text, known))
}

func suggestion(name string, known []string) string {
	nearest := near.Nearest(name, known)
	if i := slices.IndexFunc(known, func(other string) bool { return strings.EqualFold(name, other) }); i >= 0 {
		nearest = known[i]
	}
	if nearest == "" {
		return ""
	}
	return "did you mean '" + nearest + "'?"
}

// columnOf returns the type of a column of an argument or a result.
func columnOf(t *datatype.Type) *term {
	switch {
	case t.Element == nil:
		return named[stems[t.Kind]+column]
	case t.Element.Element == nil:
		return named["Vec"+stems[t.Element.Kind]+column]
	}
	return anyColumn
}

// valueOf returns the type of one row of it; nil for collections of collections.
func valueOf(t *datatype.Type, optional bool) *term {
	value := columnOf(t).of
	if value != nil && optional {
		return of(option, value)
	}
	return value
}
