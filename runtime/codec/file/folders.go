package file

import (
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nervix/runtime/text/csv"
)

// Folder is a part of a path such as country=de, under which Hive, Spark and DuckDB keep the rows with that value.
type Folder struct {
	// Value is empty for null, and Null also tells of DuckDB's spelling of it.
	Name, Value string
	Null        bool
}

var folderName = regexp.MustCompile(`^([\pL_][\pL\d_]*)=(.*)$`)

// FoldersOf returns those of a path. Of two with one name, the inner one counts.
func FoldersOf(path string) (found []Folder) {
	for part := range strings.SplitSeq(filepath.ToSlash(filepath.Dir(path)), "/") {
		parts := folderName.FindStringSubmatch(part)
		if parts == nil {
			continue
		}
		value, err := url.PathUnescape(parts[2])
		if err != nil {
			value = parts[2]
		} else if parts[2] == "__HIVE_DEFAULT_PARTITION__" {
			value = ""
		}
		found = slices.DeleteFunc(found, func(outer Folder) bool { return outer.Name == parts[1] })
		found = append(found, Folder{Name: parts[1], Value: value, Null: value == "" || parts[2] == "NULL"})
	}
	return found
}

// folderOf returns the folder of the stream that has the value of a field.
func (s *Stream) folderOf(field string) (Folder, bool) {
	folders := FoldersOf(s.Name)
	names := make([]string, len(folders))
	for i := range folders {
		names[i] = folders[i].Name
	}
	at := csv.Find(names, field)
	if at < 0 {
		return Folder{}, false
	}
	return folders[at], true
}
