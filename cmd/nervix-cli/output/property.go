package output

import (
	"regexp"
	"slices"
	"strings"
)

// property is a line of DESCRIBE with the lines below it. Every release writes the same lines, so
// reading them works with every server.
type property struct {
	// name is empty for a record: a line of words and key=value pairs.
	name, value string
	below       []*property
	// depth grows with the indentation.
	depth int
}

var (
	named    = regexp.MustCompile(`(?s)^([\w -]+):(?: (.*))?$`)
	numbered = regexp.MustCompile(`^(.+) (\d+)$`)
	pairKey  = regexp.MustCompile(`(?:^| )([a-z][\w-]*)=`)
)

// properties reads the lines of DESCRIBE.
func properties(lines []string) []*property {
	open := []*property{{depth: -1}}
	for _, line := range lines {
		rest := strings.TrimLeft(line, " ")
		p := &property{value: rest, depth: len(line) - len(rest)}
		if item, listed := strings.CutPrefix(rest, "- "); listed {
			p.value, p.depth = item, p.depth+1
		} else if parts := named.FindStringSubmatch(rest); parts != nil {
			p.name, p.value = parts[1], parts[2]
		} else if rest == "exists" || rest == "not exists" {
			p.name, p.value = "exists", map[string]string{"exists": "true", "not exists": "false"}[rest]
		}
		for open[len(open)-1].depth >= p.depth {
			open = open[:len(open)-1]
		}
		above := open[len(open)-1]
		above.below, open = append(above.below, p), append(open, p)
	}
	return open[0].below
}

// pairs cuts a text into the words before its first key, and its key=value pairs. A value may have blanks.
func pairs(text string) (words []string, values map[string]string) {
	values = map[string]string{}
	end := len(text)
	for _, at := range slices.Backward(pairKey.FindAllStringSubmatchIndex(text, -1)) {
		values[fieldName(text[at[2]:at[3]])], end = text[at[1]:end], at[0]
	}
	return strings.Fields(text[:end]), values
}

func fieldName(name string) string {
	return strings.NewReplacer(" ", "_", "-", "_").Replace(strings.ToLower(name))
}

// fields gives properties as a JSON object. A name has one shape, however often it occurs: repeated
// texts are joined by line ends, and repeated objects are a list under NAME_list.
func fields(list []*property) map[string]any {
	object := map[string]any{}
	for _, p := range list {
		name := fieldName(p.name)
		switch parts := numbered.FindStringSubmatch(p.name); {
		case parts != nil:
			item := p.item()
			item["number"] = parts[2]
			add(object, fieldName(parts[1])+"_list", item)
		case p.name == "":
			add(object, "records", p.record())
		case len(p.below) == 0:
			value := p.value
			if before, repeated := object[name].(string); repeated {
				value = before + "\n" + value
			}
			object[name] = value
		case p.value != "":
			add(object, name+"_list", p.item())
		case p.below[0].name == "":
			for _, record := range p.below {
				add(object, name, record.record())
			}
		default:
			object[name] = fields(p.below)
		}
	}
	return object
}

func add(object map[string]any, name string, item map[string]any) {
	list, _ := object[name].([]map[string]any)
	object[name] = append(list, item)
}

// item is one of several objects of a kind, such as an output.
func (p *property) item() map[string]any {
	item := fields(p.below)
	if words, values := pairs(p.value); len(words) > 0 {
		item["value"] = p.value
	} else {
		for key, value := range values {
			item[key] = value
		}
	}
	return item
}

// record is the object of a line without a name. The words of a metric are its name and direction.
func (p *property) record() map[string]any {
	record := map[string]any{}
	words, values := pairs(p.value)
	if len(words) > 0 {
		record["name"] = words[0]
	}
	if len(words) > 1 {
		record["direction"] = strings.Join(words[1:], " ")
	}
	for key, value := range values {
		record[key] = value
	}
	return record
}
