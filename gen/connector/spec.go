package connector

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"nervix/gen/emit"
	"nervix/gen/spec"
)

// file is one spec file.
type file struct {
	Facts   []Fact   `yaml:"facts"`
	Quiesce []Form   `yaml:"quiesce"`
	Sources []Source `yaml:"sources"`
	Sinks   []Sink   `yaml:"sinks"`
	Groups  []Group  `yaml:"groups"`
	Clients []System `yaml:"clients"`
}

// Group is a list of settings that several client types share.
type Group struct {
	Name     string    `yaml:"name"`
	ByName   bool      `yaml:"by_name"` // only its settings with a kind get a field
	Settings []Setting `yaml:"settings"`
}

// System is the settings of one client type.
type System struct {
	Type     string    `yaml:"type"`
	Open     bool      `yaml:"open"`    // further settings are passed on
	ByName   bool      `yaml:"by_name"` // only its settings with a kind get a field
	Groups   []string  `yaml:"groups"`
	Prefixes []string  `yaml:"prefixes"` // its own settings may have one in front, and dashes for underscores
	Settings []Setting `yaml:"settings"`
	// Unreleased is derived from the last release.
	Unreleased []string `yaml:"-"`
}

// Setting is one entry of CONFIG.
type Setting struct {
	Name string `yaml:"name"`
	// Kind is a key of kinds; empty for text.
	Kind string `yaml:"kind"`
	// Choices are the values of a choice, and Also maps other spellings to them.
	Choices  []string          `yaml:"choices"`
	Also     map[string]string `yaml:"also"`
	Least    *uint64           `yaml:"least"` // nil for 1
	Required bool              `yaml:"required"`
	Default  string            `yaml:"default"`
	Most     uint64            `yaml:"most"` // 0 unless the value is a number
	File     bool              `yaml:"file"` // the value names a local file or directory
	// Credential and URL allow a secret: anywhere in the value, or as the login of a URL.
	Credential bool `yaml:"credential"`
	URL        bool `yaml:"url"`
	// Address marks a value that names hosts and ports, as a URL does anyway.
	Address bool `yaml:"address"`
	// Query allows a secret as the value of a parameter of the URL.
	Query bool   `yaml:"query"`
	Alias string `yaml:"alias"`
	// Spellings are the further names that the prefixes of its client give.
	Spellings []string `yaml:"-"`
	// Needs is another setting, and then the values of it without which this one has no effect.
	Needs []string `yaml:"needs"`
	// Only is ingestor or emitter where the other does not read the setting.
	Only string `yaml:"only"`
	Doc  string `yaml:"doc"`
}

// Form is one form of ON QUIESCE.
type Form struct {
	Name string `yaml:"name"`
	Form string `yaml:"form"`
	Doc  string `yaml:"doc"`
}

// Client is a field that names a client.
type Client struct {
	Field  string   `yaml:"field"`
	Type   string   `yaml:"type"`
	By     string   `yaml:"by"`     // an enum field that decides the type
	Types  []string `yaml:"types"`  // types in the order of that enum
	Clause string   `yaml:"clause"` // the clause that names it when it is not the source or sink itself
}

// Name is a field that names something outside of the cluster.
type Name struct {
	Field    string `yaml:"field"`
	Clause   string `yaml:"clause"`
	Optional bool   `yaml:"optional"`
}

// Mode is how a source or sink delivers.
type Mode struct {
	Field     string   `yaml:"field"`    // empty when there is no choice to store
	Parallel  string   `yaml:"parallel"` // the model.QueueParallel beside a Field that is a model.AckSequential
	Offered   []string `yaml:"offered"`
	Ungrouped bool     `yaml:"ungrouped"` // PARALLEL without BATCH TIMEOUT
}

// Field is one metadata field.
type Field struct {
	Name     string `yaml:"name"`
	Type     string `yaml:"type"`
	Nullable bool   `yaml:"nullable"`
}

