package roto

import (
	"slices"
	"strconv"
	"strings"
)

// MaximumDepth bounds how deep the tree nests. Each link of a chain of operators, methods or arms is a level.
const MaximumDepth = 500

// Parse returns the items of the code, or its first mistake.
func Parse(code string) (items []*Item, mistake *Error) {
	defer Catch(&mistake)
	p := newParser(code)
	for p.class != end {
		items = append(items, p.item())
	}
	return items, nil
}

// ParseType reads a text that begins with a type.
func ParseType(text string) (_ *Type, mistake *Error) {
	defer Catch(&mistake)
	return newParser(text).typeName(), nil
}

// Catch is deferred by a function that is left by a panic with an *Error.
func Catch(mistake **Error) {
	switch thrown := recover().(type) {
	case nil:
	case *Error:
		*mistake = thrown
	default:
		panic(thrown)
	}
}

// parser has the next token in hand. last is where the one before it ends.
type parser struct {
	scanner
	token
	last, depth int
}

func newParser(code string) *parser {
	p := &parser{scanner: scanner{code: code}}
	p.next()
	return p
}

var (
	keywords = []string{"accept", "const", "else", "false", "fn", "for", "if", "in", "let", "match", "reject", "return", "test", "true", "while"}
	foreign  = []string{"enum", "filter", "filtermap", "import", "record", "variant"}
	// levels are the infix operators, the loosest first.
	levels = [][]string{{"||"}, {"&&"}, {"==", "!=", "<", "<=", ">", ">="}, {"+", "-"}, {"*", "/", "%"}}
)

const comparisons = 2

func (p *parser) next() token {
	passed := p.token
	p.last, p.token = passed.End, p.scan()
	return passed
}

// is reports whether the next token is one of some words or marks.
func (p *parser) is(texts ...string) bool {
	return (p.class == word || p.class == mark) && slices.Contains(texts, p.token.text)
}

func (p *parser) accept(text string) bool {
	found := p.is(text)
	if found {
		p.next()
	}
	return found
}

func (p *parser) expect(text string) {
	if !p.accept(text) {
		p.unexpected("'" + text + "'")
	}
}

func (p *parser) unexpected(wanted string) {
	if p.class == end {
		fail(Span{max(0, p.last-1), p.last}, "the code ends, expected "+wanted)
	}
	fail(p.Span, "unexpected "+strconv.Quote(p.code[p.Start:min(p.End, p.Start+40)])+", expected "+wanted)
}

// deeper adds a level. Who calls it restores the depth when its node is complete.
func (p *parser) deeper() {
	if p.depth++; p.depth > MaximumDepth {
		fail(p.Span, "the code nests deeper than "+strconv.Itoa(MaximumDepth)+" levels")
	}
}

func (p *parser) restore(depth int) { p.depth = depth }

func (p *parser) name() Name {
	if p.class != word || p.is(keywords...) {
		p.unexpected("a name")
	}
	if strings.HasPrefix(p.token.text, "__nervix_") {
		fail(p.Span, "names that start with __nervix_ are reserved")
	}
	t := p.next()
	return Name{t.Span, t.text}
}

// separated reads elements with commas between them, up to a closing mark.
func (p *parser) separated(closing string, element func()) {
	for !p.accept(closing) {
		if element(); !p.is(closing) && !p.accept(",") {
			p.unexpected("',' or '" + closing + "'")
		}
	}
}

func (p *parser) item() *Item {
	item := &Item{}
	switch {
	case p.accept("fn"):
		item.Name = p.name()
		p.expect("(")
		p.separated(")", func() {
			name := p.name()
			p.expect(":")
			item.Parameters = append(item.Parameters, Parameter{name, p.typeName()})
		})
		if p.accept("->") {
			item.Result = p.typeName()
		}
		item.Body = p.block()
	case p.accept("const"):
		item.Kind, item.Name = Constant, p.name()
		p.expect(":")
		item.Result = p.typeName()
		p.expect("=")
		item.Body = p.expression()
		p.expect(";")
	case p.accept("test"):
		item.Kind, item.Name = Test, p.name()
		item.Body = p.block()
	case p.is(foreign...):
		panic(Outside(p.Span, "'"+p.token.text+"'"))
	default:
		p.unexpected("fn, const or test")
	}
	return item
}

