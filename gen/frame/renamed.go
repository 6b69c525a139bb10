package frame

import "regexp"

// A table or field can get another name for the users of flatc: `table New (was: "Old")`. No frame holds a name, but the
// fingerprint and the promised Go package do. So everything that is made here goes on with the earlier one.

// was reads the value of the attribute.
func (p *parser) was(name *string) error {
	if _, err := p.take(":"); err != nil {
		return err
	}
	earlier, err := p.take(tokenString)
	*name = earlier.text
	return err
}

// keepNames puts the earlier name of a renamed table wherever the schema mentions it, also in comments.
func (s *Schema) keepNames() {
	for _, renamed := range s.Tables {
		if renamed.Name == renamed.Published {
			continue
		}
		word := regexp.MustCompile(`\b` + regexp.QuoteMeta(renamed.Published) + `\b`)
		keep := func(texts []string) {
			for i := range texts {
				texts[i] = word.ReplaceAllLiteralString(texts[i], renamed.Name)
			}
		}
		keep(s.Doc)
		s.Root = word.ReplaceAllLiteralString(s.Root, renamed.Name)
		for _, table := range s.Tables {
			keep(table.Doc)
			for _, field := range table.Fields {
				keep(field.Doc)
				field.typeName = word.ReplaceAllLiteralString(field.typeName, renamed.Name)
			}
		}
		for _, union := range s.Unions {
			keep(union.names)
		}
	}
}
