package files

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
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

// auxiliary matches the name of a file or folder in which other tools keep no data, or unfinished data: the markers, logs
// and staging folders of Hadoop, Spark, Delta Lake, Hive and Impala. Any other name that begins with _ may be data.
var auxiliary = regexp.MustCompile(`^_(?:(?:SUCCESS|temporary|(?:common_|spark_)?metadata|delta_log|impala_insert_staging)$|` +
	`(?:started_|committed_(?:vacuum)?)\d+$|(?:task_)?tmp\.)`)

// uploading are the endings that a file has until its upload is complete.
var uploading = []string{"._COPYING_", ".crdownload", ".filepart", ".part", ".partial", ".tmp"}

// skips reports whether a path that matches has an auxiliary level or the ending of an upload, which MATCH does not name.
// A pattern names a word if the path no longer matches without the letters of that word.
func (s *source) skips(name string) bool {
	unnamed := func(from, size int) bool {
		return size > 0 && s.matches(name[:from]+strings.Map(blankLetter, name[from:][:size])+name[from+size:])
	}
	from := 0
	for level := range strings.SplitSeq(name, "/") {
		if unnamed(from, len(auxiliary.FindString(level))) {
			return true
		}
		from += len(level) + 1
	}
	ending := path.Ext(name)
	return slices.Contains(uploading, ending) && unnamed(len(name)-len(ending), len(ending))
}

func blankLetter(r rune) rune {
	if unicode.IsLetter(r) {
		return 0
	}
	return r
}
