package datafile

import (
	"net/url"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"nervix/generated/revision"
)

// folder is a part of a path such as country=de, under which Hive and Spark keep the rows with that value.
type folder struct {
	name string
	// value is empty for null.
	value string
	// inference has its column.
	inference *Inference
}

var folderName = regexp.MustCompile(`^([\pL_][\pL\d_]*)=(.*)$`)

// foldersOf returns those of a path whose column the file has not.
func foldersOf(path string, has func(name string) bool) (found []folder) {
	for part := range strings.SplitSeq(filepath.ToSlash(filepath.Dir(path)), "/") {
		parts := folderName.FindStringSubmatch(part)
		if parts == nil || has(parts[1]) {
			continue
		}
		value, err := url.PathUnescape(parts[2])
		if err != nil {
			value = parts[2]
		} else if value == "__HIVE_DEFAULT_PARTITION__" {
			value = ""
		}
		found = append(slices.DeleteFunc(found, func(outer folder) bool { return outer.name == parts[1] }), folder{name: parts[1], value: value})
	}
	return found
}

func (in *Input) inFolder(name string) bool {
	return slices.ContainsFunc(in.folders, func(f folder) bool { return f.name == strings.TrimPrefix(name, Original) })
}

// withFolders adds the values of the folders to each object.
func (in *Input) withFolders(cut Cutter, fields []revision.WireField) Cutter {
	var members []byte
	for _, f := range in.folders {
		for i := range fields {
			field := fields[i]
			if field.Type == revision.WireTypeObject { // the value has no spelling in JSON that could be kept
				field = f.inference.column(f.name).Wire()
			}
			if strings.TrimPrefix(fields[i].Name, Original) == f.name && f.value != "" && (isText(&field) || !in.options.isNull([]byte(f.value), 0)) {
				members = append(appendText(members, fields[i].Name), ':')
				members = append(in.options.Times.appendCell(members, &field, []byte(f.value)), ',')
			}
		}
	}
	if members == nil {
		return cut
	}
	return rewritten(cut, func(to, record []byte) []byte { return AppendWith(to, record, members[:len(members)-1]) })
}
