package cluster

import (
	"os"
	"path/filepath"
	"slices"

	"nervix/generated/failure"
	"nervix/runtime/interconnect"
)

// Certify makes the folder of a further node, or gives an existing node a new key and certificate.
//
// A further node needs an endpoint unless the cluster is on loopback. An existing node keeps its settings,
// and an endpoint only adds its host to the certificate: the running server must accept that certificate too.
func Certify(directory string, m Member, days int) (Certified, error) {
	if err := checkDays(days); err != nil {
		return Certified{}, err
	}
	m.Name = filepath.Clean(m.Name)
	names, err := nodeNames(directory)
	if err != nil {
		return Certified{}, err
	}
	do, needed := add, []string(nil)
	if slices.Contains(names, m.Name) {
		do, needed = renew, []string{m.Name}
	}
	nodes, err := Nodes(directory, needed...)
	if err != nil {
		return Certified{}, err
	}
	for _, n := range nodes {
		if checkEndpoint(n.Endpoint()) != nil {
			reason := Variable("interconnect-endpoint") + " is not a host:port that other nodes can dial"
			return Certified{}, &failure.InvalidServerEnv{Path: filepath.Join(n.Folder, SettingsFile), Reason: reason}
		}
	}
	ca, err := readAuthority(directory)
	if err != nil {
		return Certified{}, err
	}
	return do(nodes, m, ca, days)
}

// renew certifies the only one of the nodes anew.
func renew(nodes []Node, m Member, ca *authority, days int) (Certified, error) {
	n := nodes[0]
	addresses := []string{n.Endpoint(), n.Sessions()}
	if m.Endpoint != "" {
		if err := checkEndpoint(m.Endpoint); err != nil {
			return Certified{}, err
		}
		addresses = append(addresses, m.Endpoint)
	}
	issued, err := ca.issue(interconnect.Identity{Cluster: n.Settings.Get("cluster-id"), Node: n.Settings.Get("node-id")}, days, addresses...)
	if err != nil {
		return Certified{}, err
	}
	err = replace(n.Folder, file{KeyFile, private, issued.key}, file{CertificateFile, public, issued.certificate})
	return Certified{Node: n, Expires: issued.expires, Renewed: true}, err
}

// add makes a node that joins the others, and is protected like the first of them.
func add(others []Node, m Member, ca *authority, days int) (_ Certified, err error) {
	if err := checkName("node", m.Name); err != nil {
		return Certified{}, err
	}
	first, ports := others[0], layout{}
	d := draft{Member: m, cluster: first.Settings.Get("cluster-id"), tls: first.Protected()}
	for _, n := range others {
		if n.Settings.Get("node-id") == m.Name {
			return Certified{}, usage("node %s has the folder %s; name that folder to renew its certificate", m.Name, n.Name)
		}
		ports.note(n)
		d.seeds = append(d.seeds, n.Endpoint())
	}
	switch {
	case m.Endpoint != "":
		err = ports.claim(m.Endpoint)
	case isLocal(first.Endpoint()):
		d.Endpoint = ports.localEndpoint()
	default:
		err = usage("%s is a new node, so it needs --endpoint host:port", m.Name)
	}
	if err != nil {
		return Certified{}, err
	}
	d.seeds = append(d.seeds, d.Endpoint)
	if path := first.PasswordPath(); path != "" {
		if d.password, err = os.ReadFile(path); err != nil {
			return Certified{}, (&failure.ReadFailed{Path: path}).WithCause(failure.Safe(err))
		}
	}
	var c creation
	defer c.undoAfter(&err)
	return c.node(filepath.Dir(first.Folder), d, ports, ca, days)
}

// PasswordPath is the file with the password of the superuser, or empty.
func (n Node) PasswordPath() string {
	path := n.Settings.Get("superuser-password-file")
	if path == "" || filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(n.Folder, path)
}
