package files

import (
	"fmt"

	"github.com/zeebo/xxh3"

	"nervix/runtime/connector/lake/storage"
)

// warnOfRepeats follows a listing, and warns if some of the files to begin were read before in another version.
func (s *source) warnOfRepeats(files []storage.Object) {
	if len(files) == 0 {
		return
	}
	former, example := s.tracker.formerNames(), ""
	for _, object := range files {
		if name := xxh3.HashString(object.Name); former[name] {
			example = object.Name
			if len(s.repeated) < mostFiles {
				s.repeated[name] = true
			}
		}
	}
	if example != "" {
		s.config.Notices.Warn("versions", fmt.Sprintf("file '%s' has changed and is read again from its beginning, so its earlier rows may count twice (changed files: %d)",
			example, len(s.repeated)))
	}
}

// warnOfReplacements follows the first listing. The names of finished files are not saved, so a file that has changed since
// the last start looks like one that is gone and another that is new. So does ordinary rotation, which is why
// the status does not keep the warning.
func (s *source) warnOfReplacements(gone, fresh int) {
	if gone > 0 && fresh > 0 {
		s.config.Notices.Remark("replaced files", fmt.Sprintf("while the ingestor was stopped, files that it had read have gone (%d) and others have come (%d); "+
			"if those are the same files, changed or copied, their rows count twice", gone, fresh))
	}
}

// formerNames returns the hashes of the names that a new version may have: those of open files, and of finished ones that are absent.
func (t *fileTracker) formerNames() map[uint64]bool {
	names := map[uint64]bool{}
	for _, seen := range t.finished {
		if seen.absent != 0 {
			names[seen.name] = true
		}
	}
	for _, f := range t.open {
		names[xxh3.HashString(f.Name)] = true
	}
	return names
}
