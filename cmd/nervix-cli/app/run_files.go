package app

import (
	"cmp"
	"context"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"nervix/cmd/nervix-cli/datafile"
	"nervix/cmd/nervix-cli/replay"
)

// mostInputs bounds the files of a run: all are open at once, because they are merged by time.
const mostInputs = 512

// binding is NAME=FILE, or a NAME alone. A file with = in its name is written ./a=b.
var binding = regexp.MustCompile(`^((?:[A-Za-z]+:)?\w+)(?:=(.+))?$`)

// open opens the inputs, and makes sure that no file is used twice.
func (r *running) open(ctx context.Context, files []string) error {
	var inputs []replay.Output
	for _, file := range files {
		inputs = append(inputs, replay.Output{Path: file})
	}
	if inputs = append(inputs, bindings(r.in)...); len(inputs) == 0 {
		if r.InTerminal {
			return misuse("name a file to read, or pipe records in")
		}
		inputs = bindings([]string{datafile.Standard})
	}
	if r.job.Outputs = bindings(r.out); len(r.out) == 0 {
		r.job.Outputs = bindings([]string{datafile.Standard})
	}
	if err := r.distinct(inputs); err != nil {
		return err
	}
	for _, input := range inputs {
		open := func() (*datafile.Input, error) {
			in, err := r.options.Open(ctx, input.Path, r.In)
			if err == nil {
				r.inputs = append(r.inputs, in)
			}
			return in, err
		}
		first, err := open()
		if err != nil {
			return err
		}
		if input.Path == datafile.Standard || first.Size == 0 && !first.Empty() {
			open = func() (*datafile.Input, error) {
				return nil, misuse("the endpoint has several ingestors, and %s can be read once; name a file, or one ingestor", first.Name)
			}
		}
		r.job.Inputs = append(r.job.Inputs, replay.Input{Name: input.Name, Input: first, Again: open})
	}
	return nil
}

func bindings(texts []string) (list []replay.Output) {
	for _, text := range texts {
		if parts := binding.FindStringSubmatch(text); parts != nil {
			list = append(list, replay.Output{Name: parts[1], Path: cmp.Or(parts[2], datafile.Standard)})
		} else {
			list = append(list, replay.Output{Path: text})
		}
	}
	return list
}

// distinct refuses an output that would replace an input or another output, and a second use of a standard stream.
func (r *running) distinct(inputs []replay.Output) error {
	standard := func(o replay.Output) bool { return o.Path == datafile.Standard }
	if len(inputs) > mostInputs {
		return misuse("a run reads at most %d files; pipe them in with cat", mostInputs)
	}
	if first := slices.IndexFunc(inputs, standard); first >= 0 && slices.ContainsFunc(inputs[first+1:], standard) {
		return misuse("only one input can be standard input")
	}
	for i, out := range r.job.Outputs {
		switch {
		case standard(out) && slices.ContainsFunc(r.job.Outputs[:i], standard):
			return misuse("only one output can be standard output; name a file, as in --out NAME=FILE")
		case standard(out) && r.OutTerminal && (r.job.Format == datafile.Arrow || r.job.Format == datafile.Parquet):
			return misuse("%s is binary; name a file, or pipe it on", r.job.Format)
		case !standard(out) && slices.ContainsFunc(slices.Concat(inputs, r.job.Outputs[:i]), func(o replay.Output) bool { return sameFile(o.Path, out.Path) }):
			return misuse("'%s' is named twice; an output needs a file of its own", out.Path)
		}
	}
	return nil
}

func sameFile(a, b string) bool {
	first, err := os.Stat(a)
	if second, other := os.Stat(b); err == nil && other == nil {
		return os.SameFile(first, second) && first.Mode().IsRegular()
	}
	a, _ = filepath.Abs(a)
	b, _ = filepath.Abs(b)
	return a == b
}

// commonFormat returns JSON or CSV if all files are of that kind.
func (r *running) commonFormat() datafile.Format {
	all := map[datafile.Format]bool{}
	for _, in := range r.inputs {
		all[in.Format] = all[in.Format] || !in.Empty()
	}
	for _, out := range r.job.Outputs {
		all[datafile.FormatOf(out.Path, r.job.Format)] = true
	}
	maps.DeleteFunc(all, func(_ datafile.Format, used bool) bool { return !used })
	if len(all) == 1 && all[datafile.JSON] {
		return datafile.JSON
	}
	delete(all, datafile.CSV)
	if delete(all, datafile.TSV); len(all) == 0 {
		return datafile.CSV
	}
	return ""
}
