package main

import (
	"bytes"
	"encoding/json"
	"hash/maphash"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// jobResult is one line of the results of a flinkJob.
type jobResult struct {
	K        string
	N, Total int64
}

// fingerprint stands for some results in any order.
type fingerprint struct {
	count int
	sum   uint64
}

var fingerprintSeed = maphash.MakeSeed()

func (f *fingerprint) add(r jobResult) {
	f.count, f.sum = f.count+1, f.sum+maphash.Comparable(fingerprintSeed, r)
}

// harvest collects the results that a job writes into a folder.
type harvest struct {
	folder string
	all    fingerprint
	// latest has the result with the most rows for each key; nil unless the job updates its results.
	latest map[string]jobResult
}

func newHarvest(job *flinkJob, folder string) *harvest {
	check(os.RemoveAll(folder))
	check(os.MkdirAll(folder, 0o755))
	h := &harvest{folder: folder}
	if job.updates {
		h.latest = map[string]jobResult{}
	}
	return h
}

// take reads and removes the files that are finished, and returns the fingerprint of all results so far.
func (h *harvest) take() fingerprint {
	check(filepath.WalkDir(h.folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.Contains(path[len(h.folder):], "/.") {
			return nil // a writer may have renamed it since
		}
		text, err := os.ReadFile(path)
		check(err)
		for line := range bytes.Lines(text) {
			h.add(line)
		}
		return os.Remove(path)
	}))
	if h.latest == nil {
		return h.all
	}
	var last fingerprint
	for _, r := range h.latest {
		last.add(r)
	}
	return last
}

// add takes a result, or an entry of Flink's log of changes.
func (h *harvest) add(line []byte) {
	var r struct {
		jobResult
		After *jobResult
		Op    string
	}
	check(json.Unmarshal(line, &r))
	switch {
	case r.After != nil:
		r.jobResult = *r.After
	case r.Op != "":
		return
	}
	h.all.add(r.jobResult)
	if h.latest != nil && r.N > h.latest[r.K].N {
		h.latest[r.K] = r.jobResult
	}
}
