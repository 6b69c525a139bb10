package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"nervix/generated/failure"
)

// The files of a cluster, beside SettingsFile.
const (
	AuthorityFile    = "ca.crt"
	authorityKeyFile = "ca.key"
	CertificateFile  = "node.crt"
	KeyFile          = "node.key"
	PasswordFile     = "superuser.password"
)

const (
	loopback = "127.0.0.1"
	// firstInterconnectPort follows the default ports of sessions and observability.
	firstInterconnectPort = 47393
	// portStep is the distance between these three ports of one node and those of the next.
	portStep = 10
)

// Node is the folder of a node.
type Node struct {
	// Name is that of the folder.
	Name, Folder string
	Settings     Settings
}

// Endpoint is the host:port that peers dial.
func (n Node) Endpoint() string {
	return cmp.Or(n.Settings.Get("interconnect-endpoint"), n.Settings.Get("interconnect-listen"))
}

// Sessions is the host:port that clients dial.
func (n Node) Sessions() string { return n.advertised("grpc") }

// HTTP is the host:port that senders post to.
func (n Node) HTTP() string { return n.advertised("http") }

// Protected reports whether sessions need TLS.
func (n Node) Protected() bool { return n.Settings.Get("grpc-tls-cert-file") != "" }

func (n Node) advertised(listener string) string {
	host, port, _ := net.SplitHostPort(n.Settings.Get(listener + "-listen"))
	if host == "" || net.ParseIP(host).IsUnspecified() {
		host = hostOf(n.Endpoint())
	}
	return cmp.Or(n.Settings.Get(listener+"-endpoint"), net.JoinHostPort(host, port))
}

// Nodes reads the named nodes of a cluster's folder; without names, all of them.
func Nodes(directory string, names ...string) ([]Node, error) {
	known, err := nodeNames(directory)
	if err != nil {
		return nil, err
	}
	if len(known) == 0 {
		return nil, &failure.NoClusterFolder{Path: directory}
	}
	if len(names) == 0 {
		names = known
	}
	var nodes []Node
	for _, name := range names {
		// A shell completes the name of a folder with a slash.
		name = filepath.Clean(name)
		if !slices.Contains(known, name) {
			return nil, &failure.NoNodeFolder{Path: directory, Node: name, Known: strings.Join(known, ", ")}
		}
		if slices.ContainsFunc(nodes, func(n Node) bool { return n.Name == name }) {
			continue
		}
		n := Node{Name: name, Folder: filepath.Join(directory, name)}
		if n.Settings, err = ReadSettings(n.Folder); err != nil {
			return nil, err
		}
		nodes = append(nodes, n)
	}
	return nodes, nil
}

// nodeNames lists the folders that hold settings.
func nodeNames(directory string) (names []string, _ error) {
	entries, err := os.ReadDir(directory)
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR) {
		return nil, (&failure.ReadFailed{Path: directory}).WithCause(failure.Safe(err))
	}
	for _, entry := range entries {
		if exists(filepath.Join(directory, entry.Name(), SettingsFile)) {
			names = append(names, entry.Name())
		}
	}
	return names, nil
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

var (
	// A name is a folder, a part of a URI and a value that no shell alters.
	plainName = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{0,62}$`)
	hostName  = regexp.MustCompile(`^(\w[\w-]{0,62}\.)*[\w-]*[A-Za-z][\w-]*\.?$`)
)

func usage(format string, values ...any) error {
	return &failure.UsageError{Reason: fmt.Sprintf(format, values...)}
}

func checkName(what, name string) error {
	if !plainName.MatchString(name) || name == AuthorityFile || name == authorityKeyFile {
		return usage("%q is no name for a %s; take up to 63 lower-case letters, digits, dots, hyphens and underscores, as in node-4", name, what)
	}
	return nil
}

func checkEndpoint(endpoint string) error {
	host, _, err := net.SplitHostPort(endpoint)
	address, notNumeric := netip.ParseAddr(host)
	switch {
	case err != nil || portOf(endpoint) == 0:
		return usage("%q is not host:port with a port from 1 to 65535, as in db1.example.com:%d", endpoint, firstInterconnectPort)
	case notNumeric != nil && !hostName.MatchString(host), address.IsUnspecified(), address.Zone() != "":
		return usage("%q has no host that other nodes can dial; give a name or an IP address of the machine", endpoint)
	}
	return nil
}

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address)
	return host
}

// portOf returns 0 for an address without a valid port.
func portOf(address string) int {
	_, text, _ := net.SplitHostPort(address)
	port, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return 0
	}
	return int(port)
}

// machineOf returns the host of an endpoint in a form that compares. All loopback hosts are one machine.
func machineOf(endpoint string) string {
	host := strings.ToLower(strings.TrimSuffix(hostOf(endpoint), "."))
	switch ip := net.ParseIP(host); {
	case host == "localhost" || ip.IsLoopback():
		return loopback
	case ip != nil:
		return ip.String()
	}
	return host
}

func isLocal(endpoint string) bool { return machineOf(endpoint) == loopback }
