package json

import (
	"nervix/generated/failure"
	"nervix/runtime/codec"
	"nervix/runtime/text/jsonpath"
)

// Paths is a tree of paths, all of which one scan finds. It may be shared once the last path is added.
type Paths struct {
	root node
	// last is the highest id of a node; that of the root is 0.
	last int
}

// node is where some steps lead.
type node struct {
	id    int
	step  jsonpath.Step
	below []*node
	// path names it in failures.
	path string
}

// Place is where a path leads in its tree.
type Place struct {
	// node is the value, or the array before [*]. The steps behind [*] lead from each to leaf, whose ids are in a row.
	node, each, leaf *node
}

// Add adds a path.
func (p *Paths) Add(path jsonpath.Path) Place {
	every := path.Every()
	if every < 0 {
		return Place{node: p.descend(&p.root, path, 0)}
	}
	place := Place{node: p.descend(&p.root, path[:every], 0)}
	p.last++
	place.each = &node{id: p.last}
	place.leaf = p.descend(place.each, path, every+1)
	return place
}

// descend follows the steps of a path from an index on, and makes the nodes that are missing.
func (p *Paths) descend(from *node, path jsonpath.Path, first int) *node {
	for i := first; i < len(path); i++ {
		next := from.find(path[i].Index, []byte(path[i].Name))
		if next == nil {
			p.last++
			next = &node{id: p.last, step: path[i], path: path[:i+1].String()}
			from.below = append(from.below, next)
		}
		from = next
	}
	return from
}

// find returns where a step leads; nil if no path takes it.
func (n *node) find(index int, name []byte) *node {
	for _, next := range n.below {
		if next.step.Index == index && next.step.Name == string(name) {
			return next
		}
	}
	return nil
}

// walk scans a value like skipValue, and notes where it and the nodes below it begin.
func (d *Decoder) walk(n *node, at, depth int) (int, bool) {
	switch {
	case n == nil, d.found[n.id] != 0 && d.lenient:
		return d.skipValue(at, depth)
	case d.found[n.id] != 0:
		d.err = &failure.DuplicateKey{Name: n.path}
		return at, false
	}
	switch d.found[n.id] = at + 1; {
	case n.below == nil || at == len(d.text):
	case d.text[at] == '{':
		return d.object(at, func(name []byte, _, value int) (int, bool) {
			return d.walk(n.find(jsonpath.Member, name), value, depth+1)
		})
	case d.text[at] == '[':
		return d.array(at, func(index, value int) (int, bool) { return d.walk(n.find(index, nil), value, depth+1) })
	}
	return d.skipValue(at, depth)
}

// object scans an object. member gets each name with the indexes of its key and of its value, which it scans. The name
// is valid until then.
func (d *Decoder) object(at int, member func(name []byte, key, value int) (int, bool)) (int, bool) {
	if at = d.skipBlank(at + 1); at < len(d.text) && d.text[at] == '}' {
		return at + 1, true
	}
	for {
		name, value, ok := d.name(at)
		if !ok {
			return value, false
		}
		if at, ok = member(name, at, d.skipBlank(value)); !ok {
			return at, false
		}
		switch at = d.skipBlank(at); {
		case at < len(d.text) && d.text[at] == ',':
			at = d.skipBlank(at + 1)
		case at < len(d.text) && d.text[at] == '}':
			return at + 1, true
		default:
			return at, d.fail(at, missingComma)
		}
	}
}

// array scans an array. element gets the number and the index of each value, which it scans.
func (d *Decoder) array(at int, element func(number, value int) (int, bool)) (int, bool) {
	if at = d.skipBlank(at + 1); at < len(d.text) && d.text[at] == ']' {
		return at + 1, true
	}
	for number := 0; ; number++ {
		var ok bool
		if at, ok = element(number, at); !ok {
			return at, false
		}
		switch at = d.skipBlank(at); {
		case at < len(d.text) && d.text[at] == ',':
			at = d.skipBlank(at + 1)
		case at < len(d.text) && d.text[at] == ']':
			return at + 1, true
		default:
			return at, d.fail(at, "a comma or closing bracket is missing")
		}
	}
}

// placed reads the value of a place, which a scan has found at an index, into its column.
func (d *Decoder) placed(place *Place, at, row int, field *codec.Field, column *codec.Column) (int, bool) {
	if place.each == nil || d.text[at] != '[' {
		return d.value(at, row, field, column)
	}
	d.path.Enter()
	end, ok := d.array(at, func(number, value int) (int, bool) {
		d.path.At(number)
		clear(d.found[place.each.id : place.leaf.id+1])
		end, ok := d.walk(place.each, value, 1)
		if !ok {
			return end, false
		}
		index, ok := column.Element()
		switch leaf := d.found[place.leaf.id] - 1; {
		case !ok:
			return value, d.full()
		case leaf >= 0:
			if stopped, ok := d.value(leaf, index, field.Items, column.Items); !ok {
				return stopped, false
			}
			return end, true
		case field.Items.Document:
			column.Items.Text = append(column.Items.Text, "null"...)
			return end, column.Items.EndText(index) || d.full()
		}
		d.err = &failure.MissingField{Name: d.path.Name(field.Name)}
		return value, false
	})
	if !ok {
		return end, false
	}
	d.path.Leave()
	return d.endItems(at, end, row, field, column)
}