// Common is what sources and sinks share.
type Common struct {
	Variant string   `yaml:"variant"`
	Name    string   `yaml:"name"`
	Doc     string   `yaml:"doc"`
	Clients []Client `yaml:"clients"`
	Names   []Name   `yaml:"names"`
	Mode    Mode     `yaml:"mode"`
	Headers bool     `yaml:"headers"`
}

// Source is one variant of model.Source.
type Source struct {
	Common    `yaml:",inline"`
	Entities  []string `yaml:"entities"`
	Instances bool     `yaml:"instances"`
	Quiesce   []string `yaml:"quiesce"`
	Durable   string   `yaml:"durable"` // a Go condition on the model s that SUSPEND and the ACK modes need
	Metadata  []Field  `yaml:"metadata"`
	Codec     *bool    `yaml:"codec"`
	Placed    *bool    `yaml:"placed"` // runs on an owner, not on every node

	Endpoint string `yaml:"endpoint"` // the field that names an endpoint
	Backlog  *bool  `yaml:"backlog"`
	Caseless bool   `yaml:"caseless"` // names of headers match in any capitals

	Rewind Rewind            `yaml:"rewind"`
	Facts  map[string]string `yaml:"facts"` // Go conditions on s, which is the model or the plan
}

// Fact is a question that every source must answer.
type Fact struct {
	Name string `yaml:"name"`
	Doc  string `yaml:"doc"` // completes "tells that"
}

// Rewind is how far a source can go back. Reason and Advice refuse a time where it can only go to the start.
type Rewind struct {
	To     string `yaml:"to"`
	Reason string `yaml:"reason"`
	Advice string `yaml:"advice"`
}

// unstated lists what has no default and is missing in the entry of a source.
func (s *Source) unstated(facts []Fact) (missing []string) {
	need := func(name string, stated bool) {
		if !stated {
			missing = append(missing, name)
		}
	}
	need("backlog", s.Backlog != nil)
	need("codec", s.Codec != nil)
	need("placed", s.Placed != nil)
	need("rewind.to as NOWHERE, START or TIME", slices.Contains([]string{"NOWHERE", "START", "TIME"}, s.Rewind.To))
	need("rewind.reason and rewind.advice", s.Rewind.To != "START" || s.Rewind.Reason != "" && s.Rewind.Advice != "")
	for _, fact := range facts {
		need("facts."+fact.Name, s.Facts[fact.Name] != "")
	}
	return missing
}

// Sink is one variant of model.Sink.
type Sink struct {
	Common       `yaml:",inline"`
	Retry        bool     `yaml:"retry"`   // RETRY POLICY stands in the sink itself
	Batched      bool     `yaml:"batched"` // WITH MAX BATCH
	Writes       []string `yaml:"writes"`  // the functions beside write_header that INVOKE may call
	Codec        string   `yaml:"codec"`
	Construction string   `yaml:"construction"`
}

// Routes reports whether a row may choose its topic.
func (s Sink) Routes() bool {
	return slices.Contains(s.Writes, "write_topic") || slices.Contains(s.Writes, "write_routing_key")
}

// catalog is the whole spec.
type catalog struct {
	Facts   []Fact
	Forms   []Form
	Sources []Source
	Sinks   []Sink
	Clients []System
	Structs []*structure
}

// Names maps an identifier to the name of each system. A source and a sink of one system share an entry.
func (c *catalog) Names() map[string]string {
	names := map[string]string{}
	for _, s := range c.Sources {
		names[strings.TrimSuffix(s.Variant, "Source")] = s.Name
	}
	for _, s := range c.Sinks {
		names[strings.TrimSuffix(s.Variant, "Sink")] = s.Name
	}
	return names
}