func (p *parser) typeName() *Type {
	defer p.restore(p.depth)
	p.deeper()
	t, start := &Type{}, p.Start
	switch {
	case p.accept("("):
		p.expect(")")
		t.Name = Name{Span{start, p.last}, "()"}
	case p.is("{"):
		panic(Outside(p.Span, "a record"))
	case p.is("Result", "Verdict"):
		panic(Outside(p.Span, "'"+p.token.text+"'"))
	default:
		if t.Name = p.name(); p.accept("[") {
			t.Of = p.typeName()
			p.expect("]")
		}
	}
	for p.accept("?") {
		p.deeper()
		t = &Type{Name{Span{start, p.last}, "Option"}, t}
	}
	return t
}

// node makes one that ends with the last token.
func (p *parser) node(kind Kind, start int, at Name, parts ...*Node) *Node {
	return &Node{Kind: kind, Span: Span{start, p.last}, Word: at.Span, Text: at.Text, Parts: parts}
}

// unit stands for what is left out before the next token.
func (p *parser) unit() *Node { return &Node{Kind: Unit, Span: p.Span, Word: p.Span} }

// passed consumes the next token.
func (p *parser) passed() Name {
	t := p.next()
	return Name{t.Span, t.text}
}

func (p *parser) block() *Node {
	defer p.restore(p.depth)
	p.deeper()
	opening := Name{Span: p.Span}
	p.expect("{")
	var parts []*Node
	valued := false
	for !p.is("}") {
		if p.accept(";") {
			valued = false
			continue
		}
		braced := p.is("if", "match", "while", "for", "{")
		statement := p.statement(braced)
		parts, valued = append(parts, statement), statement.Kind != Let
		switch {
		case braced || p.is(";", "}"):
		case p.is(":") && statement.Kind == Variable:
			panic(Outside(opening.Span, "a record"))
		default:
			p.unexpected("';' or '}'")
		}
	}
	if !valued {
		parts = append(parts, p.unit())
	}
	p.next()
	return p.node(Block, opening.Start, opening, parts...)
}

// statement reads one; a statement that ends in a brace is complete there.
func (p *parser) statement(braced bool) *Node {
	start := p.Start
	switch {
	case braced:
		return p.primary()
	case p.is("import"):
		panic(Outside(p.Span, "'import'"))
	case !p.accept("let"):
		return p.expression()
	}
	name := p.name()
	var written *Type
	if p.accept(":") {
		written = p.typeName()
	}
	p.expect("=")
	let := p.node(Let, start, name, p.expression())
	let.Type = written
	return let
}

func (p *parser) expression() *Node {
	defer p.restore(p.depth)
	p.deeper()
	left := p.binary(0)
	if !p.is("=", "+=", "-=", "*=", "/=", "%=") {
		return left
	}
	if left.Kind != Variable {
		fail(left.Span, "only a variable can be assigned")
	}
	operator := p.passed()
	value := p.expression()
	if operator.Text = operator.Text[:len(operator.Text)-1]; operator.Text != "" {
		value = p.node(Binary, left.Start, operator, left, value)
	}
	return p.node(Assign, left.Start, Name{left.Span, left.Text}, value)
}

func (p *parser) binary(level int) *Node {
	if level == len(levels) {
		return p.unary()
	}
	defer p.restore(p.depth)
	left := p.binary(level + 1)
	for p.is(levels[level]...) {
		p.deeper()
		operator := p.passed()
		left = p.node(Binary, left.Start, operator, left, p.binary(level+1))
		if level == comparisons && p.is(levels[level]...) {
			fail(p.Span, "comparisons do not chain; join them with &&")
		}
	}
	return left
}

func (p *parser) unary() *Node {
	defer p.restore(p.depth)
	if p.is("-", "!") {
		p.deeper()
		operator := p.passed()
		operand := p.unary()
		if operator.Text == "-" && operand.Kind == Integer && operand.Text[0] != '-' {
			// The least integer of a type is no negated one.
			operand.Text, operand.Start = "-"+operand.Text, operator.Start
			return operand
		}
		return p.node(Unary, operator.Start, operator, operand)
	}
	value := p.primary()
	for p.is(".", "?") {
		p.deeper()
		if sign := p.passed(); sign.Text == "?" {
			value = p.node(Try, value.Start, sign, value)
			continue
		}
		name := p.name()
		if !p.is("(") {
			fail(name.Span, "a method needs brackets: "+name.Text+"()")
		}
		value = p.node(Method, value.Start, name, append([]*Node{value}, p.arguments()...)...)
	}
	return value
}

func (p *parser) arguments() (list []*Node) {
	p.expect("(")
	p.separated(")", func() { list = append(list, p.expression()) })
	return list
}

