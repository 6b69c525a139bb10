package record

import (
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/zeebo/blake3"

	"nervix/gen/spec"
)

// release is what stored data may look like since a release: the shapes of all packages, by the texts
// whose digests are their fingerprints.
type release struct {
	name     string
	packages map[string]*releasedPackage
}

type releasedPackage struct {
	fingerprint string
	// declarations by name, each with its kind and its members as they were written.
	declarations map[string]declaration
}

type declaration struct {
	kind    string
	members []string
}

// loadReleases reads the kept shapes, the oldest release first.
func loadReleases(root string) ([]release, error) {
	paths, err := filepath.Glob(filepath.Join(root, spec.ReleasedFolder, "*.shapes"))
	if err != nil {
		return nil, err
	}
	var releases []release
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		name := strings.TrimSuffix(filepath.Base(path), ".shapes")
		if _, err := strconv.Atoi(name); err != nil {
			return nil, fmt.Errorf("%s: a release is named by its number", path)
		}
		packages, err := parseShapes(string(text))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		releases = append(releases, release{name, packages})
	}
	slices.SortFunc(releases, func(a, b release) int { return a.number() - b.number() })
	return releases, nil
}

func (r release) number() int {
	number, _ := strconv.Atoi(r.name)
	return number
}

// parseShapes reads the texts of packages, which empty lines part; lines that start with # are comments.
func parseShapes(text string) (map[string]*releasedPackage, error) {
	packages := map[string]*releasedPackage{}
	for paragraph := range strings.SplitSeq(strings.ReplaceAll(text, "\r\n", "\n"), "\n\n") {
		lines := slices.DeleteFunc(strings.Split(strings.Trim(paragraph, "\n"), "\n"), func(line string) bool { return strings.HasPrefix(line, "#") })
		if len(lines) == 0 || lines[0] == "" {
			continue
		}
		name, found := strings.CutPrefix(lines[0], "package ")
		if !found {
			return nil, fmt.Errorf("%q starts no package", lines[0])
		}
		p := &releasedPackage{fingerprint: digestOf(strings.Join(lines, "\n") + "\n"), declarations: map[string]declaration{}}
		for _, line := range lines[1:] {
			words := strings.Split(line, " ")
			if len(words) < 2 {
				return nil, fmt.Errorf("%q declares nothing", line)
			}
			p.declarations[words[1]] = declaration{words[0], words[2:]}
		}
		packages[name] = p
	}
	return packages, nil
}

// shapeText is everything that decides a package's wire form: type names, members and their order, but
// no documentation and no place in the files.
func (p *pkg) shapeText() string {
	lines := []string{}
	for _, def := range p.enums {
		lines = append(lines, "enum "+def.Name+joined(def.members()))
	}
	for _, def := range p.structsWithParts() {
		lines = append(lines, "struct "+def.Name+joined(def.members()))
	}
	for _, union := range p.unions {
		// A union without variants is refused, so that there is always one to join.
		lines = append(lines, "union "+union.Name+joined(union.Variants))
	}
	for _, used := range p.uses {
		lines = append(lines, "import "+used.name+" "+used.fingerprint())
	}
	slices.Sort(lines)
	return fmt.Sprintf("package %s\n%s\n", p.name, strings.Join(lines, "\n"))
}

func joined(members []string) string {
	text := ""
	for _, member := range members {
		text += " " + member
	}
	return text
}

func (e *enumDef) members() []string {
	var members []string
	for _, value := range e.Values {
		members = append(members, value.Name)
	}
	return members
}

func (s *structDef) members() []string {
	var members []string
	for _, field := range s.fields {
		members = append(members, field.Name+":"+field.Type)
	}
	return members
}

// fingerprint is the BLAKE3 digest of the shape, in hexadecimal.
func (p *pkg) fingerprint() string { return digestOf(p.shapeText()) }

func digestOf(text string) string {
	sum := blake3.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

// Keep writes the present shapes as those of a release. A kept one never changes, so that it fails for a
// release that is there already.
func Keep(root string, release int) error {
	packages, limits, err := load(directories(root)...)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("# Shapes of release %d: what it stored opens in every later one. Never edit this file.\n", release)
	text += fmt.Sprintf("# Bounds: %d bytes, depth %d, %d elements.\n", limits.Bytes, limits.Depth, limits.Elements)
	for _, p := range packages {
		if p.partOf == "" {
			text += "\n" + p.shapeText()
		}
	}
	return spec.Create(filepath.Join(root, spec.ReleasedFolder, strconv.Itoa(release)+".shapes"), []byte(text))
}
