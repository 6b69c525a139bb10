package main

import (
	"bytes"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/goreleaser/nfpm/v2"
	"github.com/goreleaser/nfpm/v2/deb"
	contents "github.com/goreleaser/nfpm/v2/files"
	"github.com/goreleaser/nfpm/v2/rpm"
)

const (
	summary = "Realtime stream processor"
	license = "Apache-2.0"
)

// ownFolders belong to the package, and go with it when they are empty.
var ownFolders = []string{"/etc/nervix", "/usr/share/doc/nervix", "/usr/share/nervix", "/usr/share/nervix/examples"}

// Debian has places of its own for the completions of zsh and for the licence.
func (r *release) deb(p platform) (file, error) {
	return r.system(p, deb.Default, strings.NewReplacer("zsh/site-functions", "zsh/vendor-completions", "LICENSE", "copyright"))
}

func (r *release) rpm(p platform) (file, error) {
	return r.system(p, rpm.DefaultRPM, strings.NewReplacer())
}

// system makes the package of a package manager. The library reads its files from a folder.
func (r *release) system(p platform, packager nfpm.Packager, places *strings.Replacer) (file, error) {
	files, err := r.files(p, "/usr")
	if err != nil {
		return file{}, err
	}
	for i := range files {
		f := &files[i]
		if path.Dir(f.path) == manuals {
			f.path, f.content = f.path+".gz", compressed(f.content)
		}
		f.path = "usr/" + places.Replace(f.path)
	}
	// Only systemd reads the settings, which may hold a password.
	files = append(files, file{path: "etc/nervix/server.env", mode: 0o600, content: own("server.env")})
	folder, err := os.MkdirTemp("", "nervix-package")
	if err != nil {
		return file{}, err
	}
	defer os.RemoveAll(folder)
	for _, f := range append(files, regular("postinstall", own("postinstall")), regular("preremove", own("preremove"))) {
		if err := f.write(filepath.Join(folder, f.path)); err != nil {
			return file{}, err
		}
	}
	info := r.info(p, folder, files)
	name := packager.ConventionalFileName(info)
	var out bytes.Buffer
	err = packager.Package(info, &out)
	return regular(name, out.Bytes()), err
}

func (r *release) info(p platform, folder string, files []file) *nfpm.Info {
	info := &nfpm.Info{
		Name: "nervix", Arch: p.arch, Platform: p.os, Version: r.version, Release: "1", MTime: r.time, DisableGlobbing: true,
		Maintainer: r.maintainer, License: license, Section: "database", Priority: "optional",
		Description: summary + "\nNervix runs graphs that are declared in SQL-like text and changed while they run.\n" +
			"The package has the server and its command line client.",
	}
	info.Scripts = nfpm.Scripts{PostInstall: filepath.Join(folder, "postinstall"), PreRemove: filepath.Join(folder, "preremove")}
	// The name of the machine would make the packages of two machines differ.
	info.RPM.BuildHost = "localhost"
	for _, path := range ownFolders {
		info.Contents = append(info.Contents, &contents.Content{
			Destination: path, Type: contents.TypeDir, FileInfo: &contents.ContentFileInfo{Mode: 0o755, MTime: r.time},
		})
	}
	for _, f := range files {
		content := &contents.Content{
			Source: filepath.Join(folder, f.path), Destination: "/" + f.path, FileInfo: &contents.ContentFileInfo{Mode: f.mode, MTime: r.time},
		}
		if strings.HasPrefix(f.path, "etc/") {
			content.Type = contents.TypeConfigNoReplace
		}
		info.Contents = append(info.Contents, content)
	}
	return nfpm.WithDefaults(info)
}
