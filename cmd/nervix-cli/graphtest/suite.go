package graphtest

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"nervix/generated/failure"
	"nervix/runtime/text/charset"
)

// maximumFile bounds the bytes of a test file. Larger inputs stand in files of their own.
const maximumFile = 16 << 20

// Suite is one test file.
type Suite struct {
	// Path is that of the file.
	Path string `yaml:"-"`
	// Graph has the files of the script, and Parameters the values of its parameters.
	Graph      paths             `yaml:"graph"`
	Parameters map[string]string `yaml:"parameters"`
	Tests      []Test            `yaml:"tests"`
}

// paths are written as one path or as a list.
type paths []string

// UnmarshalYAML implements yaml.Unmarshaler.
func (p *paths) UnmarshalYAML(node *yaml.Node) error {
	if node = resolved(node); node.Kind == yaml.ScalarNode {
		*p = paths{node.Value}
		return nil
	}
	return node.Decode((*[]string)(p))
}

// Test is one run of the graph. In comes before the steps, and Out is compared after the end of the input.
type Test struct {
	Name     string            `yaml:"name"`
	Node     string            `yaml:"node"`
	Time     string            `yaml:"time"`
	Headers  map[string]string `yaml:"headers"`
	Metadata yaml.Node         `yaml:"metadata"`
	In       yaml.Node         `yaml:"in"`
	Steps    []Step            `yaml:"steps"`
	Out      yaml.Node         `yaml:"out"`
	Errors   []string          `yaml:"errors"`
	Ignore   []string          `yaml:"ignore"`
	Ordered  bool              `yaml:"ordered"`
}

// Step moves the clock, feeds rows and compares what has come out, in this order.
type Step struct {
	At    yaml.Node `yaml:"at"`
	After yaml.Node `yaml:"after"`
	// Headers and Metadata are those of every record of In. Without any, it has those of the test.
	Headers  map[string]string `yaml:"headers"`
	Metadata yaml.Node         `yaml:"metadata"`
	In       yaml.Node         `yaml:"in"`
	Out      yaml.Node         `yaml:"out"`
}

var (
	testFile = regexp.MustCompile(`(?i)_test\.ya?ml$`)
	// script is a name that people expect to be run. It is refused rather than passed over.
	script = regexp.MustCompile(`(?i)_test\.nspl$`)
)

// Find lists the test files at a path: the file itself, those beside a graph, or all below a folder.
func Find(path string) (found []string, err error) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
	case info.IsDir():
		err = filepath.WalkDir(path+string(filepath.Separator), func(at string, entry fs.DirEntry, err error) error {
			if err == nil && entry.IsDir() && filepath.Clean(at) != filepath.Clean(path) && (entry.Name()[0] == '.' || entry.Name() == "node_modules") {
				return filepath.SkipDir
			}
			if err == nil && !entry.IsDir() && (testFile.MatchString(at) || script.MatchString(at)) {
				found = append(found, at)
			}
			return err
		})
	case strings.EqualFold(filepath.Ext(path), ".nspl") && !script.MatchString(path):
		for _, ending := range []string{"_test.yaml", "_test.yml"} {
			if beside := path[:len(path)-len(".nspl")] + ending; exists(beside) {
				found = append(found, beside)
			}
		}
	default:
		found = []string{path}
	}
	if err != nil {
		return nil, (&failure.ReadFailed{Path: path}).WithCause(failure.Safe(err))
	}
	return found, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Read reads a test file.
func Read(path string) (*Suite, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, (&failure.ReadFailed{Path: path}).WithCause(failure.Safe(err))
	}
	defer file.Close()
	s := &Suite{Path: path}
	if script.MatchString(path) {
		return nil, s.invalid(0, "tests are written in YAML; nervix-cli test --help shows one")
	}
	if info, err := file.Stat(); err == nil && info.Size() > maximumFile {
		return nil, s.invalid(0, "the file has more than %d MiB; name a file of records in its place under in", maximumFile>>20)
	}
	decoder := yaml.NewDecoder(charset.Reader(file))
	decoder.KnownFields(true)
	if err := decoder.Decode(s); err != nil && !errors.Is(err, io.EOF) {
		return nil, s.malformed(err)
	}
	if second := new(yaml.Node); decoder.Decode(second) == nil && len(second.Content) > 0 && second.Content[0].Tag != "!!null" {
		return nil, s.invalid(second.Line, "a test file has one document; list all tests under tests")
	}
	if len(s.Graph) == 0 || s.Graph[0] == "" {
		s.Graph = paths{testFile.ReplaceAllString(filepath.Base(path), "") + ".nspl"}
	}
	for i := range s.Graph {
		s.Graph[i] = s.beside(s.Graph[i])
	}
	return s, s.validate()
}

// beside returns the path of a file that the test file names.
func (s *Suite) beside(path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(filepath.Dir(s.Path), path)
}

func (s *Suite) invalid(line int, format string, arguments ...any) error {
	return &failure.InvalidTest{Path: s.Path, Line: line, Reason: fmt.Sprintf(format, arguments...)}
}

var (
	locatedReason = regexp.MustCompile(`line (\d+): (.*)`)
	unknownKey    = regexp.MustCompile(`^field (.*) not found in type graphtest\.(\w+)`)
	keys          = map[string]string{
		"Suite": "a file has graph, parameters and tests", "Step": "a step has at, after, headers, metadata, in and out",
		"Test": "a test has name, node, time, headers, metadata, in, steps, out, errors, ignore and ordered",
	}
)

// malformed puts the first complaint of the YAML library into the words of the format.
func (s *Suite) malformed(err error) error {
	parts := locatedReason.FindStringSubmatch(err.Error())
	if parts == nil {
		return s.invalid(0, "%s", strings.TrimPrefix(err.Error(), "yaml: "))
	}
	line, _ := strconv.Atoi(parts[1])
	if key := unknownKey.FindStringSubmatch(parts[2]); key != nil {
		return s.invalid(line, "unknown key '%s'; %s", key[1], keys[key[2]])
	}
	return s.invalid(line, "%s", strings.ReplaceAll(parts[2], "graphtest.", ""))
}

func (s *Suite) validate() error {
	if len(s.Tests) == 0 {
		return s.invalid(0, "the file has no tests")
	}
	for i := range s.Tests {
		test := &s.Tests[i]
		if test.Name == "" {
			test.Name = fmt.Sprintf("test %d", i+1)
		}
		expects := len(test.Errors) > 0 || len(named(&test.Out)) > 0
		for j := range test.Steps {
			expects = expects || len(named(&test.Steps[j].Out)) > 0
		}
		if !expects {
			return s.invalid(test.In.Line, "'%s' expects nothing; give it out or errors", test.Name)
		}
	}
	return nil
}

// rows are those of one input or output.
type rows struct {
	name string
	*yaml.Node
}

// named lists the members of in or out. Rows without a name belong to the only input or output.
func named(node *yaml.Node) (list []rows) {
	switch node = resolved(node); node.Kind {
	case 0:
	case yaml.MappingNode:
		for i := 0; i+1 < len(node.Content); i += 2 {
			list = append(list, rows{node.Content[i].Value, resolved(node.Content[i+1])})
		}
	default:
		list = append(list, rows{"", node})
	}
	return list
}

func resolved(node *yaml.Node) *yaml.Node {
	if node.Kind == yaml.AliasNode {
		return node.Alias
	}
	return node
}
