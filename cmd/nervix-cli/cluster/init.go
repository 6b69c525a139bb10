package cluster

import (
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"nervix/generated/failure"
	"nervix/runtime/interconnect"
)

// defaultNodes is the smallest cluster that outlives the loss of a node.
const defaultNodes = 3

// Member is a node that is asked for.
type Member struct {
	// Endpoint is the host:port that other nodes dial.
	Name, Endpoint string
}

// Plan describes a new cluster.
type Plan struct {
	Cluster string
	// Members are three nodes on loopback if empty. The first one founds the cluster.
	Members []Member
	// Days is the life of the nodes' certificates.
	Days int
}

// Certified is a node with a new certificate.
type Certified struct {
	Node
	Expires time.Time
	// Renewed tells that the node had its folder already.
	Renewed bool
}

// Init writes the files of a new cluster: all of them, or none.
func Init(directory string, plan Plan) (_ []Certified, err error) {
	ports := layout{}
	members, err := plan.members(ports)
	if err != nil {
		return nil, err
	}
	if names, _ := nodeNames(directory); len(names) > 0 {
		return nil, &failure.ClusterFolderTaken{Path: filepath.Join(directory, names[0])}
	}
	ca, err := newAuthority(plan.Cluster)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(directory, 0o755); err != nil {
		return nil, writeFailed(directory, err)
	}
	var c creation
	defer c.undoAfter(&err)
	if err := c.files(directory, file{authorityKeyFile, private, ca.key}, file{AuthorityFile, public, ca.certificate}); err != nil {
		return nil, err
	}
	d := draft{cluster: plan.Cluster}
	if !isLocal(members[0].Endpoint) {
		d.tls, d.password = true, []byte(rand.Text()+"\n")
	}
	for _, m := range members {
		d.seeds = append(d.seeds, m.Endpoint)
	}
	nodes := make([]Certified, len(members))
	for i, m := range members {
		d.Member, d.founder = m, i == 0
		if nodes[i], err = c.node(directory, d, ports, ca, plan.Days); err != nil {
			return nil, err
		}
	}
	return nodes, nil
}

// members checks the plan and returns its nodes.
func (p Plan) members(ports layout) (members []Member, _ error) {
	if err := checkName("cluster", p.Cluster); err != nil {
		return nil, err
	}
	if err := checkDays(p.Days); err != nil {
		return nil, err
	}
	for _, m := range p.Members {
		if err := checkName("node", m.Name); err != nil {
			return nil, err
		}
		if slices.ContainsFunc(members, func(former Member) bool { return former.Name == m.Name }) {
			return nil, usage("two nodes are called %s", m.Name)
		}
		if err := ports.claim(m.Endpoint); err != nil {
			return nil, err
		}
		members = append(members, m)
	}
	for len(p.Members) == 0 && len(members) < defaultNodes {
		members = append(members, Member{fmt.Sprintf("node-%d", len(members)+1), ports.localEndpoint()})
	}
	return members, nil
}

func checkDays(days int) error {
	if days < 1 || days > MaximumDays {
		return usage("--days must be from 1 to %d", MaximumDays)
	}
	return nil
}

// node makes the folder of a new node.
func (c *creation) node(directory string, d draft, ports layout, ca *authority, days int) (Certified, error) {
	issued, err := ca.issue(interconnect.Identity{Cluster: d.cluster, Node: d.Name}, days, d.Endpoint)
	if err != nil {
		return Certified{}, err
	}
	files := []file{{KeyFile, private, issued.key}, {CertificateFile, public, issued.certificate}, {AuthorityFile, public, ca.certificate}}
	if d.password != nil {
		files = append(files, file{PasswordFile, private, d.password})
	}
	n := Node{Name: d.Name, Folder: filepath.Join(directory, d.Name)}
	// The settings come last, since they make the folder a node.
	if err := c.folder(n.Folder, append(files, file{SettingsFile, public, ports.settings(d)})...); err != nil {
		return Certified{}, err
	}
	n.Settings, err = ReadSettings(n.Folder)
	return Certified{Node: n, Expires: issued.expires}, err
}
