package frame

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nervix/gen/spec"
)

// Clients of an earlier release go on working. The contract therefore only grows: fields, enum values
// and variants come at the end. A client refuses what its own release does not declare, so that frames
// for it leave later fields out; a later enum value or variant has no form there and is an error.

// release is the contract of a release.
type release struct {
	number int
	schema *Schema
}

// releasedPath is where the contract of a schema is kept for a release.
func releasedPath(root, schema, release string) string {
	name := strings.TrimSuffix(filepath.Base(schema), ".fbs")
	return filepath.Join(root, "spec", "released", name+"-"+release+".fbs")
}

// loadReleases reads the kept contracts of a schema, the oldest release first.
func loadReleases(root, schema string) ([]release, error) {
	paths, err := filepath.Glob(releasedPath(root, schema, "*"))
	if err != nil {
		return nil, err
	}
	var releases []release
	for _, path := range paths {
		name := strings.TrimSuffix(filepath.Base(path), ".fbs")
		number, err := strconv.Atoi(name[strings.LastIndexByte(name, '-')+1:])
		if err != nil || number < 1 {
			return nil, fmt.Errorf("%s: a release is named by its number", path)
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		schema, err := Parse(path, string(text))
		if err != nil {
			return nil, err
		}
		releases = append(releases, release{number, schema})
	}
	slices.SortFunc(releases, func(a, b release) int { return a.number - b.number })
	return releases, nil
}

// Keep writes the present contracts as those of a release. A kept one never changes.
func Keep(root string, release int) error {
	paths, err := sources(root)
	if err != nil {
		return err
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		if err := spec.Create(releasedPath(root, path, strconv.Itoa(release)), text); err != nil {
			return err
		}
	}
	return nil
}

// grow compares the schema with the releases, the oldest first, and notes after which one each later
// part came.
func (s *Schema) grow(releases []release) error {
	for _, r := range releases {
		s.releases = append(s.releases, releasedContract{r.number, r.schema.Fingerprint()})
		if s.Identifier != r.schema.Identifier || s.Root != r.schema.Root {
			return s.errorf(1, "identifier and root are not those of release %d", r.number)
		}
		for _, before := range r.schema.Enums {
			if err := s.growEnum(r.number, before); err != nil {
				return err
			}
		}
		for _, before := range r.schema.Tables {
			if err := s.growTable(r.number, before); err != nil {
				return err
			}
		}
		for _, before := range r.schema.Unions {
			if err := s.growUnion(r.number, before); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Schema) growEnum(release int, before *Enum) error {
	at := slices.IndexFunc(s.Enums, func(e *Enum) bool { return e.Name == before.Name })
	if at < 0 {
		return s.errorf(1, "enum %s of release %d is gone", before.Name, release)
	}
	now := s.Enums[at]
	for i, value := range before.Values {
		if i >= len(now.Values) || now.Values[i].Name != value.Name {
			return s.errorf(now.line, "enum %s has not the value %s where release %d had it", now.Name, value.Name, release)
		}
	}
	if len(now.Values) > len(before.Values) {
		now.later = append(now.later, laterFrom{release, len(before.Values)})
	}
	return nil
}

func (s *Schema) growTable(release int, before *Table) error {
	at := slices.IndexFunc(s.Tables, func(t *Table) bool { return t.Name == before.Name })
	if at < 0 {
		return s.errorf(1, "table %s of release %d is gone", before.Name, release)
	}
	now := s.Tables[at]
	for i, field := range before.Fields {
		switch {
		case i >= len(now.Fields) || now.Fields[i].Name != field.Name || now.Fields[i].canonicalType() != field.canonicalType():
			return s.errorf(now.line, "table %s has not the field %s where release %d had it", now.Name, field.Name, release)
		case now.Fields[i].Optional != field.Optional || now.Fields[i].Required != field.Required || now.Fields[i].Limit != field.Limit:
			return s.errorf(now.Fields[i].line, "field %s.%s has other rules than in release %d", now.Name, field.Name, release)
		}
	}
	for _, field := range now.Fields[len(before.Fields):] {
		if field.Required {
			return s.errorf(field.line, "field %s.%s came after release %d, whose clients do not send it: it cannot be required", now.Name, field.Name, release)
		}
		field.after = release
	}
	return nil
}

func (s *Schema) growUnion(release int, before *Union) error {
	at := slices.IndexFunc(s.Unions, func(u *Union) bool { return u.Name == before.Name })
	if at < 0 {
		return s.errorf(1, "union %s of release %d is gone", before.Name, release)
	}
	now := s.Unions[at]
	for i, variant := range before.Variants {
		if i >= len(now.Variants) || now.Variants[i].Name != variant.Name {
			return s.errorf(now.line, "union %s has not the variant %s where release %d had it", now.Name, variant.Name, release)
		}
	}
	if len(now.Variants) > len(before.Variants) {
		now.later = append(now.later, laterFrom{release, len(before.Variants)})
	}
	return nil
}

// releasedContract is what a client of a release names in its Authenticate.
type releasedContract struct {
	number      int
	fingerprint [32]byte
}

// laterFrom tells that members from an index on came after a release.
type laterFrom struct{ release, index int }

// after returns the last release that lacks the member at an index; 0 for none.
func after(later []laterFrom, index int) int {
	last := 0
	for _, l := range later {
		if index >= l.index {
			last = max(last, l.release)
		}
	}
	return last
}

// released prints what tells releases apart.
func (p *printer) released() {
	p.header(nil)
	p.line("// contracts are the fingerprints of the releases, the latest first.")
	p.line("var contracts = []struct {\nrelease int\nfingerprint [32]byte\n}{")
	for _, r := range slices.Backward(p.schema.releases) {
		p.line("{%d, [32]byte{%s}},", r.number, bytesText(r.fingerprint))
	}
	p.line("}\n")
	p.line("// ReleaseOf finds the release whose clients name a fingerprint: 0 for this contract, which may be that")
	p.line("// of a release too. It is false for a contract that this one does not continue.")
	p.line("func ReleaseOf(fingerprint []byte) (release int, known bool) {")
	p.line("if string(fingerprint) == string(Fingerprint[:]) { return 0, true }")
	p.line("for i := range contracts {\nif string(fingerprint) == string(contracts[i].fingerprint[:]) { return contracts[i].release, true }\n}")
	p.line("return 0, false\n}\n")
	p.line("// FingerprintOf returns what the clients of a release name; for 0, the fingerprint of this contract.")
	p.line("func FingerprintOf(release int) [32]byte {")
	p.line("for i := range contracts {\nif contracts[i].release == release { return contracts[i].fingerprint }\n}")
	p.line("return Fingerprint\n}\n")
	if !p.schema.grown() {
		return
	}
	p.line("// knows tells whether the receiver declares what came after a release.")
	p.line("func (p *packer) knows(after int) bool { return p.limits.Release == 0 || p.limits.Release > after }\n")
	p.line("// refuse notes what the receiver has no form for.")
	p.line("func (p *packer) refuse(table, field string) {")
	p.line("p.refused = &MalformedError{Problem: ProblemUnknown, Table: table, Field: field}\n}")
}

// grown reports whether any part came after a release.
func (s *Schema) grown() bool {
	return slices.ContainsFunc(s.Tables, func(t *Table) bool {
		return slices.ContainsFunc(t.Fields, func(f *Field) bool { return f.after > 0 })
	}) || slices.ContainsFunc(s.Enums, func(e *Enum) bool { return e.later != nil }) ||
		slices.ContainsFunc(s.Unions, func(u *Union) bool { return u.later != nil })
}

func bytesText(fingerprint [32]byte) string {
	var texts []string
	for _, b := range fingerprint {
		texts = append(texts, fmt.Sprintf("0x%02x", b))
	}
	return strings.Join(texts, ", ")
}

// packOlder prints what makes a table ready for a receiver of an earlier release.
func (p *printer) packOlder(table *Table) {
	oldest := 0
	for _, field := range table.Fields {
		oldest = max(oldest, field.after)
	}
	if oldest > 0 {
		p.line("if !p.knows(%d) {\nolder := *x", oldest)
		for _, field := range table.Fields {
			if field.after > 0 {
				p.line("if !p.knows(%d) { older.%s = %s{}.%s }", field.after, goName(field), table.Name, goName(field))
			}
		}
		p.line("x = &older\n}")
	}
	for _, field := range table.Fields {
		if field.Kind != KindEnum {
			continue
		}
		for _, l := range field.Enum.later {
			p.line("if x.%s >= %d && !p.knows(%d) { p.refuse(%q, %q) }", goName(field), l.index, l.release, table.Name, field.Name)
		}
	}
}