func (p *parser) primary() *Node {
	start := p.Start
	switch {
	case p.class == number:
		return p.numeral()
	case p.class == character:
		return p.node(Char, start, p.passed())
	case p.class == quoted:
		return p.node(String, start, p.passed())
	case p.class == formatted:
		return p.format()
	case p.is("true", "false"):
		return p.node(Truth, start, p.passed())
	case p.is("accept", "reject"):
		return p.node(Verdict, start, p.passed())
	case p.is("{"):
		return p.block()
	case p.is("if"):
		return p.conditional()
	case p.is("match"):
		return p.match()
	case p.is("while"):
		return p.node(While, start, p.passed(), p.expression(), p.block())
	case p.accept("for"):
		name := p.name()
		p.expect("in")
		return p.node(For, start, name, p.expression(), p.block())
	case p.is("return"):
		keyword := p.passed()
		if p.is(";", "}", ",") {
			return p.node(Return, start, keyword, p.unit())
		}
		return p.node(Return, start, keyword, p.expression())
	case p.is("["):
		var elements []*Node
		opening := p.passed()
		p.separated("]", func() { elements = append(elements, p.expression()) })
		return p.node(List, start, opening, elements...)
	case p.is("("):
		if opening := p.passed(); p.accept(")") {
			return p.node(Unit, start, opening)
		}
		inner := p.expression()
		p.expect(")")
		return inner
	case p.class != word || p.is(keywords...):
		p.unexpected("a value")
	}
	name := p.path()
	if p.is("(") {
		return p.node(Call, start, name, p.arguments()...)
	}
	return p.node(Variable, start, name)
}

// path reads a name, which may stand behind a type. Some and None lose theirs.
func (p *parser) path() Name {
	name := p.name()
	if slices.Contains([]string{"Option", "List", "ColumnBuilder"}, name.Text) && p.accept(".") {
		member := p.name()
		name = Name{Span{name.Start, member.End}, name.Text + "." + member.Text}
		if name.Text == "Option.Some" || name.Text == "Option.None" {
			name.Text = member.Text
		}
	}
	return name
}

func (p *parser) numeral() *Node {
	written := p.passed()
	parts := numberLiteral.FindStringSubmatch(written.Text)
	if parts == nil {
		fail(written.Span, "this is no number")
	}
	n := p.node(Integer, written.Start, Name{written.Span, strings.ReplaceAll(parts[1]+parts[2]+parts[3], "_", "")})
	if parts[3] != "" || strings.HasPrefix(parts[4], "f") {
		n.Kind = Float
	}
	if parts[4] != "" {
		n.Type = &Type{Name: Name{written.Span, parts[4]}}
	}
	return n
}

// format reads a text with values. The scanner stands behind the token in hand, so it reads each text from there.
func (p *parser) format() *Node {
	opening := Name{Span: p.Span}
	var parts []*Node
	for {
		text, closed := p.scanner.text(opening.Start, true)
		if text != "" {
			parts = append(parts, &Node{Kind: String, Span: opening.Span, Word: opening.Span, Text: text})
		}
		p.End = p.at
		if p.next(); closed {
			return p.node(Format, opening.Start, opening, parts...)
		}
		if parts = append(parts, p.expression()); !p.is("}") {
			p.unexpected("'}'")
		}
	}
}

func (p *parser) conditional() *Node {
	defer p.restore(p.depth)
	p.deeper()
	keyword := p.passed()
	parts := []*Node{p.expression(), p.block()}
	switch {
	case !p.accept("else"):
	case p.is("if"):
		parts = append(parts, p.conditional())
	default:
		parts = append(parts, p.block())
	}
	return p.node(If, keyword.Start, keyword, parts...)
}

func (p *parser) match() *Node {
	defer p.restore(p.depth)
	keyword := p.passed()
	parts := []*Node{p.expression()}
	for p.expect("{"); !p.accept("}"); {
		p.deeper()
		pattern := p.path()
		variable, guard := p.unit(), p.unit()
		switch pattern.Text {
		case "Some":
			p.expect("(")
			variable = p.node(Variable, pattern.Start, p.name())
			p.expect(")")
		case "None", "_":
		default:
			fail(pattern.Span, "a pattern is Some(name), None or _")
		}
		if p.accept("if") {
			if guard = p.expression(); guard.Kind == Unit {
				fail(guard.Span, "expected bool, found ()")
			}
		}
		p.expect("=>")
		braced := p.is("{")
		parts = append(parts, p.node(Arm, pattern.Start, pattern, variable, guard, p.statement(braced)))
		if !p.accept(",") && !braced && !p.is("}") {
			p.unexpected("',' or '}'")
		}
	}
	return p.node(Match, keyword.Start, keyword, parts...)
}
