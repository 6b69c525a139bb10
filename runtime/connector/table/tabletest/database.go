package tabletest

import (
	"io/fs"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync/atomic"

	"nervix/runtime/connector/servertest"
	"nervix/runtime/net/certificate/certificatetest"
)

// The login that every Database has, with all privileges on the database Name.
const (
	User     = "writer"
	Password = "pa'ss/w@rd +"
	Name     = "shop"
)

// Database is a running server. It offers TLS with a certificate for 127.0.0.1 alone.
type Database struct {
	*servertest.Server
	Scheme, Address string
	// Certificates is a directory with ca.crt, and tls.crt and tls.key of a client named test.
	Certificates string
	// Query runs statements as the administrator. It returns the rows with | between the values.
	Query func(text string) ([]string, error)
	// Crash ends the server without a chance to write anything.
	Crash func()

	tables atomic.Int64
}

// Must runs statements that have to succeed.
func (d *Database) Must(t servertest.T, text string) []string {
	rows, err := d.Query(text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return rows
}

// NewName returns a name that no table has.
func (d *Database) NewName() string { return "t" + strconv.FormatInt(d.tables.Add(1), 10) }

// Create makes a table of a new name.
func (d *Database) Create(t servertest.T, columns string) string {
	name := d.NewName()
	d.Must(t, "CREATE TABLE "+name+" ("+columns+")")
	return name
}

// URL is the addr of a client that reaches the server at an address.
func (d *Database) URL(address string) string {
	return (&url.URL{Scheme: d.Scheme, User: url.UserPassword(User, Password), Host: address, Path: Name}).String()
}

// Home makes the directory of a server, which is removed when the test ends, and returns that of the certificates
// of a client. Home holds tls.crt, tls.key and ca.crt and belongs to the user of Unprivileged.
func Home(t servertest.T) (home, certificates string) {
	home, err := os.MkdirTemp("/tmp", "nervix-database") // short enough for a socket, and open to another user
	Check(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(home) })
	authority, err := certificatetest.NewAuthority()
	Check(t, err)
	certificates = t.TempDir()
	for _, directory := range []string{home, certificates} {
		bundle, err := authority.Issue("127.0.0.1")
		Check(t, err)
		Check(t, bundle.Write(directory))
	}
	if os.Geteuid() == 0 {
		Check(t, filepath.WalkDir(home, func(path string, _ fs.DirEntry, _ error) error { return os.Chown(path, nobody, nobody) }))
	}
	return home, certificates
}

// nobody runs the servers of tests that run as root, because databases refuse to.
const nobody = 65534

// Install runs the program that makes the files of a server.
func Install(t servertest.T, program string, arguments ...string) {
	command := exec.Command(program, arguments...)
	Unprivileged(command)
	if output, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", program, err, output)
	}
}

// Check fails the test on an error.
func Check(t servertest.T, err error) {
	if err != nil {
		t.Fatalf("%v", err)
	}
}
