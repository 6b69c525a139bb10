package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"
)

// platform is a system and a processor, as Go names them.
type platform struct{ os, arch string }

func (p platform) String() string { return p.os + "-" + p.arch }

var host = platform{runtime.GOOS, runtime.GOARCH}

// release is what all packages of one run share.
type release struct {
	// root is the checkout; programs has a folder OS-ARCH for each platform.
	root, programs string
	version        string
	maintainer     string
	// time is that of every file.
	time time.Time
	// shared are the files that are the same on every platform.
	shared []file
}

var semantic = regexp.MustCompile(`^\d+\.\d+\.\d+(-[0-9A-Za-z.]+)?(\+[0-9A-Za-z.]+)?$`)

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "pack:", err)
		os.Exit(1)
	}
}

func run(arguments []string, out io.Writer) (err error) {
	r := &release{}
	flags := flag.NewFlagSet("pack", flag.ExitOnError)
	flags.StringVar(&r.root, "root", ".", "the checkout")
	flags.StringVar(&r.programs, "programs", "", "folder with the programs of each platform in OS-ARCH, also those of this machine")
	flags.StringVar(&r.version, "version", "", "version of the programs, such as 1.2.3")
	flags.StringVar(&r.maintainer, "maintainer", "Nervix", "who answers for the packages")
	seconds := flags.Int64("time", 0, "time of all files, in seconds since 1970")
	platforms := flags.String("platforms", "", "platforms to package, such as 'linux/amd64 darwin/arm64'")
	libraries := flags.Bool("libraries", false, "package only the wheel, which needs no programs")
	dist := flags.String("dist", "dist", "folder for the packages")
	prefix := flags.String("prefix", "", "install below this folder instead of packaging")
	destination := flags.String("destdir", "", "folder that stands for / when installing")
	_ = flags.Parse(arguments)
	r.time = time.Unix(*seconds, 0).UTC()
	if !semantic.MatchString(r.version) {
		return fmt.Errorf("the version %q is not like 1.2.3, 1.2.3-rc1 or 1.2.3+build", r.version)
	}
	if *libraries {
		return r.pack(nil, *dist, out)
	}
	if r.shared, err = r.sharedFiles(); err != nil {
		return err
	}
	if *prefix != "" {
		return r.install(*destination, *prefix, out)
	}
	if strings.TrimSpace(*platforms) == "" {
		return errors.New("name a platform with -platforms, or a -prefix")
	}
	return r.pack(strings.Fields(*platforms), *dist, out)
}

// pack writes the packages of the platforms, the wheel, and their checksums.
func (r *release) pack(platforms []string, dist string, out io.Writer) error {
	if err := os.MkdirAll(dist, 0o755); err != nil {
		return err
	}
	sums := map[string][sha256.Size]byte{}
	for _, name := range platforms {
		var p platform
		p.os, p.arch, _ = strings.Cut(name, "/")
		forms := []func(platform) (file, error){r.archive}
		if p.os == "linux" {
			forms = append(forms, r.deb, r.rpm, r.image)
		}
		for _, form := range forms {
			made, err := form(p)
			if err == nil {
				err = os.WriteFile(filepath.Join(dist, made.path), made.content, 0o644)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			sums[made.path] = sha256.Sum256(made.content)
			fmt.Fprintln(out, filepath.Join(dist, made.path))
		}
	}
	wheel, err := r.wheel()
	if err == nil {
		err = os.WriteFile(filepath.Join(dist, wheel.path), wheel.content, 0o644)
	}
	if err != nil {
		return err
	}
	sums[wheel.path] = sha256.Sum256(wheel.content)
	fmt.Fprintln(out, filepath.Join(dist, wheel.path))
	var list []byte
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		list = fmt.Appendf(list, "%x  %s\n", sums[name], name)
	}
	return os.WriteFile(filepath.Join(dist, "SHA256SUMS"), list, 0o644)
}

// install writes the files of this machine's platform below a prefix.
func (r *release) install(destination, prefix string, out io.Writer) error {
	if !filepath.IsAbs(prefix) {
		return fmt.Errorf("the prefix %q is not an absolute path", prefix)
	}
	files, err := r.files(host, prefix)
	if err != nil {
		return err
	}
	for _, f := range files {
		path := filepath.Join(destination, prefix, f.path)
		if err := f.write(path); err != nil {
			return err
		}
		fmt.Fprintln(out, path)
	}
	return nil
}
