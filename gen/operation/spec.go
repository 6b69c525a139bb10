package operation

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"nervix/gen/emit"
	"nervix/gen/record"
	"nervix/gen/spec"
)

// contract is the spec file. Its JSON form enters the fingerprint.
type contract struct {
	Framing    int                       `yaml:"framing"`
	Carries    []string                  `yaml:"carries"`
	Bounds     []constant[int]           `yaml:"bounds"`
	Timers     []constant[time.Duration] `yaml:"timers"`
	Crews      []crew                    `yaml:"crews"`
	Budgets    []budget                  `yaml:"budgets"`
	Classes    []class                   `yaml:"classes"`
	Quotas     []quota                   `yaml:"quotas"`
	Defaults   defaults                  `yaml:"defaults"`
	Operations []operation               `yaml:"operations"`
}

type constant[T any] struct {
	Name  string `yaml:"name"`
	Value T      `yaml:"value"`
	Doc   string `yaml:"doc" json:"-"`
}

type crew struct {
	Name    string `yaml:"name"`
	Workers int    `yaml:"workers"`
	Waiting int    `yaml:"waiting"`
}

type budget struct {
	Name    string `yaml:"name"`
	Size    int    `yaml:"kib"`
	Reserve int    `yaml:"reserve_kib"`
}

type class struct {
	Name        string `yaml:"name"`
	Connections int    `yaml:"connections"`
	Crew        string `yaml:"crew"`
	Limit       int    `yaml:"limit_kib"`
	OnDemand    bool   `yaml:"on_demand"`
	Wide        bool
}

type quota struct {
	Name     string `yaml:"name"`
	Class    string `yaml:"class"`
	Streams  int    `yaml:"streams"`
	Admitted int    `yaml:"admitted"`
	Budget   string `yaml:"budget"`
}

type defaults struct {
	Deadline time.Duration `yaml:"deadline"`
	Progress time.Duration `yaml:"progress"`
}

type operation struct {
	Name       string        `yaml:"name"`
	Doc        string        `yaml:"doc" json:"-"`
	Form       string        `yaml:"form"`
	Quota      string        `yaml:"quota"`
	Deadline   time.Duration `yaml:"deadline"`
	Progress   time.Duration `yaml:"progress"`
	Limit      int           `yaml:"limit_kib"`
	LiveTarget bool          `yaml:"live_target"`
	Records    []string      `yaml:"records"`
	// Unreleased is derived from the last release.
	Unreleased bool `yaml:"-" json:"-"`
}

// forms lists the exchange forms with the roles of their records.
var forms = map[string]struct {
	roles    []string
	streamed bool
}{
	"event":    {[]string{"Request"}, false},
	"request":  {[]string{"Request", "Answer"}, false},
	"download": {[]string{"Request"}, true},
	"duplex":   {[]string{"Request", "Frame", "Answer"}, true},
	"delivery": {[]string{"Request", "Answer"}, true},
}

const (
	// messages is the package of the records that operations name.
	messages = "message"
	// stalledPeers is how many peers it must take to use up a quota (IC-183).
	stalledPeers = 8
)

// checker collects the faults of a spec file.
type checker struct {
	file   spec.File[contract]
	faults []error
}

// checkList returns the entries of a list by name. judge returns the name of an entry and its fault, if any.
func checkList[T any](c *checker, key string, list []T, judge func(T) (name, fault string)) map[string]T {
	named := map[string]T{}
	for i, entry := range list {
		name, fault := judge(entry)
		if _, taken := named[name]; taken || !emit.IsSnake(name) {
			fault = "needs a new snake_case name"
		}
		if fault != "" {
			c.faults = append(c.faults, c.file.At("$.%s[%d]", key, i).Errorf("%q %s", name, fault))
		}
		named[name] = entry
	}
	return named
}

func unless(holds bool, fault string) string {
	if holds {
		return ""
	}
	return fault
}

func judgeConstant[T int | time.Duration](c constant[T]) (name, fault string) {
	return c.Name, unless(c.Value > 0 && c.Doc != "", "needs a positive value and a doc")
}

// check returns all faults of a spec whose defaults are filled in.
func check(file spec.File[contract], records map[string]record.Outline) error {
	c, content := &checker{file: file}, file.Content
	checkList(c, "carries", content.Carries, func(name string) (string, string) {
		return name, unless(records[name].Fingerprint != "", "is no record package")
	})
	checkList(c, "bounds", content.Bounds, judgeConstant)
	checkList(c, "timers", content.Timers, judgeConstant)
	crews := checkList(c, "crews", content.Crews, func(w crew) (string, string) {
		return w.Name, unless(w.Workers > 0 && w.Waiting >= 0, "needs workers")
	})
	budgets := checkList(c, "budgets", content.Budgets, func(b budget) (string, string) {
		return b.Name, unless(b.Reserve >= 0 && b.Size > b.Reserve, "must be larger than its reserve")
	})
	classes := checkList(c, "classes", content.Classes, func(k class) (string, string) {
		return k.Name, unless(k.Connections > 0 && crews[k.Crew].Name != "", "needs connections and a declared crew")
	})
	quotas := checkList(c, "quotas", content.Quotas, func(q quota) (string, string) {
		return q.Name, cmp.Or(
			unless(q.Streams > 0 && classes[q.Class].Name != "" && budgets[q.Budget].Name != "", "needs streams, a declared class and a declared budget"),
			unless(q.Admitted >= stalledPeers*q.Streams*classes[q.Class].Connections, "must admit the streams of eight peers"))
	})
	checkList(c, "operations", content.Operations, func(o operation) (string, string) {
		form, isForm := forms[o.Form]
		q, isQuota := quotas[o.Quota]
		unknown := func(name string) bool { return !slices.Contains(records[messages].Structs, name) }
		return o.Name, cmp.Or(
			unless(isForm && isQuota && o.Doc != "", "needs a form, a declared quota and a doc"),
			unless(len(o.Records) == len(form.roles) && !slices.ContainsFunc(o.Records, unknown), "needs the records of its form from package "+messages),
			unless(o.Deadline > 0 && o.Progress >= 0 && (o.Progress > 0) == form.streamed, "needs a deadline, and a progress bound exactly if it streams"),
			unless(o.Limit > 0 && o.Limit <= classes[q.Class].Limit, "needs a limit within that of its class"),
			unless(4*o.Limit <= budgets[q.Budget].Size-budgets[q.Budget].Reserve, "needs a budget that holds two messages, each encoded and decoded"))
	})
	return errors.Join(c.faults...)
}

func (c *contract) fillDefaults() {
	for i := range c.Operations {
		o := &c.Operations[i]
		o.Deadline = cmp.Or(o.Deadline, c.Defaults.Deadline)
		if forms[o.Form].streamed {
			o.Progress = cmp.Or(o.Progress, c.Defaults.Progress)
		}
	}
}
