package files

import (
	"regexp"
	"strings"
)

var wildcards = strings.NewReplacer(`\*\*/`, `(?:.*/)?`, `\*\*`, `.*`, `\*`, `[^/]*`, `\?`, `[^/]`)

// matcher returns the test of MATCH for a path below the location. Every path matches the empty pattern.
func matcher(pattern string) (func(path string) bool, error) {
	if pattern == "" {
		return func(string) bool { return true }, nil
	}
	compiled, err := regexp.Compile(`(?s)^` + wildcards.Replace(regexp.QuoteMeta(pattern)) + `$`)
	if err != nil {
		return nil, err
	}
	return compiled.MatchString, nil
}
