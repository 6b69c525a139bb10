package datafile

import (
	"slices"
	"strings"

	"nervix/generated/revision"
	"nervix/runtime/codec/file"
	textcodec "nervix/runtime/codec/text"
)

// folder is a file.Folder that gives the rows a further column.
type folder struct {
	name string
	// value is empty for null.
	value string
	// inference has its column.
	inference *Inference
}

// foldersOf returns those of a path whose column the file has not.
func foldersOf(path string, has func(name string) bool) (found []folder) {
	for _, f := range file.FoldersOf(path) {
		if !has(f.Name) {
			found = append(found, folder{name: f.Name, value: f.Value})
		}
	}
	return found
}

func (in *Input) inFolder(name string) bool {
	return slices.ContainsFunc(in.folders, func(f folder) bool { return f.name == strings.TrimPrefix(name, Original) })
}

// folderValue returns the JSON that a folder has for a field; nil without any.
func (in *Input) folderValue(field revision.WireField) []byte {
	for _, f := range in.folders {
		if strings.TrimPrefix(field.Name, Original) != f.name || f.value == "" {
			continue
		}
		if field.Type == revision.WireTypeObject { // the value has no spelling in JSON that could be kept
			field = f.inference.column(f.name).Wire()
		}
		if isText(&field) || !in.options.isNull([]byte(f.value), 0) {
			return in.options.Times.appendCell(nil, &field, []byte(f.value))
		}
	}
	return nil
}

// folderMembers returns those that the folders add to each object; nil without any.
func (in *Input) folderMembers(fields []revision.WireField) (members []byte) {
	for _, field := range fields {
		if value := in.folderValue(field); value != nil {
			members = append(append(textcodec.AppendString(append(members, ','), field.Name), ':'), value...)
		}
	}
	return members[min(1, len(members)):]
}

// withFolders adds the values of the folders to each object.
func (in *Input) withFolders(cut Cutter, fields []revision.WireField) Cutter {
	members := in.folderMembers(fields)
	if members == nil {
		return cut
	}
	return rewritten(cut, func(to, record []byte) []byte { return AppendWith(to, record, members) })
}
