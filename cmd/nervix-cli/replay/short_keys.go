package replay

import (
	"fmt"
	"slices"
	"strings"

	"nervix/generated/model"
	"nervix/grammar"
)

// computedKey is a field that a flag computes for each record, before it is grouped.
type computedKey struct{ flag, name, value string }

// takeKeys leaves only names in By. Its expressions, and the assignments of Set that it reads, become computed fields.
func (s *Short) takeKeys() {
	in := s.intake()
	inInput := func(name string) bool {
		_, err := in.field("", name)
		return err == nil
	}
	var assignments, expressions []computedKey
	for _, text := range s.Set {
		for text = in.flatten(text); text != ""; {
			name, value, rest := cutAssignment(text)
			if name == "" {
				return
			}
			assignments, text = append(assignments, computedKey{"--set", name, value}), rest
		}
	}
	taken := func(name string) bool {
		return inInput(name) || slices.ContainsFunc(slices.Concat(assignments, expressions), func(k computedKey) bool { return strings.EqualFold(k.name, name) })
	}
	var names []string
	wanted := map[string]bool{}
	want := func(value string) {
		for _, name := range word.FindAllString(strings.ToLower(value), -1) {
			wanted[name] = wanted[name] || !inInput(name)
		}
	}
	for rest := s.By; len(rest) > 0; {
		name, parts := rest[0], 1
		if !inInput(name) {
			var key computedKey
			if key, parts = keyOf(&in, rest, taken); key.value != "" {
				name, expressions = key.name, append(expressions, key)
				want(key.value)
			}
		}
		names, rest = append(names, name), rest[parts:]
		wanted[strings.ToLower(in.flatten(strings.TrimSpace(name)))] = true
	}
	var kept []string
	s.By, s.computed = names, expressions
	for _, a := range slices.Backward(assignments) {
		if wanted[strings.ToLower(a.name)] {
			s.computed = slices.Insert(s.computed, 0, a)
			want(a.value)
		} else {
			kept = slices.Insert(kept, 0, a.name+" = "+a.value)
		}
	}
	if len(s.computed) > 0 {
		s.Set = kept
	}
}

// keyOf joins the first parts of --by to an expression, and counts them. A name, or what can only be a misspelt one, gives no key.
func keyOf(in *intake, parts []string, taken func(name string) bool) (key computedKey, count int) {
	for count = 1; count <= len(parts); count++ {
		key = computedKey{"--by", "", in.flatten(strings.Join(parts[:count], ","))}
		if name, value, rest := cutAssignment(key.value); name != "" && rest == "" && !taken(name) {
			key.name, key.value = name, value
		}
		e, _, err := grammar.ParseExpr(key.value)
		if _, isName := e.(*model.FieldReference); err == nil && (isName && key.name == "" || len(fieldsOf(e)) == 0) || err != nil && !strings.ContainsAny(key.value, "('[") {
			return computedKey{}, 1
		}
		if err != nil && count < len(parts) {
			continue
		}
		if call, is := e.(*model.Call); is && key.name == "" && isField(call.Function) && !taken(call.Function) {
			key.name = call.Function
		}
		for n := 1; key.name == "" || taken(key.name); n++ {
			key.name = fmt.Sprintf("group_%d", n)
		}
		break
	}
	return key, count
}

// keyed returns the route of the junction that makes the computed fields.
func (s *Short) keyed(d *Drawn) (*route, error) {
	route := newRoute(d)
	for _, key := range s.computed {
		name := strings.ToLower(key.name)
		if err := route.assign(key.flag, name, key.value); err != nil {
			return nil, err
		}
		route.spelled = append(route.spelled, key.name)
		delete(d.names, name)
	}
	route.spell(d.names)
	return route, nil
}