func load(root string) (*catalog, error) {
	files, err := spec.Load[file](filepath.Join(root, "spec", "connector"))
	if err != nil {
		return nil, err
	}
	c := &catalog{}
	var faults []error
	groups := map[string][]Setting{}
	for _, f := range files {
		c.Facts = append(c.Facts, f.Content.Facts...)
		c.Forms = append(c.Forms, f.Content.Quiesce...)
		for i, group := range f.Content.Groups {
			groups[group.Name] = group.Settings
			err := c.addStruct(groupStruct(group.Name), System{ByName: group.ByName, Settings: group.Settings})
			if err != nil {
				faults = append(faults, f.At("$.groups[%d]", i).Errorf("group %q: %v", group.Name, err))
			}
		}
	}
	for _, f := range files {
		for i, s := range f.Content.Sources {
			place := f.At("$.sources[%d]", i)
			if slices.ContainsFunc(c.Sources, func(known Source) bool { return known.Variant == s.Variant }) || !s.complete() {
				faults = append(faults, place.Errorf("source %q needs a new variant, a name and a doc", s.Variant))
			}
			for _, name := range s.unstated(c.Facts) {
				faults = append(faults, place.Errorf("source %q must state %s", s.Variant, name))
			}
			for name := range s.Facts {
				if !slices.ContainsFunc(c.Facts, func(known Fact) bool { return known.Name == name }) {
					faults = append(faults, place.Errorf("source %q: unknown fact %q", s.Variant, name))
				}
			}
			for _, form := range s.Quiesce {
				if !slices.ContainsFunc(c.Forms, func(known Form) bool { return known.Name == form }) {
					faults = append(faults, place.Errorf("source %q: unknown quiesce form %q", s.Variant, form))
				}
			}
			c.Sources = append(c.Sources, s)
		}
		for i, s := range f.Content.Sinks {
			place := f.At("$.sinks[%d]", i)
			if slices.ContainsFunc(c.Sinks, func(known Sink) bool { return known.Variant == s.Variant }) || !s.complete() {
				faults = append(faults, place.Errorf("sink %q needs a new variant, a name and a doc", s.Variant))
			}
			if !slices.Contains([]string{"REQUIRED", "OPTIONAL", "FORBIDDEN"}, s.Codec) || !slices.Contains([]string{"FULL", "VALUES"}, s.Construction) {
				faults = append(faults, place.Errorf("sink %q needs codec REQUIRED, OPTIONAL or FORBIDDEN and construction FULL or VALUES", s.Variant))
			}
			c.Sinks = append(c.Sinks, s)
		}
	}
	for _, f := range files {
		for i, system := range f.Content.Clients {
			if slices.ContainsFunc(c.Clients, func(known System) bool { return known.Type == system.Type }) {
				faults = append(faults, f.At("$.clients[%d]", i).Errorf("client type %q twice", system.Type))
			}
			err := c.addStruct(identifier(system.Type), system)
			if err != nil {
				faults = append(faults, f.At("$.clients[%d]", i).Errorf("client type %q: %v", system.Type, err))
			}
			for i := range system.Settings {
				system.Settings[i].spell(system.Prefixes)
			}
			for _, name := range system.Groups {
				if groups[name] == nil {
					faults = append(faults, f.At("$.clients[%d]", i).Errorf("client type %q: unknown group %q", system.Type, name))
				}
				system.Settings = append(system.Settings, groups[name]...)
			}
			c.Clients = append(c.Clients, system)
		}
	}
	return c, errors.Join(append(faults, c.markUnreleased(root))...)
}

func (s *Setting) spell(prefixes []string) {
	if len(prefixes) == 0 {
		return
	}
	for _, prefix := range append([]string{""}, prefixes...) {
		for name := range strings.FieldsSeq(s.Name + " " + s.Alias) {
			for _, spelling := range []string{prefix + name, prefix + strings.ReplaceAll(name, "_", "-")} {
				if spelling != name && !slices.Contains(s.Spellings, spelling) {
					s.Spellings = append(s.Spellings, spelling)
				}
			}
		}
	}
}

func (c *Common) complete() bool { return emit.IsCamel(c.Variant) && c.Name != "" && c.Doc != "" }

// snake returns the path of a model field.
func snake(name string) string {
	var text strings.Builder
	for i, r := range name {
		if unicode.IsUpper(r) && i > 0 {
			text.WriteByte('_')
		}
		text.WriteRune(unicode.ToLower(r))
	}
	return text.String()
}
