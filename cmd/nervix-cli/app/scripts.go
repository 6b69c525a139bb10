package app

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"nervix/cmd/nervix-cli/output"
	"nervix/cmd/nervix-cli/script"
	"nervix/generated/failure"
	"nervix/grammar"
	"nervix/grammar/near"
)

// parameters is the flag --param.
type parameters map[string]string

func (p parameters) String() string { return "" }
func (p parameters) Type() string   { return "NAME=VALUE" }

func (p parameters) Set(text string) error {
	name, value, valued := strings.Cut(text, "=")
	if _, twice := p[name]; !valued || twice {
		return errors.New("it takes NAME=VALUE, once for each name")
	}
	p[name] = value
	return nil
}

func (a *application) declareParameters(flags *pflag.FlagSet) {
	flags.Var(a.parameters, "param", "Value of the parameter ${NAME} of the script. May be repeated.")
}

// over returns the parameters with further ones, which count where there are none of their names.
func (p parameters) over(further map[string]string) parameters {
	all := parameters{}
	maps.Copy(all, further)
	maps.Copy(all, p)
	return all
}

// unknown refuses a parameter that no script has, which is a typing mistake. source tells who gives it.
func (p parameters) unknown(source string, declared []string) error {
	for _, name := range slices.Sorted(maps.Keys(p)) {
		if slices.Contains(declared, name) {
			continue
		}
		known := "it has none"
		if nearest := near.Nearest(strings.ToLower(name), declared); slices.Contains(declared, strings.ToLower(name)) {
			known = "did you mean '" + strings.ToLower(name) + "'?"
		} else if nearest != "" {
			known = "did you mean '" + nearest + "'?"
		} else if len(declared) > 0 {
			known = "it has " + strings.Join(slices.Compact(slices.Sorted(slices.Values(declared))), ", ")
		}
		return misuse("%s names '%s', which is no parameter of the script; %s", source, name, known)
	}
	return nil
}

// scripts reads files that are one script, and fills their parameters. prepare, unless it is nil, changes each text first.
func (a *application) scripts(paths []string, values parameters, prepare func(string) string) (files script.Files, _ error) {
	for i, path := range paths {
		text, err := a.read(path)
		if err != nil {
			return nil, (&failure.ReadFailed{Path: path}).WithCause(failure.Safe(err))
		}
		if prepare != nil {
			text = prepare(text)
		}
		for _, parameter := range grammar.Parameters(text) {
			a.declared = append(a.declared, parameter.Name)
		}
		file := script.File{Name: named(path)}
		if file.Text, err = grammar.Fill(text, values); err == nil && i < len(paths)-1 {
			text, err = file.Text, file.Unclosed()
		}
		if err != nil {
			problem := output.Because(text, err)
			problem.File = file.Name
			return nil, problem
		}
		files = append(files, file)
	}
	return files, nil
}

// show prints the failures of a script, each in its file, and returns the exit code of the first.
func (a *application) show(files script.Files, whole *output.Problem) ended {
	for failures := whole.Failures; len(failures) > 0; {
		file, _ := files.Place(failures[0])
		problem := *whole
		problem.Text, problem.File, problem.Failures = file.Text, file.Name, nil
		for ; len(failures) > 0; failures = failures[1:] {
			in, placed := files.Place(failures[0])
			if in.Name != file.Name {
				break
			}
			problem.Failures = append(problem.Failures, placed)
		}
		a.printer.Problem(&problem)
	}
	return ended(whole.ExitCode())
}

// warning prints a warning of a script in its file.
func (a *application) warning(files script.Files, warning failure.Projection) {
	file, placed := files.Place(warning)
	a.printer.Warning(file.Name, file.Text, placed)
}
