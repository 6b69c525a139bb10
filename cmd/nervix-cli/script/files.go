package script

import (
	"path/filepath"
	"strings"

	"nervix/generated/failure"
	"nervix/grammar"
)

// File is the text of a script under the name that messages call it.
type File struct{ Name, Text string }

// Files are read as one script, in their order.
type Files []File

// between ends a last comment and a last statement that have no end of their own. Where they have, a gap of the same
// length takes its place, because people read the script that apply keeps.
const between, gap = "\n;\n", "\n\n\n"

// Text returns the script. Unclosed tells whether the files can be joined.
func (files Files) Text() string {
	var text strings.Builder
	for i, file := range files {
		switch text.WriteString(file.Text); {
		case i == len(files)-1:
		case grammar.Ended(file.Text):
			text.WriteString(gap)
		default:
			text.WriteString(between)
		}
	}
	return text.String()
}

// Unclosed returns the failure of a string or comment that the file leaves open, and that would go on in the next.
func (f File) Unclosed() error {
	if grammar.Ended(f.Text + between) {
		return nil
	}
	_, err := grammar.Parse(f.Text)
	return err
}

// at returns the file that holds an offset of the script, and the offset at which it begins.
func (files Files) at(offset int) (file File, start int) {
	for _, file = range files[:len(files)-1] {
		if offset < start+len(file.Text)+len(between) {
			return file, start
		}
		start += len(file.Text) + len(between)
	}
	return files[len(files)-1], start
}

// Folder returns that of the file which holds an offset of the script.
func (files Files) Folder(offset int) string {
	file, _ := files.at(offset)
	return filepath.Dir(file.Name)
}

// Place returns the file of a failure of the script, and the failure with its place in that. One without a place belongs to the first.
func (files Files) Place(f failure.Projection) (File, failure.Projection) {
	if !f.Place.HasSpan() {
		return files[0], f
	}
	file, start := files.at(f.Place.Start)
	return file, moved(f, start)
}

func moved(f failure.Projection, start int) failure.Projection {
	if f.Place.HasSpan() {
		f.Place.Start, f.Place.End = f.Place.Start-start, f.Place.End-start
	}
	causes := f.Causes
	f.Causes = nil
	for _, cause := range causes {
		f.Causes = append(f.Causes, moved(cause, start))
	}
	return f
}
