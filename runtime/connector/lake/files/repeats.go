package files

import (
	"fmt"
	"slices"

	"github.com/zeebo/xxh3"

	"nervix/runtime/connector/lake/storage"
)

// nameHash stands for the name of a file. It is stored in place of a time, so it lies below forgotten, and must not change.
func nameHash(name string) int64 { return int64(xxh3.HashString(name)|1<<63) &^ 1 }

// siftVersions follows a listing, and warns if some of its new files were read before in another version. It returns the files to begin.
func (s *source) siftVersions(files []storage.Object) []storage.Object {
	if len(files) == 0 {
		return files
	}
	former, example := s.tracker.formerVersions(), ""
	files = slices.DeleteFunc(files, func(object storage.Object) bool {
		name := nameHash(object.Name)
		version, known := former[name]
		if !known {
			return false
		}
		if _, finished := s.tracker.finished[version]; s.plan.SkipsChanged && !finished {
			// Only a finished version stands for the file. If all its records are on their way, a later listing decides.
			return slices.ContainsFunc(s.tracker.open, func(f *openFile) bool { return f.digest == version && f.ended && !f.lost })
		}
		example = object.Name
		if len(s.repeated) < mostFiles {
			s.repeated[name] = true
		}
		if s.plan.SkipsChanged {
			s.tracker.replace(version, object)
		}
		return s.plan.SkipsChanged
	})
	switch {
	case example == "":
	case s.plan.SkipsChanged:
		s.config.Notices.Remark("versions", fmt.Sprintf("file '%s' has changed, and its new version is skipped (changed files: %d)", example, len(s.repeated)))
	default:
		s.config.Notices.Warn("versions", fmt.Sprintf("file '%s' has changed and is read again from its beginning, so its earlier rows may count twice (changed files: %d); "+
			"ON CHANGE SKIP reads only the first version", example, len(s.repeated)))
	}
	return files
}

// replace counts a new version as finished in place of a former one, so that a file that keeps changing takes no more room.
func (t *fileTracker) replace(former digest, object storage.Object) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.finished, former)
	t.note(former, forgotten)
	d := digestOf(object.Name, object.Version)
	t.finished[d] = sighting{name: nameHash(object.Name)}
	t.note(d, 0)
}

// warnOfReplacements follows the first listing. Without ON CHANGE SKIP no names are saved, so a file that has changed since
// the last start looks like one that is gone and another that is new. So does ordinary rotation, which is why
// the status does not keep the warning.
func (s *source) warnOfReplacements(gone, fresh int) {
	if gone > 0 && fresh > 0 {
		s.config.Notices.Remark("replaced files", fmt.Sprintf("while the ingestor was stopped, files that it had read have gone (%d) and others have come (%d); "+
			"if those are the same files, changed or copied, their rows count twice", gone, fresh))
	}
}

// formerVersions returns the open files and the finished files that are absent, by their names.
func (t *fileTracker) formerVersions() map[int64]digest {
	versions := map[int64]digest{}
	for d, seen := range t.finished {
		if seen.absent != 0 {
			versions[seen.name] = d
		}
	}
	for _, f := range t.open {
		versions[nameHash(f.Name)] = f.digest
	}
	return versions
}
