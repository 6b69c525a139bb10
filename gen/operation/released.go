package operation

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"nervix/gen/spec"
)

// release is the contract between the nodes of a release. The zero value stands for none.
type release struct {
	file        string
	fingerprint string
	terms       []string
}

// terms returns a line for each thing that both ends of a connection must agree on. Timers, workers and budgets
// concern one node alone. The records are kept by package record.
func (c contract) terms() []string {
	lines := []string{fmt.Sprintf("framing %d", c.Framing)}
	for _, b := range c.Bounds {
		lines = append(lines, fmt.Sprintf("bound %s %d", b.Name, b.Value))
	}
	for _, k := range c.Classes {
		lines = append(lines, fmt.Sprintf("class %s connections=%d limit_kib=%d", k.Name, k.Connections, k.Limit))
	}
	for _, q := range c.Quotas {
		lines = append(lines, fmt.Sprintf("quota %s class=%s streams=%d", q.Name, q.Class, q.Streams))
	}
	for _, o := range c.Operations {
		lines = append(lines, o.term())
	}
	return lines
}

func (o operation) term() string {
	return fmt.Sprintf("operation %s %s quota=%s limit_kib=%d %s", o.Name, o.Form, o.Quota, o.Limit, strings.Join(o.Records, " "))
}

// lacks reports whether an operation came after the release.
func (r release) lacks(o operation) bool { return r.file != "" && !slices.Contains(r.terms, o.term()) }

// Keep writes the present contract as that of a release. It fails for a release that is there already.
func Keep(root string, number int) error {
	file, records, err := load(root)
	if err != nil {
		return err
	}
	digest, err := fingerprint(&file, records, number)
	if err != nil {
		return err
	}
	return spec.Create(filepath.Join(root, spec.ReleasedFolder, strconv.Itoa(number)+".wire"), []byte(releaseText(number, digest, file.Content)))
}

func releaseText(number int, fingerprint string, c contract) string {
	return fmt.Sprintf("# The contract between the nodes of release %d. Never edit this file.\nfingerprint %s\n%s\n",
		number, fingerprint, strings.Join(c.terms(), "\n"))
}

// lastRelease reads the contract of the release before that of this build.
func lastRelease(root string) (release, error) {
	path, err := spec.FormerRelease(root, ".wire")
	if path == "" {
		return release{}, err
	}
	text, err := os.ReadFile(path)
	return parseRelease(filepath.Base(path), string(text)), err
}

func parseRelease(file, text string) release {
	r := release{file: file}
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if digest, found := strings.CutPrefix(line, "fingerprint "); found {
			r.fingerprint = digest
		} else if line != "" && !strings.HasPrefix(line, "#") {
			r.terms = append(r.terms, line)
		}
	}
	return r
}

// check returns a fault for each term of the release that a spec has changed or removed.
func (r release) check(file spec.File[contract]) error {
	var faults []error
	present := file.Content.terms()
	for _, term := range r.terms {
		if !slices.Contains(present, term) {
			faults = append(faults, file.At("$.framing").Errorf("%s has %q; nodes of that release rely on it, so add an entry beside it", r.file, term))
		}
	}
	return errors.Join(faults...)
}
