package script

import (
	"fmt"
	"sync"

	"nervix/generated/failure"
	"nervix/generated/method"
	"nervix/generated/revision"
	"nervix/grammar/roto"
)

// methodTypes has the parameters of each method, and then its result.
var methodTypes = sync.OnceValue(func() [][]*roto.Type {
	all := make([][]*roto.Type, len(method.All))
	for i, m := range method.All {
		for _, text := range append(append([]string(nil), m.Parameters...), m.Result) {
			parsed, mistake := roto.ParseType(text)
			if mistake != nil {
				panic(fmt.Sprintf("script: the signature of %s: %v", m.Name, mistake))
			}
			all[i] = append(all[i], parsed)
		}
	}
	return all
})

// signatureOf returns the types of a method, with new variables for its letters.
func signatureOf(m *method.Method) (signature []*term) {
	letters := map[string]*term{}
	for _, t := range methodTypes()[m.ID] {
		signature = append(signature, written(t, letters))
	}
	return signature
}

// methodOf finds the method of a type, or with a nil type a function; nil for none.
func methodOf(receiver *term, name string) (*method.Method, []*term) {
	for i := range method.All {
		if m := &method.All[i]; m.Name == name && m.Receives == (receiver != nil) {
			if signature := signatureOf(m); receiver == nil || unify(signature[0], receiver) {
				return m, signature
			}
		}
	}
	return nil, nil
}

// namesOf lists what methodOf finds.
func namesOf(receiver *term) (names []string) {
	for i := range method.All {
		m := &method.All[i]
		if m.Receives == (receiver != nil) && (receiver == nil || unify(signatureOf(m)[0], receiver.copied())) {
			names = append(names, m.Name)
		}
	}
	return names
}

// copied returns the type with a variable of its own.
func (t *term) copied() *term {
	made := *t.resolved()
	if made.of != nil {
		made.of = made.of.copied()
	}
	return &made
}

func (b *body) call(n *roto.Node) value {
	if n.Text == "Some" {
		content := unknown(anything)
		return b.emit(n, revision.ScriptOperationSome, 0, of(option, content), b.arguments(n, n.Parts, []*term{content, nil})...)
	}
	if i, declared := b.declared[n.Text]; declared && b.items[i].Kind == roto.Function {
		signature := b.signatures[i]
		return b.emit(n, revision.ScriptOperationCall, uint64(i), signature[len(signature)-1], b.arguments(n, n.Parts, signature)...)
	}
	found, signature := methodOf(nil, n.Text)
	if found == nil {
		lacking(roto.Name{Span: n.Word, Text: n.Text}, "function", append(b.names(roto.Function), namesOf(nil)...))
	}
	return b.invoke(n, found, signature, b.arguments(n, n.Parts, signature))
}

func (b *body) method(n *roto.Node) value {
	receiver := b.check(n.Parts[0])
	if receiver.is.resolved().class == anything {
		fail(n.Parts[0].Span, "the type of this value is not known here", "write it where the variable begins, as in let names: List[String] = []")
	}
	found, signature := methodOf(receiver.is, n.Text)
	if found == nil {
		fail(n.Word, receiver.is.String()+" has no method '"+n.Text+"'", suggestion(n.Text, namesOf(receiver.is)))
	}
	made := b.invoke(n, found, signature, append([]value{receiver}, b.arguments(n, n.Parts[1:], signature[1:])...))
	return b.later(made, func(node *revision.ScriptNode) {
		kind, comparable := content(receiver.is)
		if node.Kind = kind; found.ID == method.ListContains && !comparable {
			fail(n.Word, "the elements of "+receiver.is.String()+" cannot be compared", "")
		}
	})
}

// arguments checks those of a call against a signature, which ends with its result.
func (b *body) arguments(n *roto.Node, given []*roto.Node, signature []*term) []value {
	if len(given) != len(signature)-1 {
		fail(n.Word, fmt.Sprintf("the number of arguments of %s() is %d, not %d", n.Text, len(signature)-1, len(given)), "")
	}
	checked := make([]value, len(given))
	for i, argument := range given {
		checked[i] = b.expect(argument, signature[i])
	}
	return checked
}

func (b *body) invoke(n *roto.Node, m *method.Method, signature []*term, operands []value) value {
	if m.Volatile && !b.model.Volatile {
		b.fault(&failure.NeedsVolatile{Function: m.Name, Line: b.line(n.Word), Place: place(n.Word)})
	}
	if m.OfBatch {
		b.warnings = append(b.warnings, &failure.DependsOnBatch{Method: m.Name, Place: place(n.Word)})
	}
	return b.emit(n, revision.ScriptOperationMethod, uint64(m.ID), signature[len(signature)-1], operands...)
}
