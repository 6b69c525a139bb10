package main

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/crypto/x509roots/fallback/bundle"
)

const (
	// imageUser is the number that images without a system commonly give their user.
	imageUser = 65532
	home      = "/var/lib/nervix"
)

// image is an OCI layout in a tar file. It has no base: the programs are static.
func (r *release) image(p platform) (file, error) {
	layer, err := r.layer(p)
	if err != nil {
		return file{}, err
	}
	base := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	if base, err = mutate.ConfigFile(base, r.imageConfig(p)); err != nil {
		return file{}, err
	}
	image, err := mutate.Append(base, mutate.Addendum{Layer: layer, History: v1.History{Created: v1.Time{Time: r.time}}})
	if err != nil {
		return file{}, err
	}
	// A tag has no plus sign.
	files, err := imageFiles(image, p, strings.ReplaceAll(r.version, "+", "_"))
	if err != nil {
		return file{}, err
	}
	content, err := r.tar(files)
	return regular(r.name(p)+".oci.tar", content), err
}

func (r *release) imageConfig(p platform) *v1.ConfigFile {
	return &v1.ConfigFile{
		OS: p.os, Architecture: p.arch, Created: v1.Time{Time: r.time}, RootFS: v1.RootFS{Type: "layers"},
		Config: v1.Config{
			Entrypoint: []string{"/usr/bin/nervix-server"}, User: fmt.Sprintf("%d:%[1]d", imageUser), WorkingDir: home,
			// Sessions stay on loopback: the server opens them to others only with a password.
			Env: []string{
				"PATH=/usr/bin", "HOME=" + home, "NERVIX_DB_PATH=" + home + "/store",
				"NERVIX_HTTP_LISTEN=:8080", "NERVIX_HTTPS_LISTEN=:8443", "NERVIX_OBSERVABILITY_LISTEN=:47392",
			},
			ExposedPorts: map[string]struct{}{"8080/tcp": {}, "8443/tcp": {}, "47391/tcp": {}, "47392/tcp": {}},
			Volumes:      map[string]struct{}{home: {}},
			Labels: map[string]string{
				"org.opencontainers.image.title": "nervix", "org.opencontainers.image.description": summary,
				"org.opencontainers.image.version": r.version, "org.opencontainers.image.licenses": license,
			},
		},
	}
}

// layer has the programs, the examples and what a program expects of a system.
func (r *release) layer(p platform) (v1.Layer, error) {
	installed, err := r.files(p, "/usr")
	if err != nil {
		return nil, err
	}
	files := []file{
		{path: "tmp", mode: fs.ModeDir | fs.ModeSticky | 0o777},
		{path: home[1:], mode: fs.ModeDir | 0o700, owner: imageUser},
		regular("etc/passwd", fmt.Appendf(nil, "nervix:x:%d:%[1]d::%s:/sbin/nologin\n", imageUser, home)),
		regular("etc/group", fmt.Appendf(nil, "nervix:x:%d:\n", imageUser)),
		regular("etc/ssl/certs/ca-certificates.crt", authorities()),
	}
	for _, f := range installed {
		if strings.HasPrefix(f.path, "bin/") || copied[f.path] != "" {
			f.path = "usr/" + f.path
			files = append(files, f)
		}
	}
	content, err := r.tar(files)
	if err != nil {
		return nil, err
	}
	content = compressed(content)
	open := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content)), nil }
	return tarball.LayerFromOpener(open, tarball.WithMediaType(types.OCILayer))
}

// authorities are Mozilla's roots, without those whose limits a file of certificates cannot express.
func authorities() (all []byte) {
	for root := range bundle.Roots() {
		if root.Constraint == nil {
			all = append(all, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Certificate})...)
		}
	}
	return all
}

// imageFiles gives the layout of an image, and the manifest.json without which older Dockers do not load it.
func imageFiles(image v1.Image, p platform, tag string) ([]file, error) {
	folder, err := os.MkdirTemp("", "nervix-image")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	written, err := layout.Write(folder, empty.Index)
	if err != nil {
		return nil, err
	}
	names := map[string]string{"org.opencontainers.image.ref.name": tag, "io.containerd.image.name": "docker.io/library/nervix:" + tag}
	if err := written.AppendImage(image, layout.WithAnnotations(names), layout.WithPlatform(v1.Platform{OS: p.os, Architecture: p.arch})); err != nil {
		return nil, err
	}
	manifest, err := image.Manifest()
	if err != nil {
		return nil, err
	}
	blob := func(d v1.Descriptor) string { return "blobs/" + d.Digest.Algorithm + "/" + d.Digest.Hex }
	docker, err := json.Marshal(tarball.Manifest{{
		Config: blob(manifest.Config), RepoTags: []string{"nervix:" + tag}, Layers: []string{blob(manifest.Layers[0])},
	}})
	if err != nil {
		return nil, err
	}
	files, err := readTree(folder, ".")
	return append(files, regular("manifest.json", docker)), err
}
