package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"crypto/x509"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/validate"
	"github.com/stretchr/testify/require"
)

const (
	version   = "1.2.3+20260102030405.gabcdef1"
	platforms = "linux/amd64 linux/arm64 darwin/amd64 darwin/arm64"
)

// standIn answers what packaging asks of a program, and names its platform.
func standIn(name, platform string) string {
	return fmt.Sprintf("#!/bin/sh\n# %s\ncase $1 in completion) echo $2 for %s;; *) echo page >\"$2/%[2]s.1\";; esac\n", platform, name)
}

// pack runs the tool on stand-ins.
func pack(t *testing.T, arguments ...string) error {
	folder := t.TempDir()
	for _, platform := range append(strings.Fields(strings.ReplaceAll(platforms, "/", "-")), host.String()) {
		for _, name := range programs {
			require.NoError(t, file{mode: 0o755, content: []byte(standIn(name, platform))}.write(filepath.Join(folder, platform, name)))
		}
	}
	return run(append([]string{"-root", "../..", "-programs", folder, "-version", version, "-time", "1767323045"}, arguments...), io.Discard)
}

func packed(t *testing.T, platforms string) string {
	dist := t.TempDir()
	require.NoError(t, pack(t, "-platforms", platforms, "-dist", dist))
	return dist
}

func read(t *testing.T, path ...string) []byte {
	content, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return content
}

type entry struct {
	tar.Header
	content string
}

func untar(t *testing.T, from io.Reader) map[string]entry {
	entries := map[string]entry{}
	for archive := tar.NewReader(from); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return entries
		}
		require.NoError(t, err)
		content, err := io.ReadAll(archive)
		require.NoError(t, err)
		entries[filepath.Clean(header.Name)] = entry{*header, string(content)}
	}
}

// tool runs a program that the machine may lack.
func tool(t *testing.T, name string, arguments ...string) string {
	if _, err := exec.LookPath(name); err != nil {
		t.Skip(name, "is not installed")
	}
	var complaint bytes.Buffer
	command := exec.Command(name, arguments...)
	command.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null", "GIT_COMMITTER_DATE=2026-01-02T05:04:05+02:00")
	command.Stderr = &complaint
	answer, err := command.Output()
	require.NoError(t, err, complaint.String())
	return string(answer)
}

func TestTwoRunsGiveTheSameBytes(t *testing.T) {
	dist, want := packed(t, platforms), ""
	for _, name := range []string{
		"nervix-%s-1.aarch64.rpm", "nervix-%s-1.x86_64.rpm", "nervix-%s-darwin-amd64.tar.gz", "nervix-%s-darwin-arm64.tar.gz",
		"nervix-%s-linux-amd64.oci.tar", "nervix-%s-linux-amd64.tar.gz", "nervix-%s-linux-arm64.oci.tar", "nervix-%s-linux-arm64.tar.gz",
		"nervix-%s-py3-none-any.whl",
		"nervix_%s-1_amd64.deb", "nervix_%s-1_arm64.deb",
	} {
		name = fmt.Sprintf(name, version)
		want += fmt.Sprintf("%x  %s\n", sha256.Sum256(read(t, dist, name)), name)
	}
	require.Equal(t, want, string(read(t, dist, "SHA256SUMS")))
	require.Equal(t, want, string(read(t, packed(t, platforms), "SHA256SUMS")))
}

func TestAnArchiveHasTheProgramsOfItsPlatform(t *testing.T) {
	dist := packed(t, platforms)
	for platform := range strings.FieldsSeq(strings.ReplaceAll(platforms, "/", "-")) {
		name := "nervix-" + version + "-" + platform
		plain, err := gzip.NewReader(bytes.NewReader(read(t, dist, name+".tar.gz")))
		require.NoError(t, err)
		entries := untar(t, plain)
		require.Equal(t, standIn("nervix-server", platform), entries[name+"/bin/nervix-server"].content)
		require.EqualValues(t, 0o755, entries[name+"/bin/nervix-cli"].Mode)
		require.Equal(t, "zsh for nervix-cli\n", entries[name+"/share/zsh/site-functions/_nervix-cli"].content)
		require.Equal(t, "page\n", entries[name+"/share/man/man1/nervix-server.1"].content)
		require.Contains(t, entries[name+"/share/nervix/examples/orders.nspl"].content, "CREATE DOMAIN shop;")
		require.Contains(t, entries[name+"/share/nervix/operations/kubernetes.yaml"].content, "kind: PodDisruptionBudget")
		unit := entries[name+"/lib/systemd/system/nervix.service"].content
		require.Equal(t, strings.HasPrefix(platform, "linux"), strings.Contains(unit, `ExecStart="/usr/local/bin/nervix-server"`))
		for _, e := range entries {
			require.EqualValues(t, 1767323045, e.ModTime.Unix())
		}
	}
}

