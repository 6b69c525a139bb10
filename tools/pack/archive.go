package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"io/fs"
	"path"
	"slices"
)

func (r *release) name(p platform) string { return "nervix-" + r.version + "-" + p.String() }

// archive holds one folder, laid out like /usr/local.
func (r *release) archive(p platform) (file, error) {
	files, err := r.files(p, "/usr/local")
	if err != nil {
		return file{}, err
	}
	for i := range files {
		files[i].path = path.Join(r.name(p), files[i].path)
	}
	content, err := r.tar(files)
	return regular(r.name(p)+".tar.gz", compressed(content)), err
}

// tar writes files in the order of their paths, with every folder above them.
func (r *release) tar(files []file) ([]byte, error) {
	all := slices.Clone(files)
	for _, f := range files {
		for folder := path.Dir(f.path); folder != "."; folder = path.Dir(folder) {
			if !slices.ContainsFunc(all, func(f file) bool { return f.path == folder }) {
				all = append(all, file{path: folder, mode: fs.ModeDir | 0o755})
			}
		}
	}
	var out bytes.Buffer
	archive := tar.NewWriter(&out)
	for _, f := range sorted(all) {
		header := &tar.Header{Name: f.path, Mode: int64(f.mode.Perm()), Size: int64(len(f.content)), ModTime: r.time, Uid: f.owner, Gid: f.owner}
		if f.mode.IsDir() {
			header.Typeflag, header.Name = tar.TypeDir, f.path+"/"
		}
		if f.mode&fs.ModeSticky != 0 {
			header.Mode |= 0o1000
		}
		if err := archive.WriteHeader(header); err != nil {
			return nil, err
		}
		if _, err := archive.Write(f.content); err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return out.Bytes(), err
}

// compressed cannot fail: it writes to memory.
func compressed(content []byte) []byte {
	var out bytes.Buffer
	writer := gzip.NewWriter(&out)
	_, _ = writer.Write(content)
	_ = writer.Close()
	return out.Bytes()
}
