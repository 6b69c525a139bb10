package main

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"
)

var (
	projectLine      = regexp.MustCompile(`(?m)^(description|requires-python|dependencies) = .*$`)
	quotedText       = regexp.MustCompile(`"([^"]*)"`)
	metadataName     = map[string]string{"description": "Summary", "requires-python": "Requires-Python", "dependencies": "Requires-Dist"}
	pythonPrerelease = regexp.MustCompile(`^(a|b|rc)\d+$`)
)

// pythonVersion spells a version as PEP 440 wants it, which knows only some names of prereleases.
func pythonVersion(version string) string {
	version, build, _ := strings.Cut(strings.ToLower(version), "+")
	version, early, _ := strings.Cut(version, "-")
	if short := strings.NewReplacer("alpha", "a", "beta", "b", ".", "").Replace(early); pythonPrerelease.MatchString(short) {
		version += short
	} else if early != "" {
		version, build = version+".dev0", strings.TrimSuffix(early+"."+build, ".")
	}
	return strings.TrimSuffix(version+"+"+build, "+")
}

// wheel holds the package of tools/python. It is written here so that packaging needs no Python.
func (r *release) wheel() (_ file, err error) {
	root, version := os.DirFS(r.root), pythonVersion(r.version)
	read := func(path string) (content []byte) {
		if err == nil {
			content, err = fs.ReadFile(root, path)
		}
		return content
	}
	metadata := fmt.Appendf(nil, "Metadata-Version: 2.4\nName: nervix\nVersion: %s\nLicense-Expression: Apache-2.0\nLicense-File: LICENSE\n", version)
	for _, line := range projectLine.FindAllSubmatch(read("tools/python/pyproject.toml"), -1) {
		for _, value := range quotedText.FindAllSubmatch(line[0], -1) {
			metadata = fmt.Appendf(metadata, "%s: %s\n", metadataName[string(line[1])], value[1])
		}
	}
	metadata = fmt.Appendf(metadata, "Description-Content-Type: text/markdown\n\n%s", read("tools/python/README.md"))

	var files []file
	sources, _ := fs.Glob(root, "tools/python/nervix/*.py") // only a bad pattern fails
	for _, path := range append(sources, "tools/python/nervix/py.typed") {
		files = append(files, regular(strings.TrimPrefix(path, "tools/python/"), read(path)))
	}
	info := "nervix-" + version + ".dist-info/"
	files = append(files, regular(info+"licenses/LICENSE", read("LICENSE")), regular(info+"METADATA", metadata),
		regular(info+"WHEEL", []byte("Wheel-Version: 1.0\nGenerator: nervix\nRoot-Is-Purelib: true\nTag: py3-none-any\n")))
	if err != nil {
		return file{}, err
	}
	var record []byte
	for _, f := range files {
		sum := sha256.Sum256(f.content)
		record = fmt.Appendf(record, "%s,sha256=%s,%d\n", f.path, base64.RawURLEncoding.EncodeToString(sum[:]), len(f.content))
	}

	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, f := range append(files, regular(info+"RECORD", fmt.Appendf(record, "%sRECORD,,\n", info))) {
		header := &zip.FileHeader{Name: f.path, Method: zip.Deflate, Modified: r.time}
		header.SetMode(f.mode)
		entry, err := archive.CreateHeader(header)
		if err == nil {
			_, err = entry.Write(f.content)
		}
		if err != nil {
			return file{}, err
		}
	}
	err = archive.Close()
	return regular("nervix-"+version+"-py3-none-any.whl", out.Bytes()), err
}
