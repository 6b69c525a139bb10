package record

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// checkLayout has the Cap'n Proto compiler read the schemas of all packages. It fails unless the
// compiler places every member where the generated code reads and writes it.
func checkLayout(packages []*pkg) error {
	work, err := os.MkdirTemp("", "schemas")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	for _, p := range packages {
		err = p.writeSchema(filepath.Join(work, p.schemaPath()))
		if err != nil {
			return err
		}
	}
	for _, p := range packages {
		var complaints bytes.Buffer
		command := exec.Command("capnp", "compile", "-ocapnp", "--no-standard-import", "-I", ".", p.schemaPath())
		command.Dir, command.Stderr = work, &complaints
		report, err := command.Output()
		if err != nil {
			return fmt.Errorf("capnp: %w\n%s", err, &complaints)
		}
		err = p.compareLayout(string(report))
		if err != nil {
			return err
		}
	}
	return nil
}

// The compiler repeats a schema with the size of each struct and the place of each member as comments.
var (
	reportedStruct = regexp.MustCompile(`^struct (\w+) .*# (\d+ bytes, \d+ ptrs)`)
	reportedMember = regexp.MustCompile(`^ +(\w+) [@{].*# (.+)$`)
)

// compareLayout finds the first struct or member that the compiler's report has in another place.
func (p *pkg) compareLayout(report string) error {
	reported := map[string]string{}
	var current string
	for _, line := range strings.Split(report, "\n") {
		head, member := reportedStruct.FindStringSubmatch(line), reportedMember.FindStringSubmatch(line)
		switch {
		case head != nil:
			current = head[1]
			reported[current] = head[2]
		case member != nil:
			reported[current+"."+member[1]] = member[2]
		}
	}
	var fault error
	expect := func(name, place string) {
		if fault == nil && !strings.HasPrefix(reported[name]+",", place+",") {
			fault = fmt.Errorf("%s: capnp reports %q for %s, but the generated code has %q", p.schemaPath(), reported[name], name, place)
		}
	}
	for _, def := range p.structs {
		size := extentOf(def.fields...)
		expect(def.Name, fmt.Sprintf("%d bytes, %d ptrs", 8*size.words, size.pointers))
		for _, field := range def.fields {
			if field.flagged() {
				expect(def.Name+"."+field.present(), field.flag.reported())
			}
			expect(def.Name+"."+field.wireName(), field.slot.reported())
		}
	}
	for _, union := range p.unions {
		expect(union.Name, "8 bytes, 1 ptrs")
		expect(union.Name+".union", "tag bits [0, 16)")
		for i, variant := range union.variants {
			expect(union.Name+"."+variant.variantName(), "ptr[0], union tag = "+strconv.Itoa(i+1))
		}
	}
	return fault
}

// reported is how the compiler starts to describe the slot.
func (s slot) reported() string {
	if s.pointer {
		return fmt.Sprintf("ptr[%d]", s.at)
	}
	return fmt.Sprintf("bits[%d", s.at)
}