func TestDpkgReadsThePackage(t *testing.T) {
	path := filepath.Join(packed(t, "linux/arm64"), "nervix_"+version+"-1_arm64.deb")
	require.Equal(t, "Version: "+version+"-1\nArchitecture: arm64\n", tool(t, "dpkg-deb", "--field", path, "Version", "Architecture"))
	require.Equal(t, "/etc/nervix/server.env\n", tool(t, "dpkg-deb", "--info", path, "conffiles"))
	entries := untar(t, strings.NewReader(tool(t, "dpkg-deb", "--fsys-tarfile", path)))
	require.Equal(t, standIn("nervix-cli", "linux-arm64"), entries["usr/bin/nervix-cli"].content)
	require.Contains(t, entries["usr/lib/systemd/system/nervix.service"].content, `ExecStart="/usr/bin/nervix-server"`)
	require.EqualValues(t, 0o600, entries["etc/nervix/server.env"].Mode)
	require.Contains(t, entries, "usr/share/man/man1/nervix-cli.1.gz")
	require.Contains(t, entries, "usr/share/zsh/vendor-completions/_nervix-cli")
}

func TestRPMReadsThePackage(t *testing.T) {
	path := filepath.Join(packed(t, "linux/arm64"), "nervix-"+version+"-1.aarch64.rpm")
	answer := tool(t, "rpm", "--dbpath", t.TempDir(), "-qp", "--queryformat", "%{VERSION} %{ARCH} %{BUILDTIME}\n[%{FILEMODES:perms} %{FILENAMES} %{FILEFLAGS:fflags}\n]", path)
	for _, line := range []string{version + " aarch64 1767323045\n", "-rwxr-xr-x /usr/bin/nervix-server \n", "-rw------- /etc/nervix/server.env cn\n"} {
		require.Contains(t, answer, line)
	}
}

func TestTheImageIsValidAndRunsAsAUser(t *testing.T) {
	path, folder := filepath.Join(packed(t, "linux/arm64"), "nervix-"+version+"-linux-arm64.oci.tar"), t.TempDir()
	for name, e := range untar(t, bytes.NewReader(read(t, path))) {
		if e.Typeflag == tar.TypeReg {
			require.NoError(t, regular(name, []byte(e.content)).write(filepath.Join(folder, name)))
		}
	}
	index, err := layout.ImageIndexFromPath(folder)
	require.NoError(t, err)
	require.NoError(t, validate.Index(index))

	image, err := tarball.ImageFromPath(path, nil)
	require.NoError(t, err, "Docker's form")
	config, err := image.ConfigFile()
	require.NoError(t, err)
	require.Equal(t, "arm64", config.Architecture)
	require.Equal(t, "65532:65532", config.Config.User)
	entries := untar(t, mutate.Extract(image))
	require.Equal(t, standIn("nervix-server", "linux-arm64"), entries[config.Config.Entrypoint[0][1:]].content)
	require.Equal(t, 65532, entries[config.Config.WorkingDir[1:]].Uid)
	require.True(t, x509.NewCertPool().AppendCertsFromPEM([]byte(entries["etc/ssl/certs/ca-certificates.crt"].content)))
}

func TestInstallWritesBelowThePrefixAndMayBeRepeated(t *testing.T) {
	destination := t.TempDir()
	for range 2 {
		require.NoError(t, pack(t, "-destdir", destination, "-prefix", "/opt/my nervix/"))
	}
	require.Equal(t, "fish for nervix-cli\n", tool(t, filepath.Join(destination, "opt/my nervix/bin/nervix-cli"), "completion", "fish"))
	if host.os == "linux" {
		require.Contains(t, string(read(t, destination, "opt/my nervix/lib/systemd/system/nervix.service")), `ExecStart="/opt/my nervix/bin/nervix-server"`)
	}
}

func TestMistakesAreNamed(t *testing.T) {
	require.ErrorContains(t, pack(t, "-prefix", "relative"), "not an absolute path")
	require.ErrorContains(t, pack(t, "-version", "latest"), "not like 1.2.3")
	require.ErrorContains(t, pack(t), "name a platform")
	require.ErrorIs(t, pack(t, "-platforms", "plan9/mips", "-dist", t.TempDir()), os.ErrNotExist)
}

func TestShippedSettingsExist(t *testing.T) {
	page := string(read(t, "../../generated/reference/settings-nervix-server.md"))
	shipped := fmt.Sprintf("%s %s %s", own("server.env"), own("nervix.service"), new(release).imageConfig(host).Config.Env)
	names := regexp.MustCompile(`NERVIX_\w+`).FindAllString(shipped, -1)
	require.NotEmpty(t, names)
	for _, name := range names {
		require.Contains(t, page, "`"+name+"`")
	}
}

func TestTheVersionFollowsGit(t *testing.T) {
	root := t.TempDir()
	script := filepath.Join(root, "tools/pack/version")
	require.NoError(t, file{mode: 0o755, content: read(t, "version")}.write(script))
	git := func(arguments ...string) string {
		return strings.TrimSpace(tool(t, "git", append([]string{"-C", root, "-c", "user.name=a", "-c", "user.email=a@example.com"}, arguments...)...))
	}
	is := func(want string) {
		require.Equal(t, want+"\n", tool(t, "sh", script))
		require.Regexp(t, semantic, want)
	}
	is("0.0.0+unknown")
	git("init")
	git("add", ".")
	git("commit", "-m", "first")
	commit := "+20260102030405.g" + git("rev-parse", "HEAD")[:7]
	is("0.0.0" + commit)
	git("tag", "v1.2.3")
	is("1.2.3")
	require.NoError(t, os.WriteFile(script, append(read(t, script), '\n'), 0o755))
	is("1.2.3" + commit + ".dirty")
}
